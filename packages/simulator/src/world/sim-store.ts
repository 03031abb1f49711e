/**
 * The Store port on a simulated disk. A save is on the disk only when its promise resolves; a crash
 * in between leaves the disk as before or as after that save, never in the middle, and later saves
 * never overtake earlier ones.
 */
import { totalLength } from '@stormglass/core';
import {
  keysWithin,
  type Random,
  type Store,
  type StoreEntry,
  type StoreRange,
  StoreRefusal,
} from '@stormglass/runtime';
import { drawChance, drawInteger, type Range } from './draws.ts';
import type { EventQueue } from './event-queue.ts';
import type { SimLifetime } from './sim-lifetime.ts';

/**
 * The real store takes all waiting saves into its next sync, so a burst does not queue for one sync each. The
 * simulated store does that only when this many syncs are waiting, so that neighbouring saves still land at
 * different times.
 */
const WAITING_SYNCS_MAX = 8;

/** The state that survives a crash. */
export class SimDisk {
  readonly entries = new Map<string, Uint8Array>();
  /** The extra latency of every load and save while the disk is slow. */
  extraUs: Range | undefined;
  /** While it is nearly full, it promises no room for a large change. */
  isTight = false;
  /** While it is full, it refuses every save that adds a record. A start needs room, so that makes some. */
  isFull = false;
  /** Sees each save as it becomes durable, also one that a crash keeps. */
  onSaved: ((entries: readonly StoreEntry[]) => void) | undefined;
}

export interface SimStoreOptions {
  readonly queue: EventQueue;
  readonly random: Random;
  readonly lifetime: SimLifetime;
  readonly disk: SimDisk;
  readonly delayUs: Range;
}

interface Change {
  readonly saved: readonly StoreEntry[];
  readonly removed: readonly string[];
}

/** The store with another `save`, through which its removals go too. */
export const withSave = (store: Store, save: Store['save']): Store => ({
  save,
  remove: (keys) => save([], keys),
  load: (key) => store.load(key),
  scan: (range) => store.scan(range),
  count: (prefix) => store.count(prefix),
  bytes: () => store.bytes(),
  close: () => store.close(),
});

export class SimStore implements Store {
  readonly #options: SimStoreOptions;
  /** Changes in progress, oldest first. */
  readonly #unsynced: Change[] = [];
  /** When each sync ends. Those that have ended are dropped at the next save. */
  #syncEndsUs: number[] = [];

  constructor(options: SimStoreOptions) {
    this.#options = options;
    options.disk.isFull = false;
  }

  get isSaving(): boolean {
    return this.#unsynced.length > 0;
  }

  get isRemoving(): boolean {
    return this.#unsynced.some(({ removed }) => removed.length > 0);
  }

  load(key: string): Promise<Uint8Array | undefined> {
    return this.#read(() => this.#options.disk.entries.get(key)?.slice());
  }

  scan({ limit, bytesMax = Infinity, ...bounds }: StoreRange): Promise<readonly StoreEntry[]> {
    return this.#read(() => {
      const found: StoreEntry[] = [];
      let bytesFound = 0;
      for (const key of keysWithin(bounds, this.#options.disk.entries.keys())) {
        if (found.length >= limit || bytesFound >= bytesMax) break;
        const bytes = this.#options.disk.entries.get(key)?.slice() ?? new Uint8Array();
        found.push({ key, bytes });
        bytesFound += bytes.length;
      }
      return found;
    });
  }

  count(prefix: string): Promise<number> {
    return this.#read(() => this.#keysWith(prefix).length);
  }

  bytes(): number {
    return totalLength(this.#options.disk.entries.values());
  }

  save(entries: readonly StoreEntry[], removed: readonly string[] = []): Promise<void> {
    if (this.#options.disk.isFull && entries.length > 0)
      return Promise.reject(
        new StoreRefusal({ type: 'storage-full', detail: 'The disk is full.' }),
      );
    const saved = entries.map(({ key, bytes }) => ({ key, bytes: bytes.slice() }));
    return this.#change({ saved, removed: [...removed] });
  }

  remove(keys: readonly string[]): Promise<void> {
    return this.#change({ saved: [], removed: [...keys] });
  }

  close(): Promise<void> {
    return Promise.resolve();
  }

  /** Applies a random prefix of the unsynced changes and returns how many were lost. */
  crash(): number {
    while (this.#unsynced.length > 0 && drawChance(this.#options.random, 0.5)) this.#applyOldest();
    const lost = this.#unsynced.length;
    this.#unsynced.length = 0;
    return lost;
  }

  #read<T>(read: () => T): Promise<T> {
    const { queue, lifetime } = this.#options;
    return new Promise((resolve) => {
      queue.after(this.#delayUs(), () => lifetime.run(queue, () => resolve(read())));
    });
  }

  #change(change: Change): Promise<void> {
    const { queue, lifetime } = this.#options;
    this.#unsynced.push(change);
    const syncedUs = this.#joinSync();
    return new Promise((resolve) => {
      queue.at(syncedUs, () => {
        if (!lifetime.isAlive) return;
        this.#applyOldest();
        lifetime.run(queue, resolve);
      });
    });
  }

  /** Returns the time at which a save that is made now becomes durable. */
  #joinSync(): number {
    const { nowUs } = this.#options.queue;
    this.#syncEndsUs = this.#syncEndsUs.filter((endUs) => endUs > nowUs);
    const lastUs = this.#syncEndsUs.at(-1) ?? nowUs;
    if (this.#syncEndsUs.length >= WAITING_SYNCS_MAX) return lastUs;
    const endUs = lastUs + this.#delayUs();
    this.#syncEndsUs.push(endUs);
    return endUs;
  }

  #keysWith(prefix: string): readonly string[] {
    return [...this.#options.disk.entries.keys()].filter((key) => key.startsWith(prefix));
  }

  #delayUs(): number {
    const { random, delayUs, disk } = this.#options;
    const { extraUs } = disk;
    return (
      drawInteger(random, delayUs) + (extraUs === undefined ? 0 : drawInteger(random, extraUs))
    );
  }

  #applyOldest(): void {
    const change = this.#unsynced.shift();
    if (change === undefined) return;
    const { entries, onSaved } = this.#options.disk;
    onSaved?.(change.saved);
    for (const { key, bytes } of change.saved) entries.set(key, bytes);
    for (const key of change.removed) entries.delete(key);
  }
}
