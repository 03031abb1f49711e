/**
 * Links from one machine to all other members. Messages are lost while a link is down.
 */
import type { MachineId } from '@stormglass/core';
import type { RoleMessage } from '../protocol/role-message.ts';
import type { Address } from './transport.ts';

export interface MachinePeer {
  readonly id: MachineId;
  /** Counts the machines that have had this id. */
  readonly incarnation: number;
  /** `host:port`, as the others dial it. */
  readonly address: string;
}

export interface MachineNetworkListener {
  readonly onMessage: (from: MachineId, to: Address, message: RoleMessage) => void;
  /** The link to a member has come up, or has broken. A broken link is dialled again. */
  readonly onLink: (machine: MachineId, isUp: boolean) => void;
  /** Somebody with the key has dialled who is not among the members known here; the link waits for them. */
  readonly onUnknownPeer: () => void;
}

export interface MachineNetwork {
  /** Called once, when this machine has its id. `key` is the cluster's pre-shared key, as hex. */
  readonly open: (self: MachinePeer, key: string, listener: MachineNetworkListener) => void;
  /**
   * Keeps a link to each of these. Nothing from any other incarnation is delivered after this call.
   * `protocol` is the version that hellos announce; by default this release's.
   */
  readonly setPeers: (peers: readonly MachinePeer[], protocol?: number) => void;
  /** Returns false if the link is down. */
  readonly send: (machine: MachineId, to: Address, message: RoleMessage) => boolean;
  readonly backlogBytes: (machine: MachineId) => number;
  /** Whether a link that is up has been silent for half the time that breaks it. */
  readonly isQuiet?: (machine: MachineId) => boolean;
}
