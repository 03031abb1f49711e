/**
 * Fits a graph into its region without shrinking text: first by closer spacing, then by smaller nodes, and
 * finally by scrolling. Pure.
 */
import { type DagEdge, must, type NodePlace } from '@stormglass/core';
import type { Box } from '../ui/use-box.ts';
import { type GraphNode, type Named, NODE_WIDTH } from './graph-model.ts';

export interface NodeSize extends Box {
  /** `full` has rows below the name, `compact` one row, and `line` only the name. */
  readonly form: 'full' | 'compact' | 'line';
}

/** A level stretch of a wire, which passes nodes. */
export interface Detour {
  readonly y: number;
  readonly fromX: number;
  readonly toX: number;
}

export interface Wire<Edge = DagEdge> {
  readonly edge: Edge;
  readonly start: NodePlace;
  readonly end: NodePlace;
}

/** All lengths are those before the zoom. */
export interface FittedGraph<Node = Named, Edge = DagEdge> extends Box {
  readonly nodes: readonly GraphNode<Node, Edge>[];
  readonly wires: readonly Wire<Edge>[];
  readonly size: NodeSize;
}

const MARGIN = 14;
const GAP_MIN: Box = { width: 16, height: 8 };
const PORT_DISTANCE = 22;
/** Nodes that the user has piled up count as this far apart, or the picture would grow without bound. */
const ROW_DISTANCE_MIN = 60;

/** The pixels that a node needs beside its name, for its padding and a mark. */
const NAME_PADDING = 38;
/** Names are shortened in these steps. The last leaves ten characters before the ellipsis. */
const NAME_LENGTHS = [40, 28, 24, 20, 17, 14, 11];

/** An estimate in pixels, for bold type of 14 px in the widest of the common system fonts. */
function textWidthOf(text: string): number {
  const count = (letters: RegExp) => text.match(letters)?.length ?? 0;
  return (
    9.6 * text.length -
    3.4 * count(/[fijlrtI]/gu) +
    4.6 * count(/[mwMW]/gu) +
    1.4 * count(/[A-Z]/gu)
  );
}

/** Each size first as wide as the longest name needs, then narrower, as long as the names still differ. */
function sizesForNames(nodes: readonly GraphNode[], sizes: readonly NodeSize[]): NodeSize[] {
  const tellsApart = (length: number) =>
    new Set(nodes.map(({ node }) => node.id.slice(0, length - 1))).size === nodes.length;
  const lengths = NAME_LENGTHS.filter((length, at) => at === 0 || tellsApart(length));
  const needs = lengths.map((length) =>
    Math.max(
      0,
      ...nodes.map(({ node: { id } }) =>
        // An ellipsis is as wide as an m.
        textWidthOf(id.length > length ? `${id.slice(0, length - 1)}m` : id),
      ),
    ),
  );
  return sizes.flatMap((size) => {
    const widths = needs.map((need) => Math.max(size.width, Math.ceil(need + NAME_PADDING)));
    return [...new Set(widths)].map((width) => ({ ...size, width }));
  });
}

/** The smallest distances between nodes side by side, and between nodes above each other. */
function closestOf(nodes: readonly GraphNode[]): NodePlace {
  let [x, y] = [Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY];
  for (const [at, { place: one }] of nodes.entries()) {
    for (const { place: other } of nodes.slice(0, at)) {
      const apart = Math.abs(one.x - other.x);
      if (apart >= NODE_WIDTH) x = Math.min(x, apart);
      else y = Math.min(y, Math.max(ROW_DISTANCE_MIN, Math.abs(one.y - other.y)));
    }
  }
  return { x, y };
}

interface Axis {
  readonly length: number;
  readonly place: (at: number) => number;
}

interface Spacing {
  readonly margin: number;
  readonly scaleMin: number;
  readonly scaleMax: number;
}

function fitAxis(places: readonly number[], room: number, size: number, spacing: Spacing): Axis {
  const { margin, scaleMin, scaleMax } = spacing;
  const first = Math.min(...places);
  const span = Math.max(0, Math.max(...places) - first);
  const scale = Math.max(scaleMin, Math.min(scaleMax, (room - 2 * margin - size) / (span || 1)));
  const used = span * scale + size;
  const length = Math.max(room, Math.floor(used + 2 * margin));
  return { length, place: (at) => Math.round((length - used) / 2 + (at - first) * scale) };
}

function fitAxes(
  nodes: readonly GraphNode[],
  room: Box,
  size: NodeSize,
  spacingOf: (side: keyof Box) => Spacing,
) {
  const [xs, ys] = [nodes.map(({ place }) => place.x), nodes.map(({ place }) => place.y)];
  return {
    size,
    across: fitAxis(xs, room.width, size.width, spacingOf('width')),
    down: fitAxis(ys, room.height, size.height, spacingOf('height')),
  };
}

/** A picture does not name its ports, so the wires of a join arrive in the order of their senders. */
function placeAlong<Node extends Named, Edge extends DagEdge>(
  model: readonly GraphNode<Node, Edge>[],
  { size, across, down }: ReturnType<typeof fitAxes>,
): FittedGraph<Node, Edge> {
  const nodes = model.map((one) => ({
    ...one,
    place: { x: across.place(one.place.x), y: down.place(one.place.y) },
  }));
  const places = new Map(nodes.map(({ node, place }) => [node.id, place]));
  const wires = nodes.flatMap((target) => {
    const inputs = target.inputs
      .map((edge) => ({ edge, from: places.get(edge.from) ?? target.place }))
      .toSorted((a, b) => a.from.y - b.from.y);
    const pitch = Math.min(PORT_DISTANCE, (0.75 * size.height) / inputs.length);
    const { x, y } = target.place;
    return inputs.map(({ edge, from }, slot) => ({
      edge,
      start: { x: from.x + size.width, y: from.y + size.height / 2 },
      end: { x, y: y + size.height / 2 + (slot - (inputs.length - 1) / 2) * pitch },
    }));
  });
  return { nodes, wires, size, width: across.length, height: down.length };
}

/** @param sizes the sizes of a node to try, largest first */
export function fitGraph<Node extends Named, Edge extends DagEdge>(
  model: readonly GraphNode<Node, Edge>[],
  room: Box,
  sizes: readonly NodeSize[],
): FittedGraph<Node, Edge> {
  const { x: width, y: height } = closestOf(model);
  const fits = sizesForNames(model, sizes).map((size) =>
    fitAxes(model, room, size, (side) => ({
      margin: MARGIN,
      scaleMin: (size[side] + GAP_MIN[side]) / { width, height }[side],
      scaleMax: Math.max(1, size.width / NODE_WIDTH),
    })),
  );
  const fitsAcross = fits.filter(({ across }) => across.length <= room.width);
  const smallest = must(fits.at(-1), 'a size of a node');
  // If it has to scroll, then in one direction and with as much of the names as that allows.
  const chosen =
    fitsAcross.find(({ down }) => down.length <= room.height) ??
    fitsAcross.find(({ size }) => size.height === smallest.size.height) ??
    smallest;
  return placeAlong(model, chosen);
}
