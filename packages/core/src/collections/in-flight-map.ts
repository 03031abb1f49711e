/**
 * A map for work in flight: few entries, each soon deleted.
 *
 * Deletes make V8 rehash a `Map` repeatedly. Once its table is in the old generation, so is every later
 * table, and discarded tables keep their entries alive until a full collection. Copying the map
 * periodically keeps its table young.
 */
const SETS_PER_COPY_MIN = 128;

export class InFlightMap<K, V> {
  #entries = new Map<K, V>();
  #sets = 0;

  get size(): number {
    return this.#entries.size;
  }

  has(key: K): boolean {
    return this.#entries.has(key);
  }

  get(key: K): V | undefined {
    return this.#entries.get(key);
  }

  set(key: K, value: V): void {
    this.#sets += 1;
    if (this.#sets > SETS_PER_COPY_MIN + 8 * this.#entries.size) {
      this.#entries = new Map(this.#entries);
      this.#sets = 0;
    }
    this.#entries.set(key, value);
  }

  delete(key: K): boolean {
    return this.#entries.delete(key);
  }

  clear(): void {
    this.#entries.clear();
  }

  /** Oldest first. Skips entries deleted during the iteration, and may miss those added during it. */
  *keys(): Generator<K, undefined> {
    for (const key of this.#entries.keys()) if (this.has(key)) yield key;
  }

  *values(): Generator<V, undefined> {
    for (const key of this.#entries.keys()) {
      const value = this.get(key);
      if (value !== undefined) yield value;
    }
  }
}
