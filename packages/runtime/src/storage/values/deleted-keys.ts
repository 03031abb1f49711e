/**
 * Garbage collection of tombstones. While the cluster runs, a cache, session token or commit may refer to a
 * tombstone's version. A cluster start or a compaction invalidates all such references, so earlier tombstones
 * are then removed in the background.
 */
import { isDeleted } from '@stormglass/core';
import type { Codec } from '../../ports/codec.ts';
import { ignoreRefusal, type Store, type StoreEntry } from '../../ports/store.ts';
import { DELETED_PREFIX, USER_PREFIX } from '../records/store-key.ts';
import type { StoredCapsule } from '../records/stored-capsule.ts';
import type { Tally } from './tally.ts';

/** Marks a store whose tombstones are all under `DELETED_PREFIX`. Otherwise they are among the values. */
export const APART_KEY = '!deleted';

/** Limits for one page of the scan. */
const STEP = { limit: 500, bytesMax: 1024 * 1024 };

export interface DeletedKeysOptions {
  readonly store: Store;
  readonly codec: Codec<StoredCapsule>;
  readonly tally: Tally;
  /** Whether a write to the key is on its way to the disk. */
  readonly isWritten: (storeKey: string) => boolean;
  /** Saves the entry after all pending writes. */
  readonly save: (entry: StoreEntry) => void;
  readonly failed: (cause: unknown) => void;
}

export class DeletedKeys {
  readonly #options: DeletedKeysOptions;
  #clusterStart: number | undefined;
  #isClosed = false;

  constructor(options: DeletedKeysOptions) {
    this.#options = options;
  }

  close(): void {
    this.#isClosed = true;
  }

  /**
   * Removes the tombstones of earlier cluster starts. Reads nothing if an earlier term has already removed
   * them all during this cluster start.
   */
  removeEarlier(clusterStart: number): void {
    this.#clusterStart = clusterStart;
    if (this.#options.tally.marks.sweptStart !== clusterStart)
      this.#removeAll(clusterStart).catch(this.#options.failed);
  }

  async #removeAll(clusterStart: number): Promise<void> {
    const { store, save, tally } = this.#options;
    const isOver = (): boolean => this.#isClosed || clusterStart !== this.#clusterStart;
    await this.#removeIn(DELETED_PREFIX);
    if (isOver()) return;
    const isApart = (await store.load(APART_KEY).catch(ignoreRefusal)) !== undefined;
    if (!isApart) await this.#removeIn(USER_PREFIX);
    if (isOver()) return;
    tally.mark({ sweptStart: clusterStart });
    if (!isApart) save({ key: APART_KEY, bytes: new Uint8Array() });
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
      // Stop if a later compaction has begun, because its own pass does the rest.
      if (start !== this.#clusterStart) return;
      const last = found.at(-1);
      const over = found.filter(({ key, bytes }) => {
        const storeKey = prefix === DELETED_PREFIX ? key.slice(DELETED_PREFIX.length) : key;
        const stored = codec.decode(bytes);
        const isTombstone = stored.layerCount === undefined && isDeleted(stored);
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
