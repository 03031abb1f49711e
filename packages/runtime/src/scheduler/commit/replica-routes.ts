/**
 * Chooses the replica to which a write is sent. All writes from one writer go to the same replica, so that it
 * has the base of the next delta. The routes are only hints: a node that is not a replica of the key forwards
 * the write.
 */
import { type Capsule, isDeleted, type Key, type StorageId, type WriterId } from '@stormglass/core';

/** Picks a node from `nodes`, which lists the owner first. */
export type ReplicaFor = (key: Key, writer: WriterId, nodes: readonly StorageId[]) => StorageId;

export interface ReplicaRoutesOptions {
  /** Whether the node is on the scheduler's machine. Absent on a single server. */
  readonly isNear?: ((node: StorageId) => boolean) | undefined;
  /** Overrides the choice, for simulations. */
  readonly replicaFor?: ReplicaFor | undefined;
}

interface Route {
  readonly nodes: readonly StorageId[];
  /** Each writer's round-robin index, assigned at its first write. */
  readonly turns: Map<WriterId, number>;
}

const WRITERS_MAX = 10_000;

export class ReplicaRoutes {
  readonly #options: ReplicaRoutesOptions;
  readonly #routes = new Map<Key, Route>();

  constructor(options: ReplicaRoutesOptions) {
    this.#options = options;
  }

  /** @param nodes the key's owner, followed by its replicas */
  set(key: Key, nodes: readonly StorageId[]): void {
    if (nodes.length < 2) this.#routes.delete(key);
    else this.#routes.set(key, { nodes, turns: this.#routes.get(key)?.turns ?? new Map() });
  }

  /**
   * Maps each key whose write goes to a replica instead of the owner to that replica. `undefined` if there
   * are no such keys.
   */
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

  /** Assigns writers to nodes round-robin. The owner comes last, because it also serves pushes and reads. */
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
