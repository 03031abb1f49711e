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
  /**
   * Called when a machine that has the key, but is not a known member, has connected. Its link waits until it
   * is known.
   */
  readonly onUnknownPeer: () => void;
}

export interface MachineNetwork {
  /** Called once, when this machine has its id. `key` is the cluster's pre-shared key, as hex. */
  readonly open: (self: MachinePeer, key: string, listener: MachineNetworkListener) => void;
  /**
   * Maintains a link to each of these peers. After this call, nothing from any other incarnation is
   * delivered. `protocol` is the version announced in the handshake, and defaults to this release's version.
   */
  readonly setPeers: (peers: readonly MachinePeer[], protocol?: number) => void;
  /** Returns false if the link is down. */
  readonly send: (machine: MachineId, to: Address, message: RoleMessage) => boolean;
  readonly backlogBytes: (machine: MachineId) => number;
  /** Whether a link that is up has been silent for half of the time after which it counts as broken. */
  readonly isQuiet?: (machine: MachineId) => boolean;
}
