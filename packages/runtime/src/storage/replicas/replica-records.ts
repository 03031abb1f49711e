/**
 * Loads and saves a node's replica records: each key's replica list, which the owner and every replica store,
 * and each replica's value. They are stored separately from the user keys, so scans and counts do not see
 * them.
 */
import {
  type Capsule,
  EMPTY_CLOCK,
  type Key,
  NO_DEPENDENCIES,
  registerOf,
  type StorageId,
  valueOf,
} from '@stormglass/core';
import type { Codec } from '../../ports/codec.ts';
import type { Store, StoreEntry } from '../../ports/store.ts';
import type { GroupCommit, Saved } from '../values/group-commit.ts';
import { parseReplicaList, type ReplicaList } from '../records/replica-list.ts';
import {
  parseReplicaKey,
  REPLICA_PREFIX,
  replicaListKeyOf,
  replicaValueKeyOf,
} from '../records/store-key.ts';
import type { StoredCapsule } from '../records/stored-capsule.ts';

export interface FoundReplicas {
  readonly lists: ReadonlyMap<Key, ReplicaList>;
  readonly values: readonly {
    readonly key: Key;
    readonly node: StorageId;
    readonly value: Capsule;
    /** The cluster start in which it was saved. */
    readonly start: number | undefined;
  }[];
}

export class ReplicaRecords {
  readonly #store: Store;
  readonly #codec: Codec<StoredCapsule>;
  readonly #groupCommit: GroupCommit;

  constructor(store: Store, codec: Codec<StoredCapsule>, groupCommit: GroupCommit) {
    this.#store = store;
    this.#codec = codec;
    this.#groupCommit = groupCommit;
  }

  async load(): Promise<FoundReplicas> {
    const lists = new Map<Key, ReplicaList>();
    const values: FoundReplicas['values'][number][] = [];
    const range = { prefix: REPLICA_PREFIX, limit: Number.MAX_SAFE_INTEGER };
    for (const entry of await this.#store.scan(range)) {
      const { key, node } = parseReplicaKey(entry.key);
      const { start, ...value } = this.#codec.decode(entry.bytes);
      if (node !== undefined) values.push({ key, node, value, start });
      else lists.set(key, parseReplicaList(valueOf(value) ?? '{}'));
    }
    return { lists, values };
  }

  /** Like a function's definition, a list is stored as the text of a register. */
  listEntry(key: Key, list: ReplicaList): StoreEntry {
    const write = { writer: '', timestamp: 0, context: EMPTY_CLOCK, dependencies: NO_DEPENDENCIES };
    const bytes = this.#codec.encode(registerOf({ ...write, value: JSON.stringify(list) }));
    return { key: replicaListKeyOf(key), bytes };
  }

  valueEntry(key: Key, node: StorageId, value: Capsule): StoreEntry {
    return { key: replicaValueKeyOf(key, node), bytes: this.#codec.encode(value) };
  }

  save(entries: readonly StoreEntry[], durable: Saved): void {
    this.#groupCommit.save([], entries, durable);
  }

  remove(storeKeys: readonly string[], durable: Saved): void {
    this.#groupCommit.remove(storeKeys, durable);
  }
}
