/**
 * Garbage collection of tombstones. While the cluster runs, a cache, session token or commit may refer to a
 * tombstone's version. No such reference counts after a cluster start or a compaction, so earlier tombstones
 * are then removed in the background.
 */
import { type CapsuleOrAbsent, compareTexts, isDeleted } from '@stormglass/core';
import type { Codec } from '../../ports/codec.ts';
import { ignoreRefusal, type Store, type StoreEntry } from '../../ports/store.ts';
import { DELETED_PREFIX, USER_PREFIX } from '../records/store-key.ts';
import type { StoredCapsule } from '../records/stored-capsule.ts';

/** Marks a store whose tombstones are all under `DELETED_PREFIX`. Earlier releases mixed them with values. */
export const APART_KEY = '!deleted';

/** Limits for one page of the scan. */
const STEP = { limit: 500, bytesMax: 1024 * 1024 };

export interface DeletedKeysOptions {
  readonly store: Store;
  readonly codec: Codec<StoredCapsule>;
  /** Whether a write to the key is on its way to the disk. */
  readonly isWritten: (storeKey: string) => boolean;
  /** Saves the entry after all pending writes. */
  readonly save: (entry: StoreEntry, durable: () => void) => void;
  readonly failed: (cause: unknown) => void;
}

const isTombstoned = (state: CapsuleOrAbsent = 'absent'): boolean =>
  state !== 'absent' && isDeleted(state);

export class DeletedKeys {
  readonly #options: DeletedKeysOptions;
  #clusterStart: number | undefined;
  #count = 0;
  /** While the removal passes through the tombstones and counts those that stay: the last one that it met. */
  #countedTo: string | undefined;
  #isClosed = false;

  constructor(options: DeletedKeysOptions) {
    this.#options = options;
  }

  close(): void {
    this.#isClosed = true;
  }

  /** The tombstones of this start. Too low for a moment after a take-over, until they are counted. */
  get count(): number {
    return Math.max(0, this.#count);
  }

  onDurable(storeKey: string, before: CapsuleOrAbsent | undefined, after: CapsuleOrAbsent): void {
    const change = Number(isTombstoned(after)) - Number(isTombstoned(before));
    if (change === 0) return;
    const countedTo = this.#countedTo;
    if (countedTo === undefined || compareTexts(DELETED_PREFIX + storeKey, countedTo) <= 0)
      this.#count += change;
  }

  /** @param moved runs once the tombstones that earlier releases left among the values are gone */
  removeEarlier(clusterStart: number, moved: () => void): void {
    this.#clusterStart = clusterStart;
    this.#count = 0;
    this.#countedTo = '';
    this.#removeAll(moved).catch(this.#options.failed);
  }

  async #removeAll(moved: () => void): Promise<void> {
    const { store, save } = this.#options;
    await this.#removeIn(DELETED_PREFIX);
    if (this.#isClosed || (await store.load(APART_KEY).catch(ignoreRefusal)) !== undefined) return;
    await this.#removeIn(USER_PREFIX);
    if (!this.#isClosed) save({ key: APART_KEY, bytes: new Uint8Array() }, moved);
  }

  async #removeIn(prefix: string): Promise<void> {
    const { store, codec, isWritten } = this.#options;
    const start = this.#clusterStart;
    let after: string | undefined;
    while (!this.#isClosed) {
      const damaged: string[] = [];
      const found = await store.scan({
        prefix,
        after,
        ...STEP,
        onDamaged: (key) => damaged.push(key),
      });
      // The pass of a later compaction does the rest.
      if (start !== this.#clusterStart) return;
      const last = found.at(-1);
      if (prefix === DELETED_PREFIX) this.#countedTo = last?.key;
      const over = found.filter(({ key, bytes }) => {
        const storeKey = prefix === DELETED_PREFIX ? key.slice(DELETED_PREFIX.length) : key;
        const stored = codec.decode(bytes);
        const isTombstone = stored.layerCount === undefined && isDeleted(stored);
        if (prefix === DELETED_PREFIX && stored.start === start) this.#count += 1;
        return stored.start !== start && isTombstone && !isWritten(storeKey);
      });
      const removed = [
        ...over.map(({ key }) => key),
        ...(prefix === DELETED_PREFIX ? damaged : []),
      ];
      if (removed.length > 0) await store.remove(removed);
      if (last === undefined) return;
      after = last.key;
    }
  }
}
