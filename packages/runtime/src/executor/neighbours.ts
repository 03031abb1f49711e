/**
 * A DAG's edges by node, as an executor asks for them.
 */
import { type DagEdge, isErrorEdge, type NodeId } from '@stormglass/core';

export interface NumberedEdge extends DagEdge {
  /** Its place among the DAG's edges. */
  readonly index: number;
}

/** The edges from one node. */
export interface Outgoing {
  readonly edges: readonly NumberedEdge[];
  /** Each gets one trigger, however many edges lead to it. */
  readonly targets: readonly NodeId[];
  /** Each edge takes the whole result to a parameter, without a condition. */
  readonly isPlain: boolean;
  readonly hasErrorEdge: boolean;
  /** Only error edges leave the node, if any. */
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
