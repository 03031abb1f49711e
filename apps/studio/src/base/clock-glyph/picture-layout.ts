/** The cells of a picture of versions, and the lines between them. Pure. */
import type { GraphWrite, PlacedWrite } from './version-graph.ts';

/** A card, or the gap in which the lines from the card `id` pass a column. */
export interface Cell<Write extends GraphWrite> {
  readonly name: string;
  readonly id: string;
  readonly card?: PlacedWrite<Write>;
}

export interface Column<Write extends GraphWrite> {
  readonly cells: readonly Cell<Write>[];
  /** The concurrent writes that have no room. */
  readonly folded: number;
}

export const cellName = (id: string, column: number): string => `${column} ${id}`;

const CARDS_PER_COLUMN_MAX = 3;

/** The cards of the columns `first` to `last`. A full column keeps the cards that lead somewhere. */
export function shownCardsOf<Write extends GraphWrite>(
  placed: readonly PlacedWrite<Write>[],
  [first, last]: readonly [number, number],
  isUnfolded: boolean,
): readonly PlacedWrite<Write>[] {
  const needed = new Set<string>();
  const shown: PlacedWrite<Write>[] = [];
  for (let column = last; column >= first; column -= 1) {
    const cards = placed.filter((card) => card.column === column);
    const spare = cards.filter(({ write }) => !needed.has(write.id));
    const room = Math.max(0, CARDS_PER_COLUMN_MAX - (cards.length - spare.length));
    const folded = new Set(isUnfolded ? [] : spare.slice(room));
    const own = cards.filter((card) => !folded.has(card));
    for (const { write } of own.flatMap(({ parents }) => parents)) needed.add(write.id);
    shown.unshift(...own);
  }
  return shown;
}

/** Orders each column by where its lines come from, so that few of them cross. */
export function columnsOf<Write extends GraphWrite>(
  placed: readonly PlacedWrite<Write>[],
  shown: readonly PlacedWrite<Write>[],
): readonly Column<Write>[] {
  const columns: Column<Write>[] = [];
  for (const column of new Set(shown.map((card) => card.column))) {
    const before = columns.at(-1)?.cells ?? [];
    const heightOf = (ids: readonly string[]) =>
      ids.reduce((sum, id) => sum + before.findIndex((cell) => cell.id === id), 0) /
      Math.max(1, ids.length);
    const later = shown.filter((card) => card.column > column);
    const wanted = new Set(later.flatMap(({ parents }) => parents.map(({ write }) => write.id)));
    const cards = shown.filter((card) => card.column === column);
    const cells = [
      ...cards.map((card) => ({
        id: card.write.id,
        card,
        height: heightOf(card.parents.map(({ write }) => write.id)),
      })),
      ...before
        .filter(({ id }) => wanted.has(id))
        .map(({ id }) => ({ id, height: heightOf([id]) })),
    ];
    columns.push({
      cells: cells
        .toSorted((a, b) => a.height - b.height)
        .map((cell) => ({ ...cell, name: cellName(cell.id, column) })),
      folded: placed.filter((card) => card.column === column).length - cards.length,
    });
  }
  return columns;
}

/** The cells that a line from `card` passes before it reaches the column `end`. */
export const cellsFrom = ({ write, column }: PlacedWrite, end: number): string[] =>
  Array.from({ length: end - column }, (_, step) => cellName(write.id, column + step));
