/**
 * A small table in memory whose changes are written to a store. A change is visible at once, and its promise
 * resolves after the first attempt to write it. Changes made during a write share the next one.
 *
 * A failed write is logged, and repeated on a timer and at shutdown: a full disk must neither lock out the
 * operator nor stop a class. Callers that would rather refuse a change reserve room first.
 */
import { type Failure, oneAtATime } from '@stormglass/core';
import { storedCodec } from '@stormglass/node';
import type { Codec, Store } from '@stormglass/runtime';
import type * as z from 'zod';

export const WRITE_RETRY_MS = 1_000;

export interface DurableDependencies {
  readonly store: Store;
  readonly warn: (error: unknown, message: string) => void;
}

export class DurableMap<T> {
  readonly #deps: DurableDependencies;
  readonly #prefix: string;
  readonly #codec: Codec<T>;
  readonly #records = new Map<string, T>();
  readonly #dirty = new Set<string>();
  /** The new key of each moved record by its old key, until the move is written. */
  readonly #moves = new Map<string, string>();
  #retryTimer: NodeJS.Timeout | undefined;
  #isClosed = false;
  readonly #inTurn = oneAtATime();
  #lastWrite = Promise.resolve();
  #isWritePlanned = false;
  #isFailing = false;

  constructor(deps: DurableDependencies, prefix: string, schema: z.ZodType<T>) {
    this.#deps = deps;
    this.#prefix = prefix;
    this.#codec = storedCodec((stored) => schema.parse(stored));
  }

  /** @param rankOf restores the order of insertion, which the store does not keep */
  async load(rankOf: (record: T) => number = () => 0): Promise<void> {
    const { store, warn } = this.#deps;
    const stored = await store.scan({ prefix: this.#prefix, limit: Number.MAX_SAFE_INTEGER });
    const entries: [string, T][] = [];
    for (const { key, bytes } of stored) {
      try {
        entries.push([key.slice(this.#prefix.length), this.#codec.decode(bytes)]);
      } catch (error) {
        warn(error, `a record in ${this.#prefix} is damaged and left out`);
      }
    }
    for (const [key, record] of entries.toSorted(([, a], [, b]) => rankOf(a) - rankOf(b)))
      this.#records.set(key, record);
  }

  get(key: string): T | undefined {
    return this.#records.get(key);
  }

  entries(): readonly (readonly [string, T])[] {
    return [...this.#records];
  }

  values(): readonly T[] {
    return [...this.#records.values()];
  }

  /** Returns the reason if the store has no room for the record. */
  reserve(record: T): Failure | undefined {
    return this.#deps.store.reserve?.(this.#codec.encode(record).length);
  }

  set(key: string, record: T): Promise<void> {
    this.#records.set(key, record);
    return this.#planWrite(key);
  }

  /** Gives a record a new key. The store keeps the old record until it has the new one. */
  move(from: string, to: string, record: T): Promise<void> {
    for (const [old, key] of this.#moves) if (key === from) this.#moves.set(old, to);
    this.#moves.set(from, to);
    void this.delete(from);
    return this.set(to, record);
  }

  delete(key: string): Promise<void> {
    return this.#records.delete(key) ? this.#planWrite(key) : this.#lastWrite;
  }

  whenWritten(): Promise<void> {
    return this.#lastWrite;
  }

  /** Makes a last attempt to write the changes that have failed. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#lastWrite;
    if (this.#dirty.size > 0) await this.#planWrite();
  }

  #planWrite(key?: string): Promise<void> {
    if (key !== undefined) this.#dirty.add(key);
    if (!this.#isWritePlanned) this.#lastWrite = this.#inTurn(() => this.#write());
    this.#isWritePlanned = true;
    return this.#lastWrite;
  }

  async #write(): Promise<void> {
    const { store, warn } = this.#deps;
    const keys = [...this.#dirty];
    clearTimeout(this.#retryTimer);
    this.#dirty.clear();
    this.#isWritePlanned = false;
    const removed = keys.filter((key) => !this.#records.has(key));
    const prefixed = (key: string): string => this.#prefix + key;
    try {
      const entries = keys.flatMap((key) => {
        const record = this.#records.get(key);
        return record === undefined
          ? []
          : { key: prefixed(key), bytes: this.#codec.encode(record) };
      });
      await store.save(entries, removed.map(prefixed));
      for (const key of removed) this.#moves.delete(key);
      this.#isFailing = false;
    } catch (error) {
      if (!this.#isFailing)
        warn(error, `changes in ${this.#prefix} cannot be stored: a restart would lose them`);
      this.#isFailing = true;
      for (const key of keys) this.#dirty.add(key);
      // Removals need no room, and a revoked cookie must not return with a restart.
      const revoked = removed.filter((key) => !this.#records.has(this.#moves.get(key) ?? key));
      if (revoked.length > 0) await store.remove(revoked.map(prefixed)).catch(() => undefined);
      if (!this.#isClosed)
        this.#retryTimer = setTimeout(() => void this.#planWrite(), WRITE_RETRY_MS).unref();
    }
  }
}
