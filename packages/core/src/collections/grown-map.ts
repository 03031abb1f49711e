/**
 * A large Map that shares its entries with the one it grew from: what a session knows after each of
 * thousands of steps takes the memory of what it knows in the end, and each step the time of what it
 * adds.
 *
 * Maps that grew one from the other are views of one store, numbered in the order they were made; an
 * entry is seen by the view that added it and by later ones. Only the newest view can grow in the store.
 * What grows from an older one begins a store of its own on top of it: so requests that overlap, each
 * from the same session, cost what each of them adds.
 */
import { assert } from '../base/assert.ts';

interface Cell<V> {
  /** The number of the view that set it. */
  readonly since: number;
  value: V;
  /** What earlier views see. */
  readonly older: Cell<V> | undefined;
}

interface SharedStore<K, V> {
  readonly cells: Map<K, Cell<V>>;
  /** What was set, in its order. */
  readonly changes: K[];
  newest: number;
  /** Has the entries that are not among the cells. */
  readonly below: GrownMap<K, V> | undefined;
  /** How many stores are below. */
  readonly depth: number;
}

/** More changes than this for each entry, and the next one starts anew, without those of the past. */
const CHANGES_PER_ENTRY_MAX = 2;
/** Each store below takes a look-up more. */
const DEPTH_MAX = 4;

/** It only grows: nothing is taken out of it. */
export class GrownMap<K, V> extends Map<K, V> {
  readonly #store: SharedStore<K, V>;
  readonly #number: number;
  #size: number;
  /** How many changes of the store it sees. */
  #end: number;

  /** With the entries of `from`, which must not change any more. */
  constructor(from: ReadonlyMap<K, V>) {
    super();
    this.#size = from.size;
    this.#store = from instanceof GrownMap ? from.#storeToGrow() : storeOf(from);
    this.#number = this.#store.newest;
    this.#end = this.#store.changes.length;
  }

  override get size(): number {
    return this.#size;
  }

  override get(key: K): V | undefined {
    const cell = this.#seen(this.#store.cells.get(key));
    return cell === undefined ? this.#store.below?.get(key) : cell.value;
  }

  override has(key: K): boolean {
    if (this.#seen(this.#store.cells.get(key)) !== undefined) return true;
    return this.#store.below?.has(key) ?? false;
  }

  /** Only before another one has grown from this one. */
  override set(key: K, value: V): this {
    const { cells, newest, below, changes } = this.#store;
    assert(newest === this.#number, 'A map that another one has grown from does not change');
    const cell = cells.get(key);
    if (cell?.since === newest) {
      cell.value = value;
      return this;
    }
    if (cell === undefined && below?.has(key) !== true) this.#size += 1;
    cells.set(key, { since: newest, value, older: cell });
    changes.push(key);
    this.#end = changes.length;
    return this;
  }

  override delete(): never {
    throw new Error('A map that shares its entries only grows');
  }

  override clear(): never {
    throw new Error('A map that shares its entries only grows');
  }

  override *entries(): Generator<[K, V], undefined> {
    const { cells, below } = this.#store;
    if (below !== undefined) {
      for (const [key, value] of below) {
        const cell = this.#seen(cells.get(key));
        yield [key, cell === undefined ? value : cell.value];
      }
    }
    for (const [key, newest] of cells) {
      const cell = this.#seen(newest);
      if (cell !== undefined && below?.has(key) !== true) yield [key, cell.value];
    }
    return undefined;
  }

  override *keys(): Generator<K, undefined> {
    for (const [key] of this.entries()) yield key;
    return undefined;
  }

  override *values(): Generator<V, undefined> {
    for (const [, value] of this.entries()) yield value;
    return undefined;
  }

  override [Symbol.iterator](): Generator<[K, V], undefined> {
    return this.entries();
  }

  override forEach(callback: (value: V, key: K, map: Map<K, V>) => void): void {
    for (const [key, value] of this) callback(value, key, this);
  }

  /**
   * The entries that were set since the two maps were one; all of them where they never were. Some may
   * come twice.
   */
  *entriesBeyond(other: ReadonlyMap<K, V>): Generator<[K, V], undefined> {
    if (!(other instanceof GrownMap)) return yield* this.entries();
    const { changes, below } = this.#store;
    const common = other.#viewIn(this.#store);
    if (common === undefined) {
      if (below === undefined) return yield* this.entries();
      yield* below.entriesBeyond(other);
    }
    for (let index = common === undefined ? 0 : common.#end; index < this.#end; index += 1) {
      const key = changes[index];
      const cell = key === undefined ? undefined : this.#seen(this.#store.cells.get(key));
      if (key !== undefined && cell !== undefined) yield [key, cell.value];
    }
    return undefined;
  }

  /** Those set last, in that order: `count` of them, or fewer where too few were set in this store. */
  lastSet(count: number): Map<K, V> {
    const { changes, cells } = this.#store;
    // The usual case: no key was set twice among the last `count` changes.
    const changed = new Map<K, V>();
    for (const key of changes.slice(Math.max(0, this.#end - count), this.#end)) {
      const cell = this.#seen(cells.get(key));
      if (cell !== undefined) changed.set(key, cell.value);
    }
    if (changed.size === count) return changed;
    const last: [K, V][] = [];
    const found = new Set<K>();
    for (let index = this.#end - 1; index >= 0 && last.length < count; index -= 1) {
      const key = changes[index];
      const cell = key === undefined ? undefined : this.#seen(cells.get(key));
      if (key === undefined || cell === undefined || found.has(key)) continue;
      found.add(key);
      last.push([key, cell.value]);
    }
    return new Map(last.toReversed());
  }

  /** The view of a store that this one is, or has grown from. */
  #viewIn(store: SharedStore<K, V>): GrownMap<K, V> | undefined {
    const { below } = this.#store;
    if (this.#store === store) return this;
    return below === undefined ? undefined : below.#viewIn(store);
  }

  #storeToGrow(): SharedStore<K, V> {
    const store = this.#store;
    const changesMax = CHANGES_PER_ENTRY_MAX * this.#size;
    if (store.newest === this.#number && store.changes.length <= changesMax) {
      store.newest += 1;
      return store;
    }
    const isOverlaid = store.newest !== this.#number && store.depth < DEPTH_MAX;
    if (!isOverlaid) return storeOf(this);
    return { cells: new Map(), changes: [], newest: 0, below: this, depth: store.depth + 1 };
  }

  #seen(newest: Cell<V> | undefined): Cell<V> | undefined {
    let cell = newest;
    while (cell !== undefined && cell.since > this.#number) cell = cell.older;
    return cell;
  }
}

function storeOf<K, V>(entries: ReadonlyMap<K, V>): SharedStore<K, V> {
  const cells = new Map<K, Cell<V>>();
  for (const [key, value] of entries) cells.set(key, { since: 0, value, older: undefined });
  return { cells, changes: [], newest: 0, below: undefined, depth: 0 };
}

// Encoders know a Map by its constructor.
Object.defineProperty(GrownMap.prototype, 'constructor', { value: Map });

/** Copying less takes no more time than sharing. */
const SHARED_SIZE_MIN = 64;

/** A map to add entries to: a cheap copy, or with `inPlace` the map itself, which must not be shared. */
export const writableMap = <K, V>(map: ReadonlyMap<K, V>, inPlace: boolean): Map<K, V> => {
  if (inPlace && map instanceof Map) return map;
  return map.size < SHARED_SIZE_MIN ? copyOfMap(map) : new GrownMap(map);
};

/**
 * What has to be looked at of `added` when it is joined into `map`: where one has grown from the other, or
 * both from a third, only what is not common.
 */
export const entriesToJoin = <K, V>(
  map: ReadonlyMap<K, V>,
  added: ReadonlyMap<K, V>,
): Iterable<readonly [K, V]> => {
  if (added === map) return [];
  return added instanceof GrownMap ? added.entriesBeyond(map) : added;
};

/** At most `count`, those that came last. The others take no time where a session has grown them. */
export function lastEntries<K, V>(map: ReadonlyMap<K, V>, count: number): ReadonlyMap<K, V> {
  if (map.size <= count) return map;
  const last = map instanceof GrownMap ? map.lastSet(count) : undefined;
  return last?.size === count ? last : new Map(map.entries().drop(map.size - count));
}

/** The union of two maps whose common entries are joined; `a` itself when `b` adds nothing. */
export function joinEntries<K, V>(
  a: ReadonlyMap<K, V>,
  b: ReadonlyMap<K, V>,
  join: (a: V, b: V) => V,
): ReadonlyMap<K, V> {
  let joined: Map<K, V> | undefined;
  for (const [key, value] of entriesToJoin(a, b)) {
    const before = a.get(key);
    const after = before === undefined ? value : join(before, value);
    if (before !== undefined && after === before) continue;
    joined ??= writableMap(a, false);
    joined.set(key, after);
  }
  return joined ?? a;
}

/** In half the time that `new Map(map)` takes, which goes through iterator results. */
export function copyOfMap<K, V>(map: ReadonlyMap<K, V>): Map<K, V> {
  const copy = new Map<K, V>();
  for (const [key, value] of map) copy.set(key, value);
  return copy;
}
