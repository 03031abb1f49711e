/**
 * Makes a layered layout use the canvas: it packs the layers, folds one that is too high, wraps a DAG that is
 * too long, and spreads the result over the room that is left. Pure.
 */
import type { NodeId } from '@stormglass/core';
import { GRID, NODE_WIDTH } from './node-geometry.ts';

export interface Corner {
  readonly id: NodeId;
  readonly x: number;
  readonly y: number;
  readonly height: number;
}

/** The room on the screen, in pixels. */
export interface Shape {
  readonly width: number;
  readonly height: number;
}

export const RANK_GAP = 56;
export const NODE_GAP = 40;
/** The widest gaps. That between columns has room for the values on edges, and grows far out. */
const GAP_MAX = { x: 136, farX: 264, y: 160 };
/** Between the rows of a wrapped DAG, the edges run back to the left. */
const WRAP_GAP = 56;
/** From this zoom on a node shows everything, so a larger picture is worth less than wider gaps. */
const READABLE_ZOOM = 0.72;
/** From this zoom on, layers are neither folded nor wrapped. */
const FOLD_ZOOM = 0.4;
/** Each change to the layers makes them harder to follow, so its zoom counts only this much. */
const WORTH = { packed: 0.87, folded: 0.7, wrapped: 0.7 };
const WRAPS_MAX = 24;

type Column = readonly Corner[];

const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);
const clamp = (value: number, min: number, max: number) => Math.min(max, Math.max(min, value));

/** Cuts a list into at most `count` parts of about the same length. */
function cut<T>(list: readonly T[], count: number): T[][] {
  const length = Math.ceil(list.length / count);
  return [...Map.groupBy(list, (_, at) => Math.floor(at / length)).values()];
}

const heightOf = (column: Column, gap: number): number =>
  sum(column.map(({ height }) => height + gap)) - gap;

/** Rows of columns, each column in the middle of its row. */
function stack(rows: readonly (readonly Column[])[], gap: number): Corner[] {
  let top = 0;
  return rows.flatMap((columns) => {
    const height = Math.max(...columns.map((column) => heightOf(column, gap)));
    const middle = top + height / 2;
    top += height + gap + WRAP_GAP;
    return columns.flatMap((column, at) => {
      let y = middle - heightOf(column, gap) / 2;
      return column.map((corner) => {
        const placed = { ...corner, x: at * (NODE_WIDTH + RANK_GAP), y };
        y += corner.height + gap;
        return placed;
      });
    });
  });
}

const extentOf = (corners: Column): Shape => ({
  width:
    Math.max(...corners.map(({ x }) => x)) + NODE_WIDTH - Math.min(...corners.map(({ x }) => x)),
  height:
    Math.max(...corners.map(({ y, height }) => y + height)) -
    Math.min(...corners.map(({ y }) => y)),
});

function zoomOf(corners: Column, shape: Shape): number {
  const { width, height } = extentOf(corners);
  return Math.min(READABLE_ZOOM, shape.width / width, shape.height / height);
}

const layersOf = (corners: Column): Column[] => [
  ...Map.groupBy(
    corners.toSorted((a, b) => a.x - b.x || a.y - b.y),
    ({ x }) => x,
  ).values(),
];

function* arrangementsOf(layers: readonly Column[], mayFold: boolean) {
  const highest = Math.max(...layers.map(({ length }) => length));
  for (let folds = 1; folds <= (mayFold ? Math.min(highest, WRAPS_MAX) : 1); folds += 1) {
    const columns = layers.flatMap((layer) =>
      cut(layer, Math.ceil(layer.length / Math.ceil(highest / folds))),
    );
    for (let wraps = 1; wraps <= (mayFold ? Math.min(columns.length, WRAPS_MAX) : 1); wraps += 1) {
      const worth = WORTH.packed * (folds > 1 ? WORTH.folded : 1) * (wraps > 1 ? WORTH.wrapped : 1);
      yield { rows: cut(columns, wraps), worth };
    }
  }
}

function spreadColumns(corners: Column, shape: Shape, zoom: number): Corner[] {
  const xs = layersOf(corners).map(([first]) => first?.x);
  const free = (shape.width / zoom - xs.length * NODE_WIDTH) / Math.max(1, xs.length - 1);
  const gap = clamp(free, RANK_GAP, zoom < FOLD_ZOOM ? GAP_MAX.farX : GAP_MAX.x);
  const pitch = NODE_WIDTH + GRID * Math.floor(gap / GRID);
  return corners.map((corner) => ({ ...corner, x: xs.indexOf(corner.x) * pitch }));
}

/** @param corners those of one layer have the same `x` */
export function fitToShape(corners: Column, shape: Shape): readonly Corner[] {
  const zoom = zoomOf(corners, shape);
  let best: { readonly score: number; readonly rows?: readonly Column[][] } = { score: zoom };
  for (const { rows, worth } of arrangementsOf(layersOf(corners), zoom < FOLD_ZOOM)) {
    const score = worth * zoomOf(stack(rows, NODE_GAP), shape);
    if (score > best.score) best = { score, rows };
  }
  if (best.rows === undefined) return spreadColumns(corners, shape, zoom);
  const packed = stack(best.rows, NODE_GAP);
  const packedZoom = zoomOf(packed, shape);
  const gaps = sum(best.rows.map((row) => Math.max(...row.map(({ length }) => length)))) - 1;
  const free = (shape.height / packedZoom - extentOf(packed).height) / Math.max(1, gaps);
  return spreadColumns(stack(best.rows, Math.min(NODE_GAP + free, GAP_MAX.y)), shape, packedZoom);
}
