/**
 * The indexes of a storage node's keys (docs/internals/protocol.md#indexes). Their definitions are in the
 * node's own store, so they apply from the first write of a term. A key's index entries change in the same
 * batch as its value.
 */
import {
  type Capsule,
  type CapsuleOrAbsent,
  type Failure,
  type Key,
  keyOfPosition,
  oneAtATime,
  type Position,
  positionOf,
  positionsOf,
  type SpaceId,
  unqualify,
} from '@stormglass/core';
import type { Store, StoreEntry } from '../../ports/store.ts';
import {
  type IndexRecord,
  indexRecord,
  indexRecordEntry,
  type StoredIndex,
} from '../records/index-record.ts';
import { parseJsonRecord } from '../records/json-record.ts';
import {
  entryPrefixOf,
  INDEXES_PREFIX,
  isUserStoreKey,
  parseStoreKey,
} from '../records/store-key.ts';
import type { DurableValues } from '../values/durable-values.ts';
import type { GroupCommit, StoreChanges } from '../values/group-commit.ts';
import type { Tally } from '../values/tally.ts';

interface NodeIndexesOptions {
  readonly store: Store;
  readonly tally: Tally;
  readonly groupCommit: GroupCommit;
  readonly durable: Pick<DurableValues, 'damageOf'>;
}

/** A space's next record, and the entries that change with it. */
export interface IndexChange {
  /** `undefined` removes the record. */
  readonly record: IndexRecord | undefined;
  /** Called when the batch begins, with the store keys of its values. */
  readonly entries?: (written: ReadonlyMap<string, unknown>) => readonly StoreEntry[];
  readonly removed?: readonly string[];
}

const NO_RECORD: IndexRecord = { revision: 0, indexes: [], swept: [] };
const NO_BYTES = new Uint8Array();
const ENTRIES_PER_PAGE = 2_000;

export const entryOf = (space: SpaceId, { id }: StoredIndex, position: string): StoreEntry => ({
  key: entryPrefixOf(space, id) + position,
  bytes: NO_BYTES,
});

export class NodeIndexes {
  readonly #options: NodeIndexesOptions;
  /** The durable records. */
  readonly #records = new Map<SpaceId, IndexRecord>();
  readonly #inTurn = oneAtATime();

  constructor(options: NodeIndexesOptions) {
    this.#options = options;
  }

  get spaces(): readonly SpaceId[] {
    return [...this.#records.keys()];
  }

  /**
   * Call when the tally is loaded. A damaged record counts as absent, until another node's list replaces it.
   */
  async load(): Promise<void> {
    const { store, tally } = this.#options;
    if (tally.marks.hasIndexes !== true && !tally.isDamaged) return;
    const range = { prefix: INDEXES_PREFIX, limit: Number.MAX_SAFE_INTEGER };
    for (const { key, bytes } of await store.scan({ ...range, onDamaged: () => undefined }))
      this.#records.set(key.slice(INDEXES_PREFIX.length), parseJsonRecord(indexRecord, bytes));
    if (this.#records.size > 0) this.#mark();
  }

  of(space: SpaceId): IndexRecord {
    return this.#records.get(space) ?? NO_RECORD;
  }

  /** Whether a qualified key is under the prefix of an index. */
  covers(key: Key): boolean {
    if (this.#records.size === 0) return false;
    const { space, name } = unqualify(key);
    return this.of(space).indexes.some(({ prefix }) => name.startsWith(prefix));
  }

  /** Adds to a batch the changes of a user key's entries. */
  place(
    storeKey: string,
    before: CapsuleOrAbsent | undefined,
    after: Capsule,
    { entries, removed }: StoreChanges,
  ): void {
    if (this.#records.size === 0) return;
    const { space, name } = unqualify(parseStoreKey(storeKey).key);
    const indexes = this.of(space).indexes.filter(({ prefix }) => name.startsWith(prefix));
    if (indexes.length === 0) return;
    const [left, entered] = [positionsOf(indexes, name, before), positionsOf(indexes, name, after)];
    for (const [at, index] of indexes.entries()) {
      const [from, to] = [left[at], entered[at]];
      if (from !== undefined && from !== to) removed.push(entryOf(space, index, from).key);
      // While the index is being built, add the entry even if the position is unchanged, because the builder
      // skips keys that are written meanwhile.
      if (to !== undefined && (from !== to || index.built !== true))
        entries.push(entryOf(space, index, to));
    }
  }

  /**
   * Finds the old index entries of the damaged values that a batch replaces. The positions of a damaged value
   * cannot be computed, so the indexes are searched. Returns `undefined` if the batch replaces no damaged
   * value.
   */
  findOutdated(capsules: ReadonlyMap<string, Capsule>): Promise<readonly string[]> | undefined {
    if (this.#records.size === 0) return undefined;
    const searches: Promise<string[]>[] = [];
    for (const [storeKey, after] of capsules) {
      if (this.#options.durable.damageOf(storeKey) === undefined || !isUserStoreKey(storeKey))
        continue;
      const { space, name } = unqualify(parseStoreKey(storeKey).key);
      for (const index of this.of(space).indexes.filter(({ prefix }) => name.startsWith(prefix))) {
        const kept = positionOf(index, name, after);
        const isOutdated = (position: Position): boolean =>
          position !== kept && keyOfPosition(index, position) === name;
        searches.push(this.#search(entryPrefixOf(space, index.id), isOutdated));
      }
    }
    return searches.length === 0 ? undefined : Promise.all(searches).then((all) => all.flat());
  }

  /**
   * Saves a change, which applies to all later batches. Resolves with the failure if the change is refused.
   * @param decide runs after all earlier changes have finished; if it returns `undefined`, nothing changes
   */
  change(
    space: SpaceId,
    decide: (record: IndexRecord) => IndexChange | undefined,
  ): Promise<Failure | undefined> {
    return this.#inTurn(() => {
      const change = decide(this.of(space));
      return (
        change && new Promise<Failure | undefined>((resolve) => this.#save(space, change, resolve))
      );
    });
  }

  /** The store keys of an index's entries at the wanted positions. */
  async #search(prefix: string, isWanted: (position: Position) => boolean): Promise<string[]> {
    const found = new Set<string>();
    const meet = (key: string): void => {
      if (isWanted(key.slice(prefix.length))) found.add(key);
    };
    const range = { prefix, limit: ENTRIES_PER_PAGE, isKeysOnly: true, onDamaged: meet };
    let after: string | undefined;
    do {
      const page = await this.#options.store.scan({ ...range, after });
      for (const { key } of page) meet(key);
      after = page.at(-1)?.key;
    } while (after !== undefined);
    return [...found];
  }

  #save(space: SpaceId, change: IndexChange, done: (failure?: Failure) => void): void {
    const { record, entries, removed = [] } = change;
    this.#mark();
    this.#options.groupCommit.derive(
      (written, changes) => {
        changes.removed.push(...removed);
        changes.entries.push(...(entries?.(written) ?? []));
        if (record === undefined) changes.removed.push(INDEXES_PREFIX + space);
        else changes.entries.push(indexRecordEntry(space, record));
      },
      done,
      () => (record === undefined ? this.#records.delete(space) : this.#records.set(space, record)),
    );
  }

  /** Marks the node as having indexes. A node without the mark skips a read at startup. */
  #mark(): void {
    const { tally } = this.#options;
    if (tally.marks.hasIndexes !== true) tally.mark({ hasIndexes: true });
  }
}
