/**
 * Immutable string sets that share elements with the sets they were derived from (`layers.ts`). A set passed
 * to this module must not change afterwards.
 */
import {
  bottomLayerOf,
  compacted,
  type Layer,
  LAYERED_SIZE_MIN,
  layerFold,
  tablesOf,
  unsharedTables,
} from './layers.ts';

type Texts = ReadonlySet<string>;

const union = (a: Texts, b: Texts): Texts => a.union(b);

/**
 * Extends `Set`, whose own table stays empty, so that schemas and MessagePack accept it as it is. Its tables
 * are disjoint.
 */
class LayeredSet extends Set<string> {
  #top: Layer<Texts>;

  /** @param added must be disjoint from `base` */
  constructor(base: Texts, added: Texts) {
    super();
    // Compact the base itself, so that all sets derived from it share the work.
    if (base instanceof LayeredSet) base.#top = compacted(base.#top, union);
    const below = LayeredSet.topOf(base);
    this.#top = { table: added, below, size: base.size + added.size, folded: [] };
  }

  static topOf(set: Texts): Layer<Texts> {
    return set instanceof LayeredSet ? set.#top : bottomLayerOf(set);
  }

  override get size(): number {
    return this.#top.size;
  }

  override has(element: string): boolean {
    for (let layer: Layer<Texts> | undefined = this.#top; layer !== undefined; layer = layer.below)
      if (layer.table.has(element)) return true;
    return false;
  }

  override *values(): Generator<string, undefined> {
    for (const table of tablesOf(this.#top)) yield* table;
    return undefined;
  }

  override keys(): Generator<string, undefined> {
    return this.values();
  }

  override [Symbol.iterator](): Generator<string, undefined> {
    return this.values();
  }

  override *entries(): Generator<[string, string], undefined> {
    for (const element of this) yield [element, element];
    return undefined;
  }

  override forEach(callback: (value: string, key: string, set: Set<string>) => void): void {
    for (const element of this) callback(element, element, this);
  }
}

// Make the other methods of `Set` throw, because they would operate on the empty built-in table.
for (const name of Object.getOwnPropertyNames(Set.prototype)) {
  if (Object.hasOwn(LayeredSet.prototype, name)) continue;
  Object.defineProperty(LayeredSet.prototype, name, {
    value: (): never => {
      throw new Error(`A layered set has no ${name}; copy it into a Set first`);
    },
  });
}

/** The elements of `set` that `base` lacks. Quick if `set` is small, or has grown from `base`. */
export function elementsBeyond(base: Texts, set: Texts): Texts {
  const beyond = new Set<string>();
  const tables =
    set.size < LAYERED_SIZE_MIN
      ? [set]
      : unsharedTables(LayeredSet.topOf(set), LayeredSet.topOf(base));
  for (const table of tables) {
    for (const element of table) if (!base.has(element)) beyond.add(element);
  }
  return beyond;
}

/** The elements of `base`, then the new ones of `more`; `base` itself if there are none. */
export function grownSet(base: Texts, more: Texts): Texts {
  const added = elementsBeyond(base, more);
  if (added.size === 0) return base;
  return base.size < LAYERED_SIZE_MIN ? base.union(added) : new LayeredSet(base, added);
}

/** The sum of `measure` over a set. For a {@link grownSet}, it visits only the added elements. */
export function setSum(measure: (element: string) => number): (set: Texts) => number {
  const add = (start: number, table: Texts): number => {
    let sum = start;
    for (const element of table) sum += measure(element);
    return sum;
  };
  const fold = layerFold<Texts>((sum, { table }) => add(sum, table));
  return (set) => (set.size < LAYERED_SIZE_MIN ? add(0, set) : fold(LayeredSet.topOf(set)));
}
