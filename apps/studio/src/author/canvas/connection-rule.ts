/**
 * Applies core's `canConnect` to a document, to explain why a connection is refused.
 */
import { canConnect, type DagEdge, type NodeId } from '@stormglass/core';
import { type Callees, signatureIn, withCalleeKeys } from '../../base/document/callees.ts';
import { type DagDocument, edgeKey } from '../../base/document/document.ts';

export interface Refusal {
  readonly reason: string;
  /** Nodes along the existing edges that the new one would close into a loop, in order; or none. */
  readonly path: readonly NodeId[];
  /** The edge, if it would close a loop. Its nodes can be repeated instead. */
  readonly backEdge?: DagEdge;
}

/** The edge that has to give way to a new one. With conditions, several edges may join in one parameter. */
export const replacedBy = ({ edges }: DagDocument, edge: DagEdge): DagEdge | undefined =>
  edge.parameter === undefined || [edge, ...edges].some(({ when }) => when !== undefined)
    ? undefined
    : edges.find(
        (other) =>
          other.to === edge.to &&
          other.parameter === edge.parameter &&
          edgeKey(other) !== edgeKey(edge),
      );

/** Like {@link refusalOf}, for an edge that is drawn to a port: it may replace the edge there. */
export function refusalAtPort(
  document: DagDocument,
  callees: Callees | undefined,
  edge: DagEdge,
): Refusal | undefined {
  const replaced = replacedBy(document, edge);
  const edges = document.edges.filter((other) => other !== replaced);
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
