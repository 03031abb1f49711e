/**
 * Connecting an output to a parameter, or to a node that comes after it.
 */
import { compareTexts, type DagEdge } from '@stormglass/core';
import { type DagDocument, edgeKey } from '../document.ts';

export interface Connect {
  readonly type: 'connect';
  readonly edge: DagEdge;
  /** The edge gets a place that does not depend on when it is drawn. Otherwise it comes last. */
  readonly isSorted?: boolean;
}

/** The key to sort by. The first edge into a port counts: outcomes lead, and then edges go by source. */
const rankOf = ({ to, parameter = '', from, when, value = '' }: DagEdge): string =>
  [to, parameter, when === undefined ? 'value' : 'outcome', from, when, value].join('\0');

/** Does nothing if the edge is there already, or a node is missing. The other edges keep their order. */
export function connect(document: DagDocument, { edge, isSorted }: Connect): DagDocument {
  const { edges, places } = document;
  const [key, rank] = [edgeKey(edge), rankOf(edge)];
  if (edges.some((other) => edgeKey(other) === key)) return document;
  if (!places.has(edge.from) || !places.has(edge.to)) return document;
  const at =
    isSorted === true ? edges.findIndex((other) => compareTexts(rankOf(other), rank) > 0) : -1;
  return { ...document, edges: edges.toSpliced(at === -1 ? edges.length : at, 0, edge) };
}
