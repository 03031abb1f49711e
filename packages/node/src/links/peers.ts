/**
 * The control plane's `Peers` on Node, with tunnels for forwarded requests.
 */
import type { Duplex } from 'node:stream';
import type { Peers } from '@stormglass/control/peers';
import type { MachineId } from '@stormglass/core';

export interface Tunnels {
  /** Opens an encrypted byte stream of its own to another machine. It is destroyed when that one ends. */
  readonly openTunnel: (machine: MachineId) => Promise<Duplex>;
  /** Receives the tunnels that other machines open. */
  readonly onTunnel: (accept: (tunnel: Duplex, from: MachineId) => void) => void;
}

export type LinkedPeers = Peers & Tunnels;
