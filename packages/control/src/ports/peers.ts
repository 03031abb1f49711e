/**
 * Calls and notices between the servers of a cluster, separate from the roles' messages.
 */
import type { MachineId } from '@stormglass/core';

/** A body is plain data that MessagePack can carry. Its receiver parses it. */
export type PeerHandler = (body: unknown, from: MachineId) => unknown;

/**
 * The link was down or broke, or the peer has no handler for the topic. The call may still have taken effect.
 */
export class PeerUnreachable extends Error {
  override readonly name = 'PeerUnreachable';
}

/** A machine may address itself. Calls, notices and messages to the same machine are delivered in order. */
export interface Peers {
  /** Resolves with the handler's result, or rejects with {@link PeerUnreachable}. It has no timeout. */
  readonly call: (machine: MachineId, topic: string, body: unknown) => Promise<unknown>;
  /** Returns false if the link is down. */
  readonly notify: (machine: MachineId, topic: string, body: unknown) => boolean;
  /** Handles the calls and notices of a topic until the returned function is called. */
  readonly serve: (topic: string, handler: PeerHandler) => () => void;
  /** Listens to links that come up or break, until the returned function is called. */
  readonly onLink: (listener: (machine: MachineId, isUp: boolean) => void) => () => void;
}
