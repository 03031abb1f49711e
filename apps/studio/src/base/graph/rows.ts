/**
 * The rows of a DAG that runs downward, and the order within each row. Every screen draws these, at its own
 * sizes. Pure.
 *
 * Dagre is not used here. It centres a card between its neighbours and gives a line no lane of its own, and
 * the screens that only show a DAG would have to load it.
 */
import type { CardGraph, GraphLine, Places } from './card-graph.ts';

/** A place in a row: the id of a card, or a line that passes the row. */
export type Cell = string | GraphLine;

/** The lines that leave one outcome of a card, from the left. */
export type Branch = readonly GraphLine[];

export interface Rows {
  /** From the top, each from the left. */
  readonly rows: readonly (readonly Cell[])[];
  /** By card, from the left. */
  readonly branches: ReadonlyMap<string, readonly Branch[]>;
  /** The indexes of the rows that begin a further column. */
  readonly cuts: readonly number[];
}

/** Cards whose tops are closer than this many pixels were put into one row by hand. */
const SAME_ROW = 40;
/** Bounds the search for an order with fewer crossings, which runs after each edit. */
const TRIES_MAX = 300;

export const isCard = (cell: Cell): cell is string => typeof cell === 'string';

/** Returns the row of each card: below all cards that lead to it, and not above `least`. */
function rowIndexesOf({ cards, lines }: CardGraph, least: ReadonlyMap<string, number>) {
  const arriving = Map.groupBy(lines, ({ to }) => to);
  const indexes = new Map<string, number>();
  function indexOf(id: string): number {
    const known = indexes.get(id);
    if (known !== undefined) return known;
    // The first entry ends the recursion in a loop, which a pasted text may have.
    indexes.set(id, id === cards[0]?.id ? 0 : (least.get(id) ?? 1));
    for (const { from } of arriving.get(id) ?? []) {
      const below = indexOf(from) + 1;
      indexes.set(id, Math.max(below, indexes.get(id) ?? 0));
    }
    return indexes.get(id) ?? 0;
  }
  for (const { id } of cards) indexOf(id);
  return indexes;
}

/** Returns the rows in which the cards were placed by hand, counted from 1. */
function placedRowsOf(cards: CardGraph['cards'], places: Places): ReadonlyMap<string, number> {
  const tops = cards.slice(1).map(({ id }) => ({ id, y: places.get(id)?.y ?? 0 }));
  let [index, top] = [0, -Infinity];
  return new Map(
    tops
      .toSorted((a, b) => a.y - b.y)
      .map(({ id, y }) => {
        if (y - top >= SAME_ROW) [index, top] = [index + 1, y];
        return [id, index];
      }),
  );
}

/**
 * Returns the branches of each card in the order of its outcomes. Of two branches, one that only skips the
 * other comes first: it then drops straight to the join, and the other is indented.
 */
function firstBranchesOf(lines: readonly GraphLine[]): Map<string, readonly Branch[]> {
  const leaving = Map.groupBy(lines, ({ from }) => from);
  function skips(branch: Branch, other: Branch): boolean {
    const behind = new Set(other.flatMap(({ to }) => leaving.get(to) ?? []).map(({ to }) => to));
    for (const id of behind) for (const { to } of leaving.get(id) ?? []) behind.add(to);
    return branch.every(({ to }) => behind.has(to));
  }
  function skippingFirst(branches: readonly Branch[]): readonly Branch[] {
    const [first, second, third] = branches;
    const isSwapped = first && second && third === undefined && skips(second, first);
    return isSwapped === true ? branches.toReversed() : branches;
  }
  return new Map(
    [...leaving].map(([card, own]) => {
      const branches = [...Map.groupBy(own, ({ outcome }) => outcome).values()].map((branch) =>
        skippingFirst(branch.map((line) => [line])).flat(),
      );
      return [card, skippingFirst(branches)];
    }),
  );
}

/** Goes down the rows. A card takes the place of its leftmost line, and its other lines come over to it. */
function sweep(cardRows: readonly (readonly string[])[], branches: Rows['branches']) {
  let open: readonly GraphLine[] = [];
  let crossings = 0;
  const rows = cardRows.map((cards) => {
    const cells = new Set<Cell>();
    for (const [at, line] of open.entries()) {
      if (cells.has(line.to)) {
        const first = open.findIndex(({ to }) => to === line.to);
        crossings += open.slice(first, at).filter(({ to }) => to !== line.to).length;
      } else cells.add(cards.includes(line.to) ? line.to : line);
    }
    const row = [...new Set([...cells, ...cards])];
    open = row.flatMap((cell) => (isCard(cell) ? (branches.get(cell) ?? []).flat() : cell));
    return row;
  });
  return { rows, crossings };
}

/** Yields each list in which one item has moved to another position. */
function* reorderings<T>(list: readonly T[]): Generator<T[]> {
  for (const [from, item] of list.entries())
    for (const to of list.keys())
      if (to !== from && to !== from - 1) yield list.toSpliced(from, 1).toSpliced(to, 0, item);
}

function* otherOrdersOf(branches: readonly Branch[]): Generator<readonly Branch[]> {
  yield* reorderings(branches);
  for (const [at, branch] of branches.entries())
    for (const lines of reorderings(branch)) yield branches.with(at, lines);
}

/** Counts the neighbours in a row that were placed by hand in the opposite order. */
function inversionsOf(rows: Rows['rows'], places: Places): number {
  return rows.flatMap((row) => {
    const lefts = row.filter(isCard).map((id) => places.get(id)?.x ?? 0);
    return lefts.flatMap((left, at) => lefts.slice(at).filter((later) => later < left));
  }).length;
}

/**
 * Returns the rows in one column. Branches leave the order of their outcomes only to avoid a crossing.
 * @param byHand places whose rows and order are kept, as far as the lines allow
 */
export function rowsOf(graph: CardGraph, byHand?: Places): Rows {
  const indexes = rowIndexesOf(graph, byHand ? placedRowsOf(graph.cards, byHand) : new Map());
  const indexOf = (id: string) => indexes.get(id) ?? 0;
  const cardRows = [...Map.groupBy(graph.cards, ({ id }) => indexOf(id))]
    .toSorted(([a], [b]) => a - b)
    .map(([, cards]) => cards.map(({ id }) => id));
  const downward = graph.lines.filter(({ from, to }) => indexOf(from) < indexOf(to));
  function judge(branches: Rows['branches']) {
    const { rows, crossings } = sweep(cardRows, branches);
    const inversions = byHand ? inversionsOf(rows, byHand) : 0;
    return { rows, branches, cost: crossings + inversions * graph.lines.length };
  }
  let best = judge(firstBranchesOf(downward));
  let tries = 0;
  for (let costBefore = Infinity; best.cost < costBefore;) {
    costBefore = best.cost;
    for (const [card, branches] of best.branches)
      for (const order of otherOrdersOf(branches)) {
        if (best.cost === 0 || tries === TRIES_MAX) break;
        tries += 1;
        const other = judge(new Map(best.branches).set(card, order));
        if (other.cost < best.cost) best = other;
      }
  }
  return { rows: best.rows, branches: best.branches, cuts: [] };
}

/** Returns the indexes of the rows that may begin a column: only one plain line leads to them. */
export function possibleCutsOf({ rows, branches }: Rows): number[] {
  return rows.flatMap((row, at) => {
    const [line, second] = row.flatMap((cell) =>
      isCard(cell) ? (branches.get(cell) ?? []).flat() : cell,
    );
    const isSingle = line !== undefined && second === undefined && line.isPlain;
    return at > 0 && isSingle && rows[at + 1]?.length === 1 ? at + 1 : [];
  });
}
