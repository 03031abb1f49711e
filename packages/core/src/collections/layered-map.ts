/**
 * Immutable maps that share entries with the maps they were derived from (`layers.ts`). A map passed to this
 * module must not change afterwards, and must not contain `undefined` values.
 */
import { copyOfMap } from './grown-map.ts';
import {
  bottomLayerOf,
  compacted,
  type Layer,
  LAYERED_SIZE_MIN,
  layerFold,
  tablesOf,
  unsharedTables,
} from './layers.ts';

type Entries<V> = ReadonlyMap<string, V>;

function overlaid<V>(lower: Entries<V>, upper: Entries<V>): Entries<V> {
  const both = copyOfMap(lower);
  for (const [key, value] of upper) both.set(key, value);
  return both;
}

/** Looks up a key from the top layer downwards. The search stops before it reaches the table `above`. */
function valueIn<V>(
  top: Layer<Entries<V>> | undefined,
  key: string,
  above?: Entries<V>,
): V | undefined {
  for (let layer = top; layer !== undefined && layer.table !== above; layer = layer.below) {
    const value = layer.table.get(key);
    if (value !== undefined) return value;
  }
  return undefined;
}

/** Extends `Map`, whose own table stays empty, so that schemas and MessagePack accept it as it is. */
class LayeredMap<V> extends Map<string, V> {
  /** Replaced only by a stack with the same entries. */
  #top: Layer<Entries<V>>;

  constructor(base: Entries<V>, changed: Entries<V>) {
    super();
    // Compact the base itself, so that all maps derived from it share the work.
    if (base instanceof LayeredMap) base.#top = compacted(base.#top, overlaid);
    let { size } = base;
    for (const key of changed.keys()) if (!base.has(key)) size += 1;
    this.#top = { table: changed, below: LayeredMap.topOf(base), size, folded: [] };
  }

  static topOf<V>(map: Entries<V>): Layer<Entries<V>> {
    return map instanceof LayeredMap ? map.#top : bottomLayerOf(map);
  }

  override get size(): number {
    return this.#top.size;
  }

  override get(key: string): V | undefined {
    return valueIn(this.#top, key);
  }

  override has(key: string): boolean {
    return this.get(key) !== undefined;
  }

  override set(): never {
    throw new Error('A layered map cannot be changed');
  }

  override delete(): never {
    return this.set();
  }

  override clear(): never {
    return this.set();
  }

  /** In the order in which the keys were first set. */
  override *entries(): Generator<[string, V], undefined> {
    const top = this.#top;
    const lower: Entries<V>[] = [];
    for (const table of tablesOf(top)) {
      for (const [key, value] of table) {
        if (!lower.some((one) => one.has(key))) yield [key, valueIn(top, key, table) ?? value];
      }
      lower.push(table);
    }
    return undefined;
  }

  override *keys(): Generator<string, undefined> {
    for (const [key] of this.entries()) yield key;
    return undefined;
  }

  override *values(): Generator<V, undefined> {
    for (const [, value] of this.entries()) yield value;
    return undefined;
  }

  override [Symbol.iterator](): Generator<[string, V], undefined> {
    return this.entries();
  }

  override forEach(callback: (value: V, key: string, map: Map<string, V>) => void): void {
    for (const [key, value] of this) callback(value, key, this);
  }
}

// Encoders recognise a Map by its constructor.
Object.defineProperty(LayeredMap.prototype, 'constructor', { value: Map });

/** Visits every entry of `map` that may differ from that in `base`, some perhaps twice. */
function visitUnshared<V>(
  base: Entries<V>,
  map: Entries<V>,
  visit: (value: V, key: string) => void,
): void {
  if (map.size < LAYERED_SIZE_MIN) {
    map.forEach(visit);
    return;
  }
  const top = LayeredMap.topOf(map);
  for (const table of unsharedTables(top, LayeredMap.topOf(base))) {
    for (const [key, value] of table) visit(valueIn(top, key, table) ?? value, key);
  }
}

/**
 * The entries of `map` whose value is not the same object as in `base`. Fast if `map` was derived from
 * `base`.
 */
export function entriesBeyond<V>(base: Entries<V>, map: Entries<V>): Entries<V> {
  const beyond = new Map<string, V>();
  visitUnshared(base, map, (value, key) => {
    if (value !== base.get(key)) beyond.set(key, value);
  });
  return beyond;
}

/** The union of two maps whose common entries are joined; `base` itself if `more` adds nothing. */
export function joinedMap<V>(
  base: Entries<V>,
  more: Entries<V>,
  join: (a: V, b: V) => V,
): Entries<V> {
  const changed = new Map<string, V>();
  visitUnshared(base, more, (value, key) => {
    const before = base.get(key);
    const after = before === undefined ? value : join(before, value);
    if (after !== before) changed.set(key, after);
  });
  if (changed.size === 0) return base;
  return base.size < LAYERED_SIZE_MIN ? overlaid(base, changed) : new LayeredMap(base, changed);
}

/**
 * Creates a fold over a map, starting from 0. For a {@link joinedMap}, it visits only the changed entries.
 * @param step receives each value, and the value that it replaced if that was already folded into the result
 */
export function mapFold<V>(
  step: (result: number, key: string, value: V, replaced: V | undefined) => number,
): (map: Entries<V>) => number {
  const add = (start: number, table: Entries<V>, below?: Layer<Entries<V>>): number => {
    let result = start;
    for (const [key, value] of table) result = step(result, key, value, valueIn(below, key));
    return result;
  };
  const fold = layerFold<Entries<V>>((result, { table, below }) => add(result, table, below));
  return (map) => (map.size < LAYERED_SIZE_MIN ? add(0, map) : fold(LayeredMap.topOf(map)));
}

/** The sum of `measure` over a map. */
export const mapSum = <V>(
  measure: (key: string, value: V) => number,
): ((map: Entries<V>) => number) =>
  mapFold<V>(
    (sum, key, value, replaced) =>
      sum + measure(key, value) - (replaced === undefined ? 0 : measure(key, replaced)),
  );
