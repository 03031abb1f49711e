/**
 * Fits a graph into its region without shrinking text: first by closer spacing, then by smaller nodes, and
 * finally by scrolling. Pure.
 */
import type { DagEdge, DagNode, NodePlace } from '@stormglass/core';
import { NODE_WIDTH } from '../../canvas/node-geometry.ts';
import type { Box } from '../use-box.ts';

export const FULL_NODE: Box = { width: NODE_WIDTH, height: 93 };
const NARROW_NODE: Box = { ...FULL_NODE, width: 180 };
const COMPACT_NODE: Box = { width: 142, height: 60 };
/** Five of these fit beside the panel of a window 1,024 px wide. */
const TINY_NODE: Box = { ...COMPACT_NODE, width: 110 };
const MARGIN = 16;
const GAP_MIN: Box = { width: 28, height: 8 };
const PORT_DISTANCE = 22;
/** The first one brings a node's smallest text to 20 px. */
const PROJECTOR_ZOOMS = [1.67, 1.5, 1.35, 1.2];

export type PlacedNode = DagNode & NodePlace;

export interface Wire extends DagEdge {
  readonly start: NodePlace;
  readonly end: NodePlace;
}

/** The smallest distances between nodes side by side, and between nodes above each other. */
function closestOf(nodes: readonly NodePlace[]): NodePlace {
  let [x, y] = [Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY];
  for (const [at, one] of nodes.entries()) {
    for (const other of nodes.slice(0, at)) {
      const apart = Math.abs(one.x - other.x);
      if (apart >= NODE_WIDTH) x = Math.min(x, apart);
      else y = Math.min(y, Math.max(COMPACT_NODE.height, Math.abs(one.y - other.y)));
    }
  }
  return { x, y };
}

function fitAxis(places: readonly number[], room: number, size: number, scaleMin: number) {
  const first = Math.min(...places);
  const span = Math.max(0, Math.max(...places) - first);
  const scale = Math.max(scaleMin, Math.min(1, (room - 2 * MARGIN - size) / (span || 1)));
  const used = span * scale + size;
  const length = Math.max(room, Math.floor(used + 2 * MARGIN));
  return { length, place: (at: number) => Math.round((length - used) / 2 + (at - first) * scale) };
}

/** @param sizes the sizes of a node to try, largest first */
export function fitGraph(
  placed: readonly PlacedNode[],
  edges: readonly DagEdge[],
  room: Box,
  sizes?: readonly Box[],
) {
  const closest = closestOf(placed);
  const fit = (size: Box) => ({
    size,
    across: fitAxis(
      placed.map(({ x }) => x),
      room.width,
      size.width,
      (size.width + GAP_MIN.width) / closest.x,
    ),
    down: fitAxis(
      placed.map(({ y }) => y),
      room.height,
      size.height,
      (size.height + GAP_MIN.height) / closest.y,
    ),
  });
  const { size, across, down } =
    (sizes ?? [FULL_NODE, NARROW_NODE, COMPACT_NODE, TINY_NODE])
      .map(fit)
      .find((one) => one.across.length <= room.width && one.down.length <= room.height) ??
    fit(sizes?.at(-1) ?? COMPACT_NODE);
  const isCompact = size.height === COMPACT_NODE.height;
  const nodes = new Map(
    placed.map((node) => [node.id, { ...node, x: across.place(node.x), y: down.place(node.y) }]),
  );
  const placeOf = (id: string): NodePlace => nodes.get(id) ?? { x: 0, y: 0 };
  const inputs = Map.groupBy(
    edges.toSorted((a, b) => placeOf(a.from).y - placeOf(b.from).y),
    ({ to }) => to,
  );
  const wires = [...inputs.values()].flatMap((ofNode) =>
    ofNode.map((edge, slot): Wire => {
      const [from, to] = [placeOf(edge.from), placeOf(edge.to)];
      const shift =
        (slot - (ofNode.length - 1) / 2) *
        Math.min(PORT_DISTANCE, (size.height - MARGIN) / ofNode.length);
      return {
        ...edge,
        start: { x: from.x + size.width, y: from.y + size.height / 2 },
        end: { x: to.x, y: to.y + size.height / 2 + shift },
      };
    }),
  );
  return {
    nodes: [...nodes.values()],
    wires,
    inputs,
    size,
    isCompact,
    zoom: 1,
    width: across.length,
    height: down.length,
  };
}

/** Enlarges the graph as far as whole nodes fit. All lengths are those before the zoom. */
export function fitEnlarged(placed: readonly PlacedNode[], edges: readonly DagEdge[], room: Box) {
  for (const zoom of PROJECTOR_ZOOMS) {
    const [width, height] = [Math.floor(room.width / zoom), Math.floor(room.height / zoom)];
    const fitted = fitGraph(placed, edges, { width, height }, [FULL_NODE, NARROW_NODE]);
    if (fitted.width <= width && fitted.height <= height) return { ...fitted, zoom };
  }
  return fitGraph(placed, edges, room);
}
