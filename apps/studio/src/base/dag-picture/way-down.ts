/** The way of a mark from a node down to a cache. It passes behind no other node. Pure. */
import type { NodePlace } from '@stormglass/core';

export interface Sides {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

/** Half the narrowest gap between two nodes. */
const CLEARANCE = 8;
/** A way that leaves a node's side begins this far above its bottom. */
const SIDE_HEIGHT = 14;

/**
 * SVG path data. Where a node stands below, the way leaves at the side and goes down the nearest gap.
 * @param nodes all nodes, `node` among them or not
 */
export function wayDown(node: Sides, nodes: readonly Sides[], end: NodePlace): string {
  const middle = Math.round((node.left + node.right) / 2);
  const lower = nodes.filter(({ top, bottom }) => bottom > node.bottom && top < end.y);
  const isFree = (x: number) =>
    !lower.some(({ left, right }) => x > left - CLEARANCE && x < right + CLEARANCE);
  const [x = middle] = [
    middle,
    ...lower.flatMap(({ left, right }) => [left - CLEARANCE, right + CLEARANCE]),
  ]
    .filter(isFree)
    .toSorted(
      (a, b) =>
        Math.abs(a - middle) - Math.abs(b - middle) || Math.abs(a - end.x) - Math.abs(b - end.x),
    );
  const passed = lower.filter(
    ({ left, right }) => right > Math.min(x, end.x) && left < Math.max(x, end.x),
  );
  const turn = Math.min(end.y, Math.max(node.bottom, ...passed.map(({ bottom }) => bottom)));
  const side = Math.min(node.right, Math.max(node.left, x));
  const y = node.bottom - SIDE_HEIGHT;
  const start = side === x ? `M${x} ${node.bottom}` : `M${side} ${y}Q${x} ${y} ${x} ${node.bottom}`;
  const half = (turn + end.y) / 2;
  return `${start}V${turn}C${x} ${half} ${end.x} ${half} ${end.x} ${end.y}`;
}
