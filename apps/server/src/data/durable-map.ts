/**
 * A small table in memory whose changes are written to a store. A change is visible at once, and durable when
 * its promise resolves. Changes made during a write share the next one.
 *
 * A failed write is logged and repeated with the next change: a full disk must neither lock out the operator
 * nor stop a class.
 */
import { storedCodec } from '@stormglass/node';
import type { Codec, Store } from '@stormglass/runtime';
import type * as z from 'zod';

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

  set(key: string, record: T): Promise<void> {
    this.#records.set(key, record);
    return this.#planWrite(key);
  }

  delete(key: string): Promise<void> {
    return this.#records.delete(key) ? this.#planWrite(key) : this.#lastWrite;
  }

  whenWritten(): Promise<void> {
    return this.#lastWrite;
  }

  #planWrite(key: string): Promise<void> {
    this.#dirty.add(key);
    if (!this.#isWritePlanned) this.#lastWrite = this.#lastWrite.then(() => this.#write());
    this.#isWritePlanned = true;
    return this.#lastWrite;
  }

  async #write(): Promise<void> {
    const { store, warn } = this.#deps;
    const keys = [...this.#dirty];
    this.#dirty.clear();
    this.#isWritePlanned = false;
    const removed = keys.filter((key) => !this.#records.has(key)).map((key) => this.#prefix + key);
    try {
      const entries = keys.flatMap((key) => {
        const record = this.#records.get(key);
        return record === undefined
          ? []
          : { key: this.#prefix + key, bytes: this.#codec.encode(record) };
      });
      await store.save(entries, removed);
      this.#isFailing = false;
    } catch (error) {
      if (!this.#isFailing)
        warn(error, `changes in ${this.#prefix} cannot be stored: a restart would lose them`);
      this.#isFailing = true;
      for (const key of keys) this.#dirty.add(key);
      // Removals need no room, and a revoked cookie must not return with a restart.
      if (removed.length > 0) await store.remove(removed).catch(() => undefined);
    }
  }
}
