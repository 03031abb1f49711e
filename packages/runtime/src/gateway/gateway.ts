/**
 * The gateway role: turns an application's calls into messages, and the replies into promises. A write that
 * it reports as successful is durable. Pending requests are lost with the process.
 */
import { assert, isSpaceId, MAIN_SPACE, type SpaceId } from '@stormglass/core';
import type { Role } from '../ports/transport.ts';
import { CLIENT } from '../protocol/address.ts';
import type { RoleMessage } from '../protocol/role-message.ts';
import { ClusterCalls, type GatewayOptions } from './cluster-calls.ts';
import { SpaceGateway } from './space-gateway.ts';

/** The gateway's own calls address `main`. */
export class Gateway extends SpaceGateway implements Role {
  readonly address = CLIENT;
  readonly #calls: ClusterCalls;

  constructor(options: GatewayOptions) {
    const calls = new ClusterCalls(options);
    super(calls, MAIN_SPACE);
    this.#calls = calls;
  }

  /** The same calls for another space. A space needs no creating: it exists while it holds something. */
  in(space: SpaceId): SpaceGateway {
    assert(isSpaceId(space), `Not a space: ${space}`);
    return space === MAIN_SPACE ? this : new SpaceGateway(this.#calls, space);
  }

  receive(message: RoleMessage): void {
    this.#calls.receive(message);
  }

  close(): void {
    this.#calls.close();
  }
}
