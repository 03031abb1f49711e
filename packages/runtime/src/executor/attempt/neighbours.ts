/**
 * Indexes a DAG's edges by node, for the executor.
 */
import {
  type DagEdge,
  isErrorEdge,
  isTimeoutEdge,
  type NodeId,
  topNodeOf,
  topologicalOrder,
} from '@stormglass/core';
import type { MessageOf } from '../../protocol/role-message.ts';

export interface NumberedEdge extends DagEdge {
  /** The edge's index among the DAG's edges. */
  readonly index: number;
}

/** The edges from one node. */
export interface Outgoing {
  readonly edges: readonly NumberedEdge[];
  /** Each gets one trigger, however many edges lead to it. */
  readonly targets: readonly NodeId[];
  /** The target that no edge leads to; see {@link inSequence}. */
  readonly hidden?: NodeId;
  /** Each edge takes the whole result to a parameter, without a condition. */
  readonly isPlain: boolean;
  readonly hasErrorEdge: boolean;
  readonly hasTimeoutEdge: boolean;
  /** The node has no outgoing edges other than error edges. */
  readonly isSink: boolean;
}

export interface Neighbours {
  readonly outgoing: ReadonlyMap<NodeId, Outgoing>;
  readonly incoming: ReadonlyMap<NodeId, readonly NumberedEdge[]>;
  readonly upstream: ReadonlyMap<NodeId, ReadonlySet<NodeId>>;
}

const outgoingOf = (edges: readonly NumberedEdge[]): Outgoing => ({
  edges,
  targets: [...new Set(edges.map(({ to }) => to))],
  isPlain: edges.every(
    ({ parameter, when, value }) => parameter !== undefined && (when ?? value) === undefined,
  ),
  hasErrorEdge: edges.some((edge) => isErrorEdge(edge)),
  hasTimeoutEdge: edges.some((edge) => isTimeoutEdge(edge)),
  isSink: edges.every((edge) => isErrorEdge(edge)),
});

export const NO_OUTGOING = outgoingOf([]);

/** Memoised by edge list, which the attempts of one plan share. */
const neighboursByEdges = new WeakMap<readonly DagEdge[], Neighbours>();

export function neighboursIn(edges: readonly DagEdge[]): Neighbours {
  const before = neighboursByEdges.get(edges);
  if (before !== undefined) return before;
  const numbered = edges.map((edge, index) => ({ ...edge, index }));
  const bySource = Map.groupBy(numbered, ({ from }) => from);
  const incoming = Map.groupBy(numbered, ({ to }) => to);
  const neighbours = {
    outgoing: new Map(Array.from(bySource, ([node, from]) => [node, outgoingOf(from)])),
    incoming,
    upstream: new Map(
      Array.from(incoming, ([node, into]) => [node, new Set(into.map(({ from }) => from))]),
    ),
  };
  neighboursByEdges.set(edges, neighbours);
  return neighbours;
}

/**
 * Makes each node wait for its predecessor in `order` and continue its session. These hidden edges appear
 * only among the targets and upstream nodes, so they do not affect whether a node runs.
 */
export function inSequence(neighbours: Neighbours, order: readonly NodeId[]): Neighbours {
  const outgoing = new Map(neighbours.outgoing);
  const upstream = new Map(neighbours.upstream);
  for (const [index, from] of order.entries()) {
    const to = order[index + 1];
    const own = outgoing.get(from) ?? NO_OUTGOING;
    if (to === undefined || own.targets.includes(to)) continue;
    outgoing.set(from, { ...own, targets: [...own.targets, to], hidden: to });
    upstream.set(to, new Set(upstream.get(to)).add(from));
  }
  return { ...neighbours, outgoing, upstream };
}

/**
 * The order of the nodes in a sequential attempt. It is topological, and begins with the nodes of `senders`
 * and their upstream nodes. Those nodes then read the same values as when they ran in parallel, and so make
 * the same requests.
 */
export function sequenceOf(
  start: Pick<MessageOf<'executor.start'>, 'nodes' | 'edges' | 'senders'>,
): readonly NodeId[] {
  const { edges, senders = [] } = start;
  const { upstream } = neighboursIn(edges);
  const order = topologicalOrder(start);
  const placed = new Set<NodeId>();
  for (const sender of new Set(senders.map(topNodeOf))) {
    const needed = new Set([sender]);
    for (const node of needed) for (const before of upstream.get(node) ?? []) needed.add(before);
    for (const node of order) if (needed.has(node)) placed.add(node);
  }
  return [...new Set([...placed, ...order])];
}
