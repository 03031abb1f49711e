/**
 * A storage node's recorded answers, by idempotency key. The records are on disk, and only their index is
 * in memory. They are limited by age, number and size; the oldest are evicted first.
 */
import type { Failure, SpaceId } from '@stormglass/core';
import { ANSWER_LIFE_MS } from '../limits.ts';
import type { Clock } from '../ports/clock.ts';
import type { Codec } from '../ports/codec.ts';
import { type Store, type StoreEntry, StoreRefusal } from '../ports/store.ts';
import type { IdempotentResult } from '../protocol/values/request-identity.ts';
import type { IdempotencyRecord } from '../storage/records/idempotency-record.ts';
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
  readonly failed: (cause: unknown) => void;
}

export class IdempotencyStore {
  readonly #options: IdempotencyStoreOptions;
  readonly #index = new AnswerIndex();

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
      this.#index.add(key, indexed);
    }
    // Damaged records stay indexed: their requests have taken effect and must not run again.
    for (const key of damaged) this.#index.add(key, { keptAtMs: clock.wallMs(), bytes: 0 });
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
    this.#index.add(key, { keptAtMs, bytes: entry.bytes.length });
    const evicted = this.#index.evict(key, this.#isExpired);
    if (evicted.length > 0) this.#removeRecords(evicted).catch(this.#options.failed);
  }

  /** Removes the records of a space other than `main`. */
  clear(space: SpaceId, then: (refusal?: Failure) => void): void {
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

  #removeRecords(keys: readonly string[]): Promise<void> {
    const { store, prefix } = this.#options;
    return store.remove(keys.map((key) => prefix + key));
  }

  readonly #isExpired = ({ keptAtMs }: IndexEntry): boolean =>
    this.#options.clock.wallMs() - keptAtMs > ANSWER_LIFE_MS;
}
