/**
 * Recovers from misrouted replies. A storage node that has just moved can send requests to this machine's
 * nodes before this machine knows of the move. The replies then go to the node's previous holder, so once
 * this machine has caught up, it asks the node to resend its requests.
 */
import type { MachineId, StorageId } from '@stormglass/core';
import { type Address, parseAddress } from '../protocol/address.ts';
import type { RoleMessage } from '../protocol/role-message.ts';
import type { ClusterState } from './cluster-state.ts';
import { machineOf } from './routes.ts';

interface Requester {
  readonly machine: MachineId;
  readonly address: Address;
  /** This machine's nodes to which the requester has sent requests. */
  readonly nodes: Set<StorageId>;
}

export class StrayReplies {
  /** At most one entry for each pair of node and machine. */
  readonly #requesters = new Map<string, Requester>();

  /** Call this for each message that another machine sends to a storage node. */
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
