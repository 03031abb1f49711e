/**
 * Implements the Store port on the database, for all stores that one machine holds. While the database is
 * unavailable, the stores' promises stay pending. The promises of a closed or fenced store never settle,
 * because its role is gone, as after a crash.
 */
import { must, totalLength } from '@stormglass/core';
import type { Engine, StoreName } from '../ports/engine.ts';
import {
  boundsBehind,
  type Store,
  type StoreEntry,
  type StoreGroup,
  type StorePart,
  type StoreRange,
} from '../ports/store.ts';
import type { Timers } from '../ports/timers.ts';
import { EngineReads } from './engine-reads.ts';
import { EngineRetries } from './engine-retries.ts';
import { EngineSaves } from './engine-saves.ts';
import { EngineStalls, type Stall } from './engine-stalls.ts';
import { HeldStore, type StoreTie } from './held-store.ts';

/** A longer scan takes several statements, so that each meets its deadline. */
const SCAN_PAGE = { limit: 10_000, bytesMax: 4 * 1024 * 1024 };

/**
 * The extra time allowed for a count. It reads every row of its range, so it can be slow without being
 * stalled.
 */
const COUNT_ALLOWED_MS = 30_000;

export interface EngineMeter {
  /** Called when the database has replied to a statement that saves batches. */
  readonly onSave: (durationMs: number) => void;
  /** Called when a statement that loads `count` keys is sent. */
  readonly onLoad: (count: number) => void;
}

export interface EngineStoresOptions {
  readonly engine: Engine;
  readonly timers: Timers;
  /** A monotonic clock. */
  readonly nowMs: () => number;
  /**
   * Called when the database has lost writes that it acknowledged. Every store is closed by then, and the
   * machine must end.
   */
  readonly onWritesLost: (detail: string) => void;
  readonly meter?: EngineMeter | undefined;
}

export class EngineStores {
  /** Saves to several of the open stores in one statement. */
  readonly group: StoreGroup = {
    save: (parts) => this.#saveTogether(parts),
    hasRoom: () => this.#saves.shortage === undefined,
  };
  readonly #heldOf = new WeakMap<Store, HeldStore>();
  #ties = 0;
  readonly #options: EngineStoresOptions;
  readonly #held = new Set<HeldStore>();
  readonly #retries: EngineRetries;
  readonly #saves: EngineSaves;
  readonly #reads: EngineReads;
  readonly #stalls: EngineStalls;

  constructor(options: EngineStoresOptions) {
    const { engine, timers, nowMs, meter } = options;
    const onWritesLost = (detail: string): void => {
      this.close();
      options.onWritesLost(detail);
    };
    const retries = new EngineRetries({ engine, timers, onWritesLost });
    this.#options = options;
    this.#retries = retries;
    const stalls = new EngineStalls(nowMs);
    this.#stalls = stalls;
    const onLoad = (count: number): void => meter?.onLoad(count);
    this.#reads = new EngineReads({ engine, timers, retries, stalls, onLoad });
    this.#saves = new EngineSaves({
      engine,
      timers,
      retries,
      stalls,
      nowMs,
      onAnswered: (durationMs) => meter?.onSave(durationMs),
    });
  }

  /**
   * Opens a store for a term that the database has acknowledged. Call this only once per term.
   * @param onFenced called when the store turns out to be in a later term; it is closed by then
   */
  open(name: StoreName, term: number, { onFenced }: { readonly onFenced: () => void }): Store {
    const { engine } = this.#options;
    const store: HeldStore = new HeldStore(name, term, () => {
      this.#held.delete(store);
      onFenced();
    });
    const count = (prefix: string) =>
      this.#reads.read(store, () => engine.count(name, prefix), COUNT_ALLOWED_MS);
    this.#held.add(store);
    const port: Store = {
      load: (key) => this.#reads.load(store, key),
      save: (entries, removed = []) => this.#save(store, entries, removed, true),
      remove: (keys) => this.#save(store, [], keys, false),
      scan: (range) => this.#scan(store, range),
      count: async (prefix) => (await count(prefix)).keys,
      bytes: () => undefined,
      reserve: (bytes) => (bytes === 0 ? undefined : this.#saves.shortage),
      close: async () => {
        this.#held.delete(store);
        store.close();
      },
    };
    this.#heldOf.set(port, store);
    return port;
  }

  stall(): Stall | undefined {
    return this.#stalls.longest();
  }

  /** Resolves when the store has nothing left to save, or is closed. */
  async flushed(name: StoreName): Promise<void> {
    const stores = [...this.#held].filter((store) => store.name === name);
    await Promise.all(stores.map((store) => store.flushed()));
  }

  /** Closes every store and cancels all timers. */
  close(): void {
    for (const store of this.#held) store.close();
    this.#held.clear();
    this.#retries.close();
  }

  async #saveTogether(parts: readonly StorePart[]): Promise<void> {
    const heldOf = ({ store }: StorePart): HeldStore =>
      must(this.#heldOf.get(store), 'the store was opened here');
    const tie = { number: (this.#ties += 1), stores: parts.map(heldOf) };
    await Promise.all(
      parts.map((part) => this.#save(heldOf(part), part.entries, part.removed, true, tie)),
    );
  }

  #save(
    store: HeldStore,
    saved: readonly StoreEntry[],
    removed: readonly string[],
    isUrgent: boolean,
    tie?: StoreTie,
  ): Promise<void> {
    return new Promise((resolve, reject) => {
      if (store.isClosed) return;
      // Copy with the constructor, because `slice` on a Buffer would share its bytes.
      const entries = saved.map(({ key, bytes }) => ({ key, bytes: new Uint8Array(bytes) }));
      let bytes = totalLength(removed);
      for (const entry of entries) bytes += entry.key.length + entry.bytes.length;
      this.#saves.add(store, {
        entries,
        removed: [...removed],
        bytes,
        isUrgent,
        tie,
        resolve,
        reject,
      });
    });
  }

  async #scan(store: HeldStore, range: StoreRange): Promise<readonly StoreEntry[]> {
    const {
      prefix,
      after,
      from,
      before,
      isDescending,
      limit,
      bytesMax = Infinity,
      isKnown,
    } = range;
    const bounds = { prefix, after, from, before, isDescending };
    const found: StoreEntry[] = [];
    let bytes = 0;
    while (found.length < limit && bytes < bytesMax) {
      const last = found.at(-1)?.key;
      const page = {
        ...(last === undefined ? bounds : boundsBehind(bounds, last)),
        isKeysOnly: range.isKeysOnly,
        limit: Math.min(limit - found.length, SCAN_PAGE.limit),
        bytesMax: Math.min(bytesMax - bytes, SCAN_PAGE.bytesMax),
      };
      const scan = () => this.#options.engine.scan(store.name, page);
      const { entries } = await this.#reads.read(store, scan);
      const pageBytes = totalLength(entries.map((entry) => entry.bytes));
      for (const entry of entries) found.push(entry);
      bytes += pageBytes;
      if (entries.length < page.limit && pageBytes < page.bytesMax) break;
    }
    if (isKnown === undefined) return found;
    return found.map((entry) =>
      isKnown(entry.key) ? { ...entry, bytes: new Uint8Array() } : entry,
    );
  }
}
