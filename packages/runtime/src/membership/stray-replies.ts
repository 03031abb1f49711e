/**
 * A storage node that has just moved can ask this machine's nodes before the machine knows of the move. Their
 * replies then go to its last holder, so it is told to ask again once the machine has caught up.
 */
import type { MachineId, StorageId } from '@stormglass/core';
import { type Address, parseAddress } from '../protocol/address.ts';
import type { RoleMessage } from '../protocol/role-message.ts';
import type { ClusterState } from './cluster-state.ts';
import { machineOf } from './routes.ts';

interface Requester {
  readonly machine: MachineId;
  readonly address: Address;
  /** This machine's nodes that it has asked. */
  readonly nodes: Set<StorageId>;
}

export class StrayReplies {
  /** At most one for each node and machine. */
  readonly #requesters = new Map<string, Requester>();

  /** Sees each message from another machine to a storage node. */
  note(machine: MachineId, to: Address, message: RoleMessage, state: ClusterState): void {
    if (!('request' in message && 'from' in message)) return;
    const address = message.from;
    if (!address.startsWith('storage/') || machineOf(address, state) === machine) return;
    const key = `${machine} ${address}`;
    const requester = this.#requesters.get(key) ?? { machine, address, nodes: new Set() };
    this.#requesters.set(key, requester);
    requester.nodes.add(parseAddress(to).id);
  }

  /** Call with each new state. */
  follow(state: ClusterState, send: (to: Address, message: RoleMessage) => void): void {
    for (const [key, { machine, address, nodes }] of this.#requesters) {
      if (machineOf(address, state) !== machine) continue;
      this.#requesters.delete(key);
      send(address, { type: 'storage.moved', nodes: [...nodes] });
    }
  }
}
