/** Where the card *Input* stands. It has no place of its own in the DAG. Pure. */
import type { NodePlace } from '@stormglass/core';
import { NODE_WIDTH } from '../../base/graph/node-geometry.ts';

/** The height that a fitted view keeps free for the card. */
export const INPUT_ROOM = 132;
const GAP = 24;

/** The card's lower left corner: above the leftmost node, and above all else in that column. */
export function inputCornerOf(nodes: readonly NodePlace[], notes: readonly NodePlace[]): NodePlace {
  const x = Math.min(...nodes.map((node) => node.x));
  const column = [...nodes, ...notes].filter((one) => Math.abs(one.x - x) < NODE_WIDTH + GAP);
  return { x, y: Math.min(...column.map(({ y }) => y)) - GAP };
}
