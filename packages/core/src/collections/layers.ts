/**
 * The structure behind large sets and maps: a stack of immutable tables, each several times larger than the
 * one above it, as in a log-structured merge tree. A derived version shares the tables of its base, so adding
 * to it takes amortized logarithmic time, however many versions branch from the same base. (`GrownMap` is
 * faster for a session, whose versions rarely branch.)
 */

interface Table {
  readonly size: number;
}

export interface Layer<T extends Table> {
  readonly table: T;
  readonly below: Layer<T> | undefined;
  /** The number of members in this layer and all layers below it. */
  readonly size: number;
  /** Memoized results of folds over those members, indexed by fold number. */
  readonly folded: (number | undefined)[];
}

/** Smaller collections are as fast to copy and to walk as to share. */
export const LAYERED_SIZE_MIN = 64;
/** A table is merged into the table below it, unless the lower table is more than this many times larger. */
const GROWTH = 8;

const foldedOfTables = new WeakMap<Table, Layer<Table>['folded']>();

/** The only layer of a plain collection. */
export function bottomLayerOf<T extends Table>(table: T): Layer<T> {
  const folded = foldedOfTables.get(table) ?? [];
  foldedOfTables.set(table, folded);
  return { table, below: undefined, size: table.size, folded };
}

/**
 * Returns a stack with the same members, in which each table is over {@link GROWTH} times the size of the
 * table above it.
 */
export function compacted<T extends Table>(
  top: Layer<T>,
  merge: (lower: T, upper: T) => T,
): Layer<T> {
  let { table, below } = top;
  while (below !== undefined && below.table.size <= GROWTH * table.size) {
    table = merge(below.table, table);
    below = below.below;
  }
  return table === top.table ? top : { ...top, table, below };
}

/** The tables of a stack, lowest first. */
export function tablesOf<T extends Table>(top: Layer<T>): T[] {
  const tables: T[] = [];
  for (let layer: Layer<T> | undefined = top; layer !== undefined; layer = layer.below)
    tables.push(layer.table);
  return tables.toReversed();
}

/** The tables of `top` that `other` does not share. They contain every member that `top` adds to `other`. */
export function unsharedTables<T extends Table>(top: Layer<T>, other: Layer<T>): T[] {
  const shared = tablesOf(other);
  return tablesOf(top).filter((table) => !shared.includes(table));
}

let folds = 0;

/**
 * Creates a memoized fold over the layers of a stack, starting from 0. Each layer is visited only once.
 * @param step adds a layer's table to the result for the layers below it
 */
export function layerFold<T extends Table>(
  step: (result: number, layer: Layer<T>) => number,
): (top: Layer<T>) => number {
  const number = folds;
  folds += 1;
  const fold = (layer: Layer<T>): number =>
    (layer.folded[number] ??= step(layer.below === undefined ? 0 : fold(layer.below), layer));
  return fold;
}
