/**
 * The structure behind large sets and maps: a stack of tables that never change, each several times larger
 * than the one above it, as in a log-structured merge tree. A version that has grown from another shares its
 * tables, so growing costs a logarithm of the size, amortised, however many versions branch off one.
 * (`GrownMap` is quicker for a session, whose versions form a line.)
 */

interface Table {
  readonly size: number;
}

export interface Layer<T extends Table> {
  readonly table: T;
  readonly below: Layer<T> | undefined;
  /** The members of this layer and all below it. */
  readonly size: number;
  /** The results of folds over those members, by the number of the fold. */
  readonly folded: (number | undefined)[];
}

/** Smaller collections are as fast to copy and to walk as to share. */
export const LAYERED_SIZE_MIN = 64;
/** A table is merged with the one below it unless that is more than this many times as large. */
const GROWTH = 8;

const foldedOfTables = new WeakMap<Table, Layer<Table>['folded']>();

/** The only layer of a plain collection. */
export function bottomLayerOf<T extends Table>(table: T): Layer<T> {
  const folded = foldedOfTables.get(table) ?? [];
  foldedOfTables.set(table, folded);
  return { table, below: undefined, size: table.size, folded };
}

/** A stack with the same members, whose tables grow by {@link GROWTH} downwards. */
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

/** The lowest first. */
export function tablesOf<T extends Table>(top: Layer<T>): T[] {
  const tables: T[] = [];
  for (let layer: Layer<T> | undefined = top; layer !== undefined; layer = layer.below)
    tables.push(layer.table);
  return tables.toReversed();
}

/** The tables of `top` that `other` does not share. They have every member in which `top` exceeds it. */
export function unsharedTables<T extends Table>(top: Layer<T>, other: Layer<T>): T[] {
  const shared = tablesOf(other);
  return tablesOf(top).filter((table) => !shared.includes(table));
}

let folds = 0;

/**
 * A fold over the layers of a stack, from 0, which visits each layer once.
 * @param step adds a layer's table to the result for those below it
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
