/**
 * Applies core's `canConnect` to a document, to explain why a connection is refused.
 */
import { canConnect, type DagEdge, type NodeId } from '@stormglass/core';
import { type Callees, signatureIn, withCalleeKeys } from '../../base/document/callees.ts';
import type { DagDocument } from '../../base/document/document.ts';

export interface Refusal {
  readonly reason: string;
  /** Nodes along the existing edges that the new one would close into a loop, in order; or none. */
  readonly path: readonly NodeId[];
  /** The edge, if it would close a loop. Its nodes can be repeated instead. */
  readonly backEdge?: DagEdge;
}

/** Like {@link refusalOf}, for a line that is drawn: it may join any others at its target. */
export function checkLine(
  document: DagDocument,
  callees: Callees | undefined,
  edge: DagEdge,
): Refusal | undefined {
  const edges = document.edges.filter(({ to }) => to !== edge.to);
  return refusalOf({ ...document, edges }, callees, edge);
}

export function refusalOf(
  document: DagDocument,
  callees: Callees | undefined,
  edge: DagEdge,
): Refusal | undefined {
  const hasSubDag = document.nodes.some(({ dag }) => dag !== undefined);
  const verdict = canConnect(
    hasSubDag ? withCalleeKeys(document) : document,
    signatureIn(callees),
    edge,
  );
  if (verdict.ok) return undefined;
  const { reason, cycle: [first, ...rest] = [] } = verdict;
  return first === undefined
    ? { reason, path: [] }
    : { reason, path: [...rest, first], backEdge: edge };
}
