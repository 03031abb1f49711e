/**
 * Maps with structural sharing, so that each of a session's thousands of steps costs only the time and
 * memory of the entries it adds.
 *
 * Maps derived from one another are numbered views of one store. An entry is visible to the view that set
 * it and to later views. Only the newest view can extend the store. A map derived from an older view, as
 * when requests of one session overlap, starts a new store layered on top of that view. So does a map
 * derived from a plain `Map`, such as one that came over a link.
 */
import { assert } from '../base/assert.ts';

interface Cell<V> {
  /** The number of the view that set this value. */
  readonly since: number;
  value: V;
  /** The cell that earlier views see. */
  readonly older: Cell<V> | undefined;
}

interface SharedStore<K, V> {
  readonly cells: Map<K, Cell<V>>;
  /** The keys that were set, in order. */
  readonly changes: K[];
  newest: number;
  /** The underlying view or plain map, which supplies the entries that `cells` lacks. */
  readonly below: ReadonlyMap<K, V> | undefined;
  /** How many stores are below. */
  readonly depth: number;
}

/** Beyond this many changes per entry, the next view starts a new store without the outdated values. */
const CHANGES_PER_ENTRY_MAX = 2;
/** The most layers that a map may have. Each costs one more lookup. */
const DEPTH_MAX = 4;

/**
 * A grow-only map. It extends `Map`, whose own table stays empty, so that schemas and MessagePack accept
 * it as it is. A wrapper would have to be copied into a `Map` for every message.
 */
export class GrownMap<K, V> extends Map<K, V> {
  readonly #store: SharedStore<K, V>;
  readonly #number: number;
  #size: number;
  /** The number of the store's changes that this view sees. */
  #end: number;

  /** Starts with the entries of `from`, which must not change afterwards. */
  constructor(from: ReadonlyMap<K, V>) {
    super();
    this.#size = from.size;
    this.#store = from instanceof GrownMap ? from.#storeToGrow() : storeAbove(from, 0);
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

  /** Throws once a newer view shares this map's store. */
  override set(key: K, value: V): this {
    const { cells, newest, below, changes } = this.#store;
    assert(newest === this.#number, 'A map cannot change after another map has grown from it');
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
    throw new Error('A map that shares its entries can only grow');
  }

  override clear(): never {
    throw new Error('A map that shares its entries can only grow');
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
   * The entries set since this map and `other` diverged; all entries if they have no common ancestor. An
   * entry may be yielded twice.
   */
  *entriesBeyond(other: ReadonlyMap<K, V>): Generator<[K, V], undefined> {
    const isGrown = other instanceof GrownMap;
    if (!isGrown && !this.hasGrownFrom(other)) return yield* this.entries();
    const { changes, below } = this.#store;
    const common = isGrown ? other.#viewIn(this.#store) : undefined;
    if (common === undefined) {
      if (below instanceof GrownMap) yield* below.entriesBeyond(other);
      else if (below === undefined || (isGrown && !other.hasGrownFrom(below)))
        return yield* this.entries();
    }
    for (let index = common === undefined ? 0 : common.#end; index < this.#end; index += 1) {
      const key = changes[index];
      const cell = key === undefined ? undefined : this.#seen(this.#store.cells.get(key));
      if (key !== undefined && cell !== undefined) yield [key, cell.value];
    }
    return undefined;
  }

  /** Whether the plain map `origin` is this map's lowest layer. */
  hasGrownFrom(origin: ReadonlyMap<K, V>): boolean {
    const { below } = this.#store;
    return below instanceof GrownMap ? below.hasGrownFrom(origin) : below === origin;
  }

  /** The `count` entries set last, oldest first; fewer if the top store has too few changes. */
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

  /** This map or its nearest underlying view that belongs to `store`. */
  #viewIn(store: SharedStore<K, V>): GrownMap<K, V> | undefined {
    const { below } = this.#store;
    if (this.#store === store) return this;
    return below instanceof GrownMap ? below.#viewIn(store) : undefined;
  }

  #storeToGrow(): SharedStore<K, V> {
    const store = this.#store;
    const changesMax = CHANGES_PER_ENTRY_MAX * this.#size;
    if (store.newest === this.#number && store.changes.length <= changesMax) {
      store.newest += 1;
      return store;
    }
    const isOverlaid = store.newest !== this.#number && store.depth < DEPTH_MAX;
    return isOverlaid ? storeAbove(this, store.depth + 1) : storeOf(this);
  }

  #seen(newest: Cell<V> | undefined): Cell<V> | undefined {
    let cell = newest;
    while (cell !== undefined && cell.since > this.#number) cell = cell.older;
    return cell;
  }
}

function storeAbove<K, V>(below: ReadonlyMap<K, V>, depth: number): SharedStore<K, V> {
  return { cells: new Map(), changes: [], newest: 0, below, depth };
}

function storeOf<K, V>(entries: ReadonlyMap<K, V>): SharedStore<K, V> {
  const cells = new Map<K, Cell<V>>();
  for (const [key, value] of entries) cells.set(key, { since: 0, value, older: undefined });
  return { cells, changes: [], newest: 0, below: undefined, depth: 0 };
}

// Encoders recognise a Map by its constructor.
Object.defineProperty(GrownMap.prototype, 'constructor', { value: Map });

/** Smaller maps are as fast to copy as to share. */
export const SHARED_SIZE_MIN = 64;

/**
 * Returns a map to which entries can be added. By default this is a cheap copy, and `map` must not change
 * afterwards. With `inPlace` it is `map` itself, which must not be shared. Joins assume that the copy covers
 * `map`, so never replace a value with an older one.
 */
export const writableMap = <K, V>(map: ReadonlyMap<K, V>, inPlace: boolean): Map<K, V> => {
  if (inPlace && map instanceof Map) return map;
  return map.size < SHARED_SIZE_MIN ? copyOfMap(map) : new GrownMap(map);
};

/** The entries of `added` that a join into `map` must visit. Entries that both share are skipped. */
export const entriesToJoin = <K, V>(
  map: ReadonlyMap<K, V>,
  added: ReadonlyMap<K, V>,
): Iterable<readonly [K, V]> => {
  if (added === map) return [];
  if (added instanceof GrownMap) return added.entriesBeyond(map);
  return map instanceof GrownMap && map.hasGrownFrom(added) ? [] : added;
};

/** A superset of the keys whose entries differ between two maps. A key may be yielded more than once. */
export function* unsharedKeys<K, V>(a: ReadonlyMap<K, V>, b: ReadonlyMap<K, V>): Generator<K> {
  for (const [key] of entriesToJoin(a, b)) yield key;
  for (const [key] of entriesToJoin(b, a)) yield key;
}

/** The last `count` entries at most. For a `GrownMap` this usually avoids visiting the others. */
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

/** Twice as fast as `new Map(map)`, which allocates an iterator result for each entry. */
export function copyOfMap<K, V>(map: ReadonlyMap<K, V>): Map<K, V> {
  const copy = new Map<K, V>();
  for (const [key, value] of map) copy.set(key, value);
  return copy;
}
