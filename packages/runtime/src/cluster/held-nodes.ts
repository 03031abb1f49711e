/**
 * The storage nodes that one machine holds. Each node is opened for one term, and is closed when it has to
 * move to another machine.
 */
import { type MachineId, must, type StorageId } from '@stormglass/core';
import { STORAGE_BYTES_MAX } from '../limits.ts';
import {
  type ClusterState,
  isServing,
  storageIdsOf,
  tenureOf,
} from '../membership/cluster-state.ts';
import type { EngineStores } from '../membership/engine-stores.ts';
import { isWriteWhileSettling } from '../membership/generation-fence.ts';
import { assignmentOf } from '../membership/state-changes.ts';
import { StorageInbox } from '../membership/storage-inbox.ts';
import type { Ports } from '../ports/ports.ts';
import type { Store } from '../ports/store.ts';
import type { Address, Transport } from '../ports/transport.ts';
import { storageAddress } from '../protocol/address.ts';
import type { RoleMessage } from '../protocol/role-message.ts';
import type { HashRing } from '../storage/hash-ring.ts';
import type { HolderOf } from '../storage/replicas/place-replicas.ts';
import type { StorageNode } from '../storage/storage-node.ts';
import { LocalNodes } from '../storage/writes/local-nodes.ts';
import type { MachineOptions } from './machine.ts';
import { createStorageNode, type ServerRolesOptions } from './server-roles.ts';

interface HeldNodesOptions {
  readonly machine: MachineOptions;
  readonly cipherOf?: ServerRolesOptions['cipherOf'];
  readonly self: MachineId;
  readonly ports: Ports;
  readonly ring: HashRing;
  readonly stores: EngineStores;
  readonly hasLease: () => boolean;
  readonly holderOf: HolderOf;
  /** Resolves when the store has saved its pending writes, or after a short timeout. */
  readonly flush: (store: StorageId) => Promise<void>;
  /** Called when a node has been closed and is waiting for its next holder to be assigned. */
  readonly onReleased: () => void;
}

interface Held {
  readonly node: StorageNode;
  readonly store: Store;
  readonly term: number;
  /** A closing node receives no messages, but still replies for the writes that it is saving. */
  status: 'open' | 'closing' | 'closed';
  /** When the takeover began, on the machine's monotonic clock. Cleared when the takeover ends. */
  takingOverSinceMs?: number | undefined;
}

export class HeldNodes {
  readonly inbox: StorageInbox;
  readonly #options: HeldNodesOptions;
  readonly #held = new Map<Address, Held>();
  readonly #localNodes: LocalNodes;
  #state: ClusterState | undefined;

  constructor(options: HeldNodesOptions) {
    this.#options = options;
    this.#localNodes = new LocalNodes({
      stores: options.stores.group,
      isAllowed: options.hasLease,
    });
    this.inbox = new StorageInbox(options.machine.monotonicMs, (to, message, from) => {
      const held = this.#held.get(to);
      // `storage.forget` needs no lease: it is never resent, and it has no reply that could be stale.
      const mayReceive = options.hasLease() || message.type === 'storage.forget';
      if (held?.status !== 'open' || !mayReceive) return false;
      if (this.#state === undefined || !isWriteWhileSettling(message, this.#state))
        held.node.receive(message);
      // Drop the write, but have it resent: its sender may have learned before this machine that the
      // compaction was abandoned.
      else this.inbox.noteLoss(to, from);
      return true;
    });
  }

  /** The number of nodes that the cluster state assigns to this machine, including closed ones. */
  get size(): number {
    return this.#held.size;
  }

  /** The nodes that receive messages. */
  open(): StorageNode[] {
    return [...this.#held.values()].flatMap(({ node, status }) => (status === 'open' ? node : []));
  }

  /**
   * The nodes that are still taking over and do not accept every message yet, each with the time since its
   * takeover began.
   */
  takingOver(): { readonly id: StorageId; readonly forMs: number }[] {
    const nowMs = this.#options.machine.monotonicMs();
    return [...this.#held.values()].flatMap(({ node, status, takingOverSinceMs: sinceMs }) =>
      status === 'open' && sinceMs !== undefined ? { id: node.id, forMs: nowMs - sinceMs } : [],
    );
  }

  /**
   * Takes over a node that {@link follow} returned. The promise never settles if the node is closed first.
   */
  async takeOver(node: StorageNode): Promise<void> {
    const held = must(this.#held.get(node.address), 'the node was just opened');
    held.takingOverSinceMs = this.#options.machine.monotonicMs();
    await node.term.takeOver();
    held.takingOverSinceMs = undefined;
  }

  released(): Set<StorageId> {
    const closed = [...this.#held.values()].filter(({ status }) => status === 'closed');
    return new Set(closed.map(({ node }) => node.id));
  }

  /**
   * Opens and closes nodes to match the state. Returns the newly opened nodes, which still have to recover.
   */
  follow(state: ClusterState): StorageNode[] {
    const { self } = this.#options;
    const assignment = assignmentOf(state);
    this.#state = state;
    const serving = state.members.filter(isServing).map(({ id }) => id);
    const opened: StorageNode[] = [];
    for (const id of storageIdsOf(state)) {
      const { machine, term } = tenureOf(state, id);
      let held = this.#held.get(storageAddress(id));
      if (held !== undefined && (machine !== self || term !== held.term)) {
        this.#close(held);
        this.#held.delete(held.node.address);
        held = undefined;
      }
      if (machine !== self) continue;
      if (held === undefined) {
        held = this.#open(id, term);
        opened.push(held.node);
      }
      if (held.status === 'open') held.node.term.setMachines(serving);
      if (held.status === 'open' && assignment.get(id) !== self) void this.#release(held);
    }
    const { storageMemoryBytesMax = STORAGE_BYTES_MAX } = this.#options.machine;
    for (const { node } of this.#held.values())
      node.setMemoryBytesMax(storageMemoryBytesMax / this.#held.size);
    return opened;
  }

  /**
   * Delivers a message that this machine generated to every open node, whether or not the machine has a
   * lease.
   */
  tellAll(message: RoleMessage): void {
    for (const { node, status } of this.#held.values())
      if (status === 'open') node.receive(message);
  }

  /**
   * Calls `then` when every node has finished the work that it has accepted so far. Never calls it if a node
   * is moving, because only the node's next holder can know when that work is finished.
   */
  whenSettled(then: () => void): void {
    const all = [...this.#held.values()];
    if (all.some(({ status }) => status !== 'open')) return;
    void Promise.all(all.map(({ node }) => node.term.whenSettled())).then(then);
  }

  close(): void {
    for (const held of this.#held.values()) this.#close(held);
  }

  #open(id: StorageId, term: number): Held {
    const { machine, ports, ring, stores, onReleased } = this.#options;
    const onFenced = (): void => {
      this.#close(held);
      onReleased();
    };
    const store = stores.open(id, term, { onFenced });
    const transport: Transport = {
      send: (to, message) => {
        if (held.status !== 'closed') ports.transport.send(to, message);
      },
      backlogBytes: (to) => ports.transport.backlogBytes?.(to) ?? 0,
      isLossless: ports.transport.isLossless,
    };
    const node = createStorageNode(
      { ...machine, cipherOf: this.#options.cipherOf },
      {
        ...machine.tuning,
        id,
        incarnation: term,
        ports: { ...ports, transport },
        store,
        ring,
        holderOf: this.#options.holderOf,
        localNodes: this.#localNodes,
      },
    );
    const held: Held = { node, store, term, status: 'open' };
    const { address } = node;
    this.#held.set(address, held);
    const receive = (message: RoleMessage): void => this.inbox.receive(address, message);
    machine.roles.add({ address, receive, close: () => this.#close(held) });
    return held;
  }

  async #release(held: Held): Promise<void> {
    held.status = 'closing';
    await new Promise<void>((resolve) => this.#localNodes.withdraw(held.node.id, resolve));
    await this.#options.flush(held.node.id);
    this.#close(held);
    this.#options.onReleased();
  }

  #close(held: Held): void {
    if (held.status === 'closed') return;
    held.status = 'closed';
    this.#options.machine.roles.remove(held.node.address);
    this.inbox.dropOwnTo(held.node.address);
    held.node.close();
    void held.store.close();
    for (const id of this.#localNodes.remove(held.node.id)) {
      const partner = this.#held.get(storageAddress(id));
      if (partner === undefined || partner.status === 'closed') continue;
      this.#close(partner);
      this.#options.onReleased();
    }
  }
}
