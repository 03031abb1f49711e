/** Where a mark's card stands: beside its node, inside the canvas, and over the fewest nodes. Pure. */
import type { Rect } from '@xyflow/react';

type Size = Pick<Rect, 'width' | 'height'>;

interface CardPlace {
  readonly left: number;
  readonly top: number;
  /** Points to the node, from the card's top or bottom. */
  readonly tip?: { readonly side: 'top' | 'bottom'; readonly left: number };
}

const GAP = 20;
const MARGIN = 8;
/** The marked node's name and sentence are covered last. */
const OWN_WEIGHT = 20;
/** The ends of the line that the card speaks of are covered only if there is no other place. */
const END_WEIGHT = 1_000;
/** The start stands at the top of the canvas, and stays in sight. */
const TOP = 60;
/** The tip stays clear of the card's round corners. */
const TIP_INSET = 24;

const within = (value: number, least: number, most: number): number =>
  Math.max(least, Math.min(value, most));

const sharedArea = (a: Rect, b: Rect): number =>
  Math.max(0, Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x)) *
  Math.max(0, Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y));

/**
 * All boxes are in pixels from the corner of the canvas. `nodes` has `node` too.
 * @param ends those of the lines that the mark is about
 */
export function cardPlaceOf(
  node: Rect,
  nodes: readonly Rect[],
  { width, height }: Size,
  room: Size,
  ends: readonly Rect[] = [],
): CardPlace {
  const [below, above] = [node.y + node.height + GAP, node.y - height - GAP];
  const corners = [
    ...[below, above].flatMap((y) => [node.x, node.x + node.width - width].map((x) => ({ x, y }))),
    ...[node.x + node.width + GAP, node.x - width - GAP].map((x) => ({ x, y: node.y })),
    ...ends.flatMap((end) =>
      [end.y + end.height + GAP, end.y - height - GAP].map((y) => ({ x: end.x, y })),
    ),
    ...(ends.length === 0 ? [] : [0, room.height]).flatMap((y) =>
      [0, room.width].map((x) => ({ x, y })),
    ),
  ];
  const boxes = corners.map(({ x, y }) => ({
    x: within(x, MARGIN, room.width - width - MARGIN),
    y: within(y, Math.min(TOP, room.height - height), room.height - height - MARGIN),
    ...{ width, height },
  }));
  const upperHalf = { ...node, height: node.height / 2 };
  const costOf = (box: Rect) =>
    nodes.reduce(
      (sum, other) => sum + sharedArea(box, other),
      OWN_WEIGHT * sharedArea(box, upperHalf),
    ) + ends.reduce((sum, end) => sum + END_WEIGHT * sharedArea(box, end), 0);
  const [{ x: left, y: top } = node] = boxes.toSorted((a, b) => costOf(a) - costOf(b));
  const isBeside = left > node.x + node.width || left + width < node.x;
  if (isBeside || (top !== below && top !== above)) return { left, top };
  const middle = within(node.x + node.width / 2 - left, TIP_INSET, width - TIP_INSET);
  return { left, top, tip: { side: top === below ? 'top' : 'bottom', left: middle } };
}
