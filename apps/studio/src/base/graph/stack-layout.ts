/**
 * Places for a DAG with blocks: one card below the other, with side branches indented, and cut into as many
 * columns as fill the canvas best. Pure.
 */
import type { NodePlace } from '@stormglass/core';
import type { Shape } from './fit-to-shape.ts';
import { BLOCK_WIDTH, COLUMN_GAP, GRID, INDENT, INDENTED_WIDTH } from './node-geometry.ts';

interface StackedCard {
  readonly id: string;
  /** Its height at a width, with the gap below it. */
  readonly roomAt: (width: number) => number;
  /** The cards of one frame stay together. */
  readonly frame?: number | undefined;
}

export interface StackRequest {
  /** The order that decides between two cards that could both come next. */
  readonly cards: readonly StackedCard[];
  /** A line `isAside` if the way straight down is kept for an outcome that has no line yet. */
  readonly lines: readonly {
    readonly from: string;
    readonly to: string;
    readonly isAside?: boolean;
  }[];
  /** Branches keep the order of `cards`, so that none changes sides while it is drawn. */
  readonly isOrdered?: boolean;
  /** The canvas that the layout should fill. Without it there is one column. */
  readonly shape?: Shape | undefined;
}

interface Row {
  readonly card: StackedCard;
  readonly depth: number;
}

/** Rows that no column's end parts. */
interface Unit {
  readonly rows: readonly Row[];
  readonly height: number;
}

/** The room around the cards of a frame. Its title stands at the top. */
export const FRAME_INSET = { top: 56, side: 16, bottom: 24 };

const DEPTH_MAX = 2;
/** A side branch of up to so many cards stays in the column of the card that it leaves. */
const BRANCH_MAX = 3;
/** From this zoom on the examples can be read, so a larger picture is worth no further column. */
const READABLE_ZOOM = 0.76;

/** Each card after all that lead to it. The branch with the most cards comes last, not indented. */
function rowsOf({ cards, lines, isOrdered }: StackRequest): Row[] {
  const [leaving, arriving] = [
    Map.groupBy(lines, ({ from }) => from),
    Map.groupBy(lines, ({ to }) => to),
  ];
  const nextOf = (id: string) =>
    cards.filter((card) => leaving.get(id)?.some(({ to }) => to === card.id));
  const reachOf = (id: string): number => {
    const reached = new Set([id]);
    for (const reachedId of reached)
      for (const { to } of leaving.get(reachedId) ?? []) reached.add(to);
    return reached.size;
  };
  const rows = new Map<string, Row>();
  const before = ({ id }: StackedCard) =>
    (arriving.get(id) ?? []).map(({ from }) => rows.get(from));
  const isReady = (card: StackedCard) => !rows.has(card.id) && !before(card).includes(undefined);
  function place(card: StackedCard, depth: number): void {
    rows.set(card.id, { card, depth: Math.min(depth, DEPTH_MAX) });
    const next = nextOf(card.id);
    const ready = next
      .filter(isReady)
      .toSorted((a, b) => (isOrdered === true ? 0 : reachOf(a.id) - reachOf(b.id)));
    for (const node of ready) {
      const isPassed = next.some((other) => other !== node && !rows.has(other.id));
      const least = Math.min(...before(node).map((row) => row?.depth ?? 0));
      const isAside = arriving.get(node.id)?.every((line) => line.isAside === true) === true;
      place(node, least + Number(isPassed || isAside));
    }
  }
  for (const card of cards) if (isReady(card)) place(card, 0);
  // Only a loop, which a pasted text may have, leaves cards over.
  for (const card of cards) if (!rows.has(card.id)) place(card, 0);
  return [...rows.values()];
}

const widthAt = (depth: number): number => (depth === 0 ? BLOCK_WIDTH : INDENTED_WIDTH);
const roomOf = ({ card, depth }: Row): number => card.roomAt(widthAt(depth));
const frameOf = ({ rows }: Pick<Unit, 'rows'>) => rows[0]?.card.frame;

function unitsOf(rows: readonly Row[]): Unit[] {
  const units: { rows: Row[] }[] = [];
  for (const row of rows) {
    const [{ frame }, last] = [row.card, units.at(-1)];
    const isBranch = row.depth > 0 && last && frameOf(last) === undefined;
    const own =
      frame === undefined
        ? isBranch === true && last.rows.length <= BRANCH_MAX && last
        : units.find((unit) => frameOf(unit) === frame);
    if (own) own.rows.push(row);
    else units.push({ rows: [row] });
  }
  return units.map((unit) => ({
    ...unit,
    height: unit.rows.reduce(
      (sum, row) => sum + roomOf(row),
      frameOf(unit) === undefined ? 0 : FRAME_INSET.top + FRAME_INSET.bottom,
    ),
  }));
}

const heightOf = (column: readonly Unit[]): number =>
  column.reduce((sum, { height }) => sum + height, 0);

function cutAt(units: readonly Unit[], limit: number): Unit[][] {
  const columns: Unit[][] = [];
  for (const unit of units) {
    const last = columns.at(-1);
    if (last !== undefined && heightOf(last) + unit.height <= limit) last.push(unit);
    else columns.push([unit]);
  }
  return columns;
}

/** From a column's left side to that of the next. */
const pitchOf = (column: readonly Unit[]): number =>
  COLUMN_GAP +
  (column.some((unit) => frameOf(unit) !== undefined) ? 2 * FRAME_INSET.side : 0) +
  Math.max(
    ...column.flatMap(({ rows }) => rows.map(({ depth }) => depth * INDENT + widthAt(depth))),
  );

/** `spare` is the room that is left for each gap between two columns. */
function columnsOf(units: readonly Unit[], shape: Shape | undefined) {
  const whole = heightOf(units);
  let best = { columns: cutAt(units, whole), zoom: 0, spare: 0 };
  if (shape === undefined) return best;
  // From the fewest columns to the most. Of cuts into equally many, the last is the most even.
  for (let limit = whole; limit > 1; limit *= 0.97) {
    const columns = cutAt(units, limit);
    const width = columns.reduce((sum, column) => sum + pitchOf(column), -COLUMN_GAP);
    const height = Math.max(...columns.map(heightOf));
    const zoom = Math.min(READABLE_ZOOM, shape.width / width, shape.height / height);
    const spare = (shape.width / zoom - width) / Math.max(1, columns.length - 1);
    if (columns.length === best.columns.length || zoom > best.zoom) best = { columns, zoom, spare };
  }
  return best;
}

/** The first column begins at 0, 0. */
export function stackLayout(request: StackRequest): ReadonlyMap<string, NodePlace> {
  const places = new Map<string, NodePlace>();
  let left = 0;
  const { columns, spare } = columnsOf(unitsOf(rowsOf(request)), request.shape);
  for (const column of columns) {
    let y = 0;
    for (const unit of column) {
      const end = y + unit.height;
      if (frameOf(unit) !== undefined) y += FRAME_INSET.top;
      for (const row of unit.rows) {
        places.set(row.card.id, { x: left + row.depth * INDENT, y });
        y += roomOf(row);
      }
      y = end;
    }
    left += pitchOf(column) + GRID * Math.floor(Math.min(spare, COLUMN_GAP) / GRID);
  }
  return places;
}
