/**
 * A storage node's recorded answers, by idempotency key. The records are on disk, and only their index is
 * in memory. They are limited by age, number and size; the oldest are evicted first.
 */
import type { Failure } from '@stormglass/core';
import { ANSWER_BYTES_MAX, ANSWER_LIFE_MS, ANSWERS_MAX } from '../limits.ts';
import type { Clock } from '../ports/clock.ts';
import type { Codec } from '../ports/codec.ts';
import { type Store, type StoreEntry, StoreRefusal } from '../ports/store.ts';
import type { IdempotentResult } from '../protocol/values/request-identity.ts';
import type { IdempotencyRecord } from '../storage/records/idempotency-record.ts';

interface IndexEntry {
  readonly keptAtMs: number;
  readonly bytes: number;
}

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
  readonly failed: (cause: unknown) => void;
}

export class IdempotencyStore {
  readonly #options: IdempotencyStoreOptions;
  /** By idempotency key, oldest first. */
  readonly #index = new Map<string, IndexEntry>();
  #bytes = 0;

  constructor(options: IdempotencyStoreOptions) {
    this.#options = options;
  }

  /** Rebuilds the index from the disk. */
  async load(): Promise<void> {
    const { store, codec, clock } = this.#options;
    const damaged: string[] = [];
    const onDamaged = (key: string): void =>
      void damaged.push(key.slice(this.#options.prefix.length));
    const range = { prefix: this.#options.prefix, limit: Number.MAX_SAFE_INTEGER, onDamaged };
    const entries = (await store.scan(range)).map(({ key, bytes }) => ({
      key: key.slice(this.#options.prefix.length),
      bytes: bytes.length,
      keptAtMs: codec.decode(bytes).keptAtMs,
    }));
    for (const { key, ...indexed } of entries.toSorted((a, b) => a.keptAtMs - b.keptAtMs)) {
      this.#add(key, indexed);
    }
    // Damaged records stay indexed: their requests have taken effect and must not run again.
    for (const key of damaged) this.#add(key, { keptAtMs: clock.wallMs(), bytes: 0 });
  }

  /** `then` may run before this returns. */
  find(key: string, then: (found: IdempotentResult | undefined, damage?: Failure) => void): void {
    const indexed = this.#index.get(key);
    if (indexed === undefined || this.#isExpired(indexed)) {
      then(undefined);
      return;
    }
    const { store, codec, failed } = this.#options;
    store.load(`${this.#options.prefix}${key}`).then(
      (bytes) => {
        if (bytes === undefined) then(undefined);
        else {
          const { identity, answer } = codec.decode(bytes);
          then({ identity, answer });
        }
      },
      (cause: unknown) =>
        cause instanceof StoreRefusal ? then(undefined, cause.failure) : failed(cause),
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
    const before = this.#index.get(key);
    if (before !== undefined) this.#remove(key, before);
    this.#add(key, { keptAtMs, bytes: entry.bytes.length });
    const evicted: string[] = [];
    for (const [oldest, indexed] of this.#index) {
      const isOverLimit = this.#index.size > ANSWERS_MAX || this.#bytes > ANSWER_BYTES_MAX;
      if (oldest === key || (!isOverLimit && !this.#isExpired(indexed))) break;
      this.#remove(oldest, indexed);
      evicted.push(`${this.#options.prefix}${oldest}`);
    }
    if (evicted.length > 0) this.#options.store.remove(evicted).catch(this.#options.failed);
  }

  #isExpired({ keptAtMs }: IndexEntry): boolean {
    return this.#options.clock.wallMs() - keptAtMs > ANSWER_LIFE_MS;
  }

  #add(key: string, indexed: IndexEntry): void {
    this.#index.set(key, indexed);
    this.#bytes += indexed.bytes;
  }

  #remove(key: string, indexed: IndexEntry): void {
    this.#index.delete(key);
    this.#bytes -= indexed.bytes;
  }
}
