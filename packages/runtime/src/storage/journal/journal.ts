/**
 * Saves to several stores of a single server atomically, with one sync (ADR 40). The first store saves its
 * own changes and a journal record of the other stores' changes in one transaction. The other stores catch up
 * at a later checkpoint. Until then, their own saves also go through the journal, which keeps them in order.
 */
import { type Failure, must, type StorageId } from '@stormglass/core';
import {
  type Store,
  type StoreEntry,
  type StoreGroup,
  type StorePart,
  StoreRefusal,
} from '../../ports/store.ts';
import type { Cancel, Timers } from '../../ports/timers.ts';
import {
  encodeJournalRecord,
  type JournalChange,
  journalKeyOf,
} from '../records/journal-record.ts';
import { LaggingStore, roomOf } from './lagging-store.ts';

/** How long changes accumulate before a checkpoint, unless they exceed {@link LAG_BYTES_MAX} first. */
const CHECKPOINT_MS = 100;
const LAG_BYTES_MAX = 4 * 1024 * 1024;
/**
 * A save to one lagging store that is larger than this waits for a checkpoint, instead of being written twice
 * through the journal.
 */
const DETOUR_BYTES_MAX = 1024 * 1024;
/** A commit that would leave less free space than this uses two-phase commit instead. */
const SPARE_BYTES = 64 * 1024;

export interface JournalOptions {
  /** The first store holds the journal, which must already have been replayed. */
  readonly stores: ReadonlyMap<StorageId, Store>;
  readonly timers: Pick<Timers, 'after'>;
  /** Called when a checkpoint has failed and the disk may have lost data. */
  readonly onStoreFailure: (storage: StorageId, cause: unknown) => void;
}

interface Follower {
  readonly id: StorageId;
  readonly lagging: LaggingStore;
}

interface Save {
  readonly parts: readonly StorePart[];
  readonly resolve: (saved: Promise<void>) => void;
}

const roomOfPart = ({ entries, removed }: StorePart): number =>
  entries.reduce((sum, { bytes }) => sum + roomOf(bytes), removed.length * roomOf(undefined));

export class Journal implements StoreGroup {
  /** The stores for the storage nodes to use. Nothing else may write to the underlying stores. */
  readonly stores: ReadonlyMap<StorageId, Store>;
  readonly #options: JournalOptions;
  readonly #firstId: StorageId;
  readonly #first: Store;
  readonly #followers = new Map<Store, Follower>();
  /** Queued saves. The oldest is waiting for a checkpoint, and the others must not overtake it. */
  readonly #queue: Save[] = [];
  #lastNumber = 0;
  /** The keys of the durable journal records that no checkpoint has applied yet. */
  #recorded: string[] = [];
  readonly #recording = new Set<Promise<unknown>>();
  #checkpoint: Promise<Failure | undefined> | undefined;
  #cancelTimer: Cancel | undefined;
  #isClosed = false;

  constructor(options: JournalOptions) {
    this.#options = options;
    [this.#firstId, this.#first] = must([...options.stores][0], 'there is a storage node');
    this.stores = new Map([...options.stores].map(([id, base]) => [id, this.#wrap(id, base)]));
  }

  hasRoom(stores: readonly Store[], bytes: number): boolean {
    const fits = (store: Store): boolean =>
      store.reserve?.(bytes + SPARE_BYTES, true) === undefined;
    return fits(this.#first) && stores.every(fits);
  }

  save(all: readonly StorePart[]): Promise<void> {
    const parts = all.filter(({ entries, removed }) => entries.length + removed.length > 0);
    const begun = this.#queue.length === 0 ? this.#begin(parts) : undefined;
    return (
      begun ??
      new Promise((resolve) => {
        if (this.#queue.push({ parts, resolve }) === 1) void this.#workOffQueue();
      })
    );
  }

  /** Whether the journal has a newer change of the key than the underlying store. */
  hasChange(id: StorageId, key: string): boolean {
    const store = this.stores.get(id);
    return (store && this.#followers.get(store))?.lagging.has(key) === true;
  }

  /**
   * Resolves when no save is in flight. Later saves never settle, and unapplied journal records must be
   * replayed at the next start.
   */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.#cancelTimer?.();
    await Promise.all([...this.#recording, this.#checkpoint]);
  }

  #wrap(id: StorageId, base: Store): Store {
    const save: Store['save'] = (entries, removed = []) => this.save([{ store, entries, removed }]);
    const writes = { save, remove: (keys: readonly string[]) => save([], keys) };
    const lagging = new LaggingStore(base);
    const store: Store = {
      ...writes,
      load: (key) => lagging.load(key),
      scan: (range) => lagging.scan(range),
      count: async (prefix) => {
        const refusal = lagging.hasPrefix(prefix) ? await this.catchUp() : undefined;
        if (refusal !== undefined) throw new StoreRefusal(refusal);
        return base.count(prefix);
      },
      bytes: () => base.bytes(),
      reserve: (bytes, isBinding) => base.reserve?.(bytes && bytes + lagging.room, isBinding),
      close: () => base.close(),
    };
    if (id !== this.#firstId) this.#followers.set(store, { id, lagging });
    return store;
  }

  /** Begins a save, or returns `undefined` if it has to wait until its store has caught up. */
  #begin(parts: readonly StorePart[]): Promise<void> | undefined {
    if (this.#isClosed) return new Promise(() => undefined);
    const [part] = parts;
    if (part === undefined) return this.#first.save([]);
    if (parts.length === 1) {
      const lagging = this.#followers.get(part.store)?.lagging;
      if (lagging?.isBehind !== true)
        return (lagging?.base ?? this.#first).save(part.entries, part.removed);
      const room = roomOfPart(part);
      if (room > DETOUR_BYTES_MAX || !this.hasRoom([part.store], room)) return undefined;
    }
    const saved = this.#record(parts);
    const ended: Promise<boolean> = saved
      .catch(() => undefined)
      .then(() => this.#recording.delete(ended));
    this.#recording.add(ended);
    return saved;
  }

  async #record(parts: readonly StorePart[]): Promise<void> {
    const changes: JournalChange[] = [];
    const rooms = new Map<LaggingStore, number>();
    let own: Omit<StorePart, 'store'> = { entries: [], removed: [] };
    for (const part of parts) {
      const follower = this.#followers.get(part.store);
      if (follower === undefined) {
        own = part;
        continue;
      }
      // Reserve the space now, because the store can no longer refuse its part once the journal record is
      // durable.
      const room = roomOfPart(part);
      const refusal = part.store.reserve?.(room, true);
      if (refusal?.type === 'storage-full') throw new StoreRefusal(refusal);
      rooms.set(follower.lagging, room);
      for (const { key, bytes } of part.entries)
        changes.push([follower.id, key, new Uint8Array(bytes)]);
      for (const key of part.removed) changes.push([follower.id, key, undefined]);
    }
    const number = (this.#lastNumber += 1);
    const record: StoreEntry = { key: journalKeyOf(number), bytes: encodeJournalRecord(changes) };
    const count = (sign: 1 | -1): void => {
      for (const [lagging, room] of rooms) {
        lagging.recording += sign;
        lagging.room += sign * room;
      }
    };
    count(1);
    try {
      // Wait for earlier records too. A store may acknowledge its saves out of order, and a checkpoint must
      // not skip an earlier record.
      const saved = this.#first.save([...own.entries, record], own.removed);
      await Promise.all([saved, ...this.#recording]);
    } finally {
      count(-1);
    }
    for (const [id, key, bytes] of changes) this.#laggingOf(id).note(key, bytes, number);
    this.#recorded.push(record.key);
    if (rooms.keys().some(({ room }) => room > LAG_BYTES_MAX)) void this.#checkpointNow();
    else this.#checkpointSoon();
  }

  #laggingOf(id: StorageId): LaggingStore {
    const store = this.stores.get(id);
    return must(store && this.#followers.get(store), `${id} follows the journal`).lagging;
  }

  async #workOffQueue(): Promise<void> {
    for (let [next] = this.#queue; next !== undefined; [next] = this.#queue) {
      let begun = this.#begin(next.parts);
      while (begun === undefined) {
        const refusal = await this.catchUp();
        begun = refusal ? Promise.reject(new StoreRefusal(refusal)) : this.#begin(next.parts);
      }
      this.#queue.shift();
      next.resolve(begun);
    }
  }

  /**
   * Resolves when the stores have applied everything saved before this call, or with the reason why they
   * cannot.
   */
  async catchUp(): Promise<Failure | undefined> {
    await Promise.all([...this.#recording, this.#checkpoint]);
    return this.#checkpointNow();
  }

  #checkpointSoon(): void {
    if (this.#isClosed || this.#recorded.length === 0) return;
    this.#cancelTimer ??= this.#options.timers.after(CHECKPOINT_MS, () => {
      this.#cancelTimer = undefined;
      void this.#checkpointNow();
    });
  }

  /** Starts a checkpoint, or joins the checkpoint in progress. */
  #checkpointNow(): Promise<Failure | undefined> {
    if (this.#isClosed) return new Promise(() => undefined);
    this.#checkpoint ??= this.#applyRecorded().finally(() => {
      this.#checkpoint = undefined;
      this.#checkpointSoon();
    });
    return this.#checkpoint;
  }

  async #applyRecorded(): Promise<Failure | undefined> {
    const covered = this.#recorded;
    this.#recorded = [];
    const failures = await Promise.all(
      Array.from(this.#followers.values(), ({ id, lagging }) => this.#tried(id, lagging.catchUp())),
    );
    const refusal = failures.find(Boolean);
    const isKept =
      refusal !== undefined ||
      (covered.length > 0 && (await this.#tried(this.#firstId, this.#first.remove(covered))));
    if (isKept) this.#recorded = [...covered, ...this.#recorded];
    return refusal;
  }

  #tried(id: StorageId, saved: Promise<void>): Promise<Failure | undefined> {
    return saved.then(
      () => undefined,
      (cause: unknown) => {
        if (cause instanceof StoreRefusal) return cause.failure;
        this.#options.onStoreFailure(id, cause);
        return { type: 'unavailable', detail: `The store of ${id} has failed.` };
      },
    );
  }
}
