/**
 * Places for a whole DAG, left to right, on the grid: what the Tidy command and a DAG without places use.
 */
import { Graph, layout } from '@dagrejs/dagre';
import type { DagEdge, NodeId, NodePlace } from '@stormglass/core';
import { GRID, NODE_WIDTH } from './node-geometry.ts';
import { type Corner, fitToShape, NODE_GAP, RANK_GAP, type Shape } from './fit-to-shape.ts';

interface LayoutEdge extends Pick<DagEdge, 'from' | 'to'> {
  /** The position of its branch among those of its source, from the top. */
  readonly rank?: number;
}

export interface LayoutRequest {
  readonly nodes: readonly { readonly id: NodeId; readonly height: number }[];
  /** The edges into one node are in the order of its ports. */
  readonly edges: readonly LayoutEdge[];
  /** The canvas that the layout should fill. */
  readonly shape?: Shape;
}

const areApart = (a: Corner, b: Corner): boolean =>
  Math.abs(a.x - b.x) >= NODE_WIDTH ||
  a.y >= b.y + b.height + NODE_GAP ||
  b.y >= a.y + a.height + NODE_GAP;

/**
 * Aligns the tops of nodes along a chain, where there is room. Dagre aligns centres, which makes a chain of
 * nodes with different heights zigzag.
 */
function levelChains(corners: readonly Corner[], edges: readonly LayoutEdge[]): readonly Corner[] {
  const placed = new Map(corners.map((corner) => [corner.id, corner]));
  for (const corner of corners.toSorted((a, b) => a.x - b.x)) {
    const [only, ...more] = edges.filter(({ to }) => to === corner.id);
    const from = only === undefined ? undefined : placed.get(only.from);
    if (from === undefined || more.length > 0) continue;
    if (edges.filter((edge) => edge.from === from.id).length > 1) continue;
    const level = { ...corner, y: from.y };
    const others = [...placed.values()].filter(({ id }) => id !== corner.id);
    if (others.every((other) => areApart(level, other))) placed.set(corner.id, level);
  }
  return [...placed.values()];
}

type CustomOrder = Required<NonNullable<Parameters<typeof layout>[1]>>['customOrder'];

/**
 * Dagre knows no ports. It does cut every edge into pieces, one in each rank, so the last pieces of a join's
 * edges can be held in the order of the ports, and the first pieces of a fork's edges in the order of the
 * outcomes. An edge is named by its position in the request.
 */
const orderByPortsAndOutcomes =
  (edges: readonly LayoutEdge[]): CustomOrder =>
  (graph, order) => {
    const rowOf = (piece: string) => Number(graph.node(piece).edgeObj?.name);
    const branchOf = (piece: string) => edges[rowOf(piece)]?.rank ?? 0;
    const pairsOf = (pieces: readonly string[], rankOf: (piece: string) => number) =>
      pieces
        .toSorted((a, b) => rankOf(a) - rankOf(b))
        .map((right, at, sorted) => ({ left: sorted[at - 1] ?? right, right }))
        .filter(({ left, right }) => rankOf(left) < rankOf(right));
    const nodes = graph.nodes();
    const constraints = nodes.flatMap((node) => pairsOf(graph.predecessors(node) ?? [], rowOf));
    for (const pair of nodes.flatMap((node) => pairsOf(graph.successors(node) ?? [], branchOf))) {
      // Dagre loses the nodes of constraints that form a cycle, so the order of the ports takes precedence.
      const later = new Set([pair.right]);
      for (const piece of later)
        for (const { left, right } of constraints) if (left === piece) later.add(right);
      if (!later.has(pair.left)) constraints.push(pair);
    }
    order(graph, { constraints });
  };

const onGrid = (value: number): number => Math.round(value / GRID) * GRID;

/** The top left corner of the whole is at 0, 0. */
export function tidyLayout({
  nodes,
  edges,
  shape,
}: LayoutRequest): readonly (readonly [NodeId, NodePlace])[] {
  if (nodes.length === 0) return [];
  const graph = new Graph({ multigraph: true });
  graph.setGraph({ rankdir: 'LR', ranksep: RANK_GAP, nodesep: NODE_GAP });
  graph.setDefaultEdgeLabel(() => ({}));
  // Dagre keeps its nodes in a plain object: a prefix keeps ids such as `__proto__` out of its way.
  const inner = (id: NodeId) => `n:${id}`;
  for (const { id, height } of nodes) graph.setNode(inner(id), { width: NODE_WIDTH, height });
  for (const [at, { from, to }] of edges.entries())
    graph.setEdge(inner(from), inner(to), {}, String(at));
  layout(graph, { customOrder: orderByPortsAndOutcomes(edges) });
  const drawn = nodes.map(({ id, height }) => {
    const middle = graph.node(inner(id));
    return { id, height, x: (middle.x ?? 0) - NODE_WIDTH / 2, y: (middle.y ?? 0) - height / 2 };
  });
  const levelled = levelChains(drawn, edges);
  const corners = shape === undefined ? levelled : fitToShape(levelled, shape);
  const left = Math.min(...corners.map(({ x }) => x));
  const top = Math.min(...corners.map(({ y }) => y));
  return corners.map(({ id, x, y }) => [id, { x: onGrid(x - left), y: onGrid(y - top) }]);
}
