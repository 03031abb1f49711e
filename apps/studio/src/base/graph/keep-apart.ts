/**
 * Moves nodes down until none covers another. A saved layout may be older than a node's size: it has gained
 * ports, or was arranged in a release with smaller nodes. Pure.
 */
import type { NodeId, NodePlace } from '@stormglass/core';
import { GRID, NODE_WIDTH } from './node-geometry.ts';

interface Standing extends NodePlace {
  readonly id: NodeId;
  readonly height: number;
  readonly width?: number;
  /** The least room below it. */
  readonly gap?: number;
}

/** Leaves room for the tag on a node's lower border. */
const GAP = 2 * GRID;

/** The new places of the nodes that have to move. Those above each other keep their order. */
export function keepApart(nodes: readonly Standing[]): ReadonlyMap<NodeId, NodePlace> {
  const moved = new Map<NodeId, NodePlace>();
  const above: Standing[] = [];
  for (const node of nodes.toSorted((a, b) => a.y - b.y)) {
    const { id, x, width = NODE_WIDTH } = node;
    const free = above.reduce(
      (y, other) =>
        other.x < x + width && x < other.x + (other.width ?? NODE_WIDTH)
          ? Math.max(y, other.y + other.height + (other.gap ?? GAP))
          : y,
      node.y,
    );
    const y = free > node.y ? Math.ceil(free / GRID) * GRID : node.y;
    if (y !== node.y) moved.set(id, { x, y });
    above.push({ ...node, y });
  }
  return moved;
}
