/**
 * A storage node's recorded answers, by idempotency key. The records are on disk, and only their index is
 * in memory. They are limited by age, number and size; the oldest are evicted first.
 *
 * A record never expires for the invocation that wrote it, which may be resumed after any downtime.
 */
import { type Failure, type InvocationId, type SpaceId, totalLength } from '@stormglass/core';
import { ANSWER_GRACE_MS, ANSWER_LIFE_MS } from '../../limits.ts';
import type { Clock } from '../../ports/clock.ts';
import type { Codec } from '../../ports/codec.ts';
import { ignoreRefusal, type Store, type StoreEntry, StoreRefusal } from '../../ports/store.ts';
import type { Timers } from '../../ports/timers.ts';
import type { IdempotentResult } from '../../protocol/values/request-identity.ts';
import type { IdempotencyRecord } from '../records/idempotency-record.ts';
import { AnswerIndex, type IndexEntry } from './answer-index.ts';

/** An encoded record that is not durable yet. */
export interface PendingRecord {
  readonly key: string;
  readonly entry: StoreEntry;
  readonly keptAtMs: number;
}

export interface IdempotencyStoreOptions {
  readonly store: Store;
  readonly codec: Codec<IdempotencyRecord>;
  /** Begins the store key of every record. */
  readonly prefix: string;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly failed: (cause: unknown) => void;
}

/** Limits for one page of the scan that rebuilds the index. */
const STEP = { limit: 200, bytesMax: 1024 * 1024 };
const INDEXED_PER_TURN_MAX = 2_000;
/** The pause between two steps of a rebuilding that nobody waits for. It leaves the cores to requests. */
const PAUSE_MS = 40;

const isExpired = ({ keptAtMs }: Pick<IndexEntry, 'keptAtMs'>, atMs: number): boolean =>
  atMs - keptAtMs > ANSWER_LIFE_MS;

export class IdempotencyStore {
  readonly #options: IdempotencyStoreOptions;
  readonly #index = new AnswerIndex();
  /** Defined while the index is being rebuilt. */
  #savedSinceStart: Map<string, IndexEntry> | undefined;
  readonly #afterIndexed: (() => void)[] = [];
  /** The time of a save that begins the current period of grace, and of the one that began the last. */
  #graceSinceMs = -Infinity;
  #evictAsOfMs = -Infinity;
  #isClosed = false;

  constructor(options: IdempotencyStoreOptions) {
    this.#options = options;
  }

  /**
   * Rebuilds the index from the disk. That takes seconds for a day's records, so nothing waits for it but
   * {@link clear}: meanwhile {@link find} asks the disk, and no record is evicted.
   */
  rebuildIndex(): void {
    this.#savedSinceStart = new Map();
    this.#rebuild(this.#savedSinceStart).catch((cause: unknown) => {
      if (!this.#isClosed) this.#options.failed(cause);
    });
  }

  close(): void {
    this.#isClosed = true;
  }

  /**
   * `then` may run before this returns.
   * @param asker the invocation that would run if there were no record
   */
  find(
    key: string,
    asker: InvocationId | undefined,
    then: (found: IdempotentResult | undefined, damage?: Failure) => void,
  ): void {
    const indexed = this.#index.get(key);
    if (this.#savedSinceStart === undefined && indexed === undefined) {
      then(undefined);
      return;
    }
    const { store, codec, clock, failed } = this.#options;
    const counts = (record: IdempotencyRecord): boolean =>
      record.answer.invocation === asker || !isExpired(record, clock.wallMs());
    store.load(`${this.#options.prefix}${key}`).then(
      (bytes) => {
        const record = bytes && codec.decode(bytes);
        if (record === undefined || !counts(record)) then(undefined);
        else then({ identity: record.identity, answer: record.answer });
      },
      (cause: unknown) => {
        if (!(cause instanceof StoreRefusal)) failed(cause);
        // A damaged record blocks its key no longer than a whole one.
        else if (indexed !== undefined && isExpired(indexed, clock.wallMs())) then(undefined);
        else then(undefined, cause.failure);
      },
    );
  }

  /** Encodes the record. The caller saves it atomically with the invocation's writes. */
  entryOf({ identity, answer }: IdempotentResult): PendingRecord {
    const { codec, clock } = this.#options;
    const keptAtMs = clock.wallMs();
    const bytes = codec.encode({ identity, answer, keptAtMs });
    return {
      key: identity.key,
      entry: { key: `${this.#options.prefix}${identity.key}`, bytes },
      keptAtMs,
    };
  }

  /** Indexes a saved record, and evicts records that are expired or over the limits. */
  onDurable({ key, entry, keptAtMs }: PendingRecord): void {
    const indexed = { keptAtMs, bytes: entry.bytes.length };
    if (this.#savedSinceStart !== undefined) {
      this.#savedSinceStart.set(key, indexed);
      return;
    }
    this.#index.add(key, indexed);
    // A clock that was set back begins a new period too.
    if (Math.abs(keptAtMs - this.#graceSinceMs) >= ANSWER_GRACE_MS) {
      this.#evictAsOfMs = Math.min(this.#graceSinceMs, keptAtMs);
      this.#graceSinceMs = keptAtMs;
    }
    const evicted = this.#index.evict(key, (one) => isExpired(one, this.#evictAsOfMs));
    if (evicted.length > 0) this.#removeRecords(evicted).catch(this.#options.failed);
  }

  /**
   * Removes a record that nobody will ask for again. A record that is not indexed yet, or whose removal the
   * disk refuses, stays and expires like any other.
   */
  discard(key: string): void {
    if (this.#isClosed || this.#index.get(key) === undefined) return;
    this.#removeRecords([key])
      .then(() => this.#index.remove(key), ignoreRefusal)
      .catch(this.#options.failed);
  }

  /** Removes the records of a space other than `main`. */
  clear(space: SpaceId, then: (refusal?: Failure) => void): void {
    if (this.#savedSinceStart !== undefined) {
      this.#afterIndexed.push(() => this.clear(space, then));
      return;
    }
    const keys = this.#index.keysOf(space);
    this.#removeRecords(keys).then(
      () => {
        for (const key of keys) this.#index.remove(key);
        then();
      },
      (cause: unknown) =>
        cause instanceof StoreRefusal ? then(cause.failure) : this.#options.failed(cause),
    );
  }

  async #rebuild(savedSince: ReadonlyMap<string, IndexEntry>): Promise<void> {
    const oldestFirst = (await this.#scan()).toSorted(([, a], [, b]) => a.keptAtMs - b.keptAtMs);
    for (const [position, [key, entry]] of oldestFirst.entries()) {
      this.#index.add(key, entry);
      if ((position + 1) % INDEXED_PER_TURN_MAX === 0) await this.#pause();
    }
    for (const [key, entry] of savedSince) this.#index.add(key, entry);
    this.#savedSinceStart = undefined;
    for (const waiting of this.#afterIndexed.splice(0)) waiting();
  }

  async #scan(): Promise<readonly (readonly [string, IndexEntry])[]> {
    const { store, codec, clock, prefix } = this.#options;
    const found: [string, IndexEntry][] = [];
    const note = (storeKey: string, keptAtMs: number, bytes: number): void =>
      void found.push([storeKey.slice(prefix.length), { keptAtMs, bytes }]);
    // Damaged records stay indexed: their requests have taken effect and must not run again.
    const onDamaged = (key: string): void => note(key, clock.wallMs(), 0);
    let after: string | undefined;
    do {
      const page = await store.scan({ prefix, after, ...STEP, onDamaged });
      for (const { key, bytes } of page) note(key, codec.decode(bytes).keptAtMs, bytes.length);
      const pageBytes = totalLength(page.map(({ bytes }) => bytes));
      if (page.length === STEP.limit || pageBytes >= STEP.bytesMax) await this.#pause();
      after = page.at(-1)?.key;
    } while (after !== undefined && !this.#isClosed);
    return found;
  }

  #pause(): Promise<void> {
    const pauseMs = this.#afterIndexed.length === 0 ? PAUSE_MS : 0;
    return new Promise((resolve) => this.#options.timers.after(pauseMs, resolve));
  }

  #removeRecords(keys: readonly string[]): Promise<void> {
    const { store, prefix } = this.#options;
    return store.remove(keys.map((key) => prefix + key));
  }
}
