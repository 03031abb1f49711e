/**
 * Chooses the replica that takes a write. All writes of one writer go to the same replica, which then has the
 * base of the next delta. What a scheduler knows here is only a hint: a node that is no replica passes
 * a write on.
 */
import { type Capsule, isDeleted, type Key, type StorageId, type WriterId } from '@stormglass/core';

/** Returns one of `nodes`, whose first is the owner. */
export type ReplicaFor = (key: Key, writer: WriterId, nodes: readonly StorageId[]) => StorageId;

export interface ReplicaRoutesOptions {
  /** Whether the node is on the scheduler's machine. Absent without an engine. */
  readonly isNear?: ((node: StorageId) => boolean) | undefined;
  /** Fixes the choice, for simulations. */
  readonly replicaFor?: ReplicaFor | undefined;
}

interface Route {
  readonly nodes: readonly StorageId[];
  /** Writers in the order in which they first wrote. */
  readonly turns: Map<WriterId, number>;
}

const WRITERS_MAX = 10_000;

export class ReplicaRoutes {
  readonly #options: ReplicaRoutesOptions;
  readonly #routes = new Map<Key, Route>();

  constructor(options: ReplicaRoutesOptions) {
    this.#options = options;
  }

  /** @param nodes the owner first */
  set(key: Key, nodes: readonly StorageId[]): void {
    if (nodes.length < 2) this.#routes.delete(key);
    else this.#routes.set(key, { nodes, turns: this.#routes.get(key)?.turns ?? new Map() });
  }

  /** The keys whose writes go to another node than their owner; `undefined` if there are none. */
  of(writes: ReadonlyMap<Key, Capsule>): Map<Key, StorageId> | undefined {
    if (this.#routes.size === 0) return undefined;
    const replicas = new Map<Key, StorageId>();
    for (const [key, capsule] of writes) {
      const route = this.#routes.get(key);
      if (route === undefined || isDeleted(capsule)) continue;
      const node = this.#choose(key, writerOf(capsule), route);
      if (node !== undefined && node !== route.nodes[0]) replicas.set(key, node);
    }
    return replicas.size === 0 ? undefined : replicas;
  }

  /** The owner has pushes and reads to do, so its turn comes last. */
  #choose(key: Key, writer: WriterId, { nodes, turns }: Route): StorageId | undefined {
    const { isNear, replicaFor } = this.#options;
    if (replicaFor !== undefined) return replicaFor(key, writer, nodes);
    if (turns.size >= WRITERS_MAX) turns.clear();
    const turn = turns.get(writer) ?? turns.size;
    turns.set(writer, turn);
    const near = nodes.slice(1).filter((node) => isNear?.(node) === true);
    return near.length > 0 ? near[turn % near.length] : nodes[(turn + 1) % nodes.length];
  }
}

function writerOf(write: Capsule): WriterId {
  if (write.kind === 'register') return write.writes[0]?.writer ?? '';
  const [writer = ''] = (write.base ?? write.clock).keys();
  return writer;
}
