/**
 * Sends this machine's time to the other machines just before a commit, at most once per
 * `TIME_SHARED_EVERY_MS`. A write that begins after the commit was acknowledged then gets a later timestamp
 * on every machine, even if a clock has changed its rate since the last heartbeat (ADR 46).
 */
import type { MachineId } from '@stormglass/core';
import type { MachineNetwork } from '../ports/machine-network.ts';
import type { Transport } from '../ports/transport.ts';
import { MEMBERSHIP } from '../protocol/address.ts';
import type { RoleMessage } from '../protocol/role-message.ts';

/**
 * The minimum interval between time messages. In this interval, two clocks whose rates are each off by 10%,
 * and one of which is also slowing down, drift apart by 2.5 ms.
 */
export const TIME_SHARED_EVERY_MS = 10;

interface TimeSharingOptions {
  readonly wallMs: () => number;
  readonly network: Pick<MachineNetwork, 'send'>;
  readonly others: () => readonly MachineId[];
}

const isWrite = ({ type }: RoleMessage): boolean =>
  type === 'storage.commit' || type === 'storage.merge';

export class TimeSharing {
  readonly #options: TimeSharingOptions;
  #sharedMs = 0;

  constructor(options: TimeSharingOptions) {
    this.#options = options;
  }

  share(): void {
    const { network, others } = this.#options;
    const wallMs = this.#options.wallMs();
    if (wallMs < this.#sharedMs + TIME_SHARED_EVERY_MS) return;
    this.#sharedMs = wallMs;
    for (const other of others()) network.send(other, MEMBERSHIP, { type: 'machine.time', wallMs });
  }

  /**
   * Wraps a transport so that it calls {@link share} before each write. Used for the scheduler and the
   * gateway, which send all new writes to storage.
   */
  before(transport: Transport): Transport {
    const { backlogBytes, isTransferring, isLossless } = transport;
    return {
      ...(backlogBytes && { backlogBytes: backlogBytes.bind(transport) }),
      ...(isTransferring && { isTransferring: isTransferring.bind(transport) }),
      isLossless,
      send: (to, message) => {
        if (isWrite(message)) this.share();
        transport.send(to, message);
      },
    };
  }
}
