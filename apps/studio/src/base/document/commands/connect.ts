/**
 * Connecting an output to a parameter, or to a node that comes after it.
 */
import type { DagEdge } from '@stormglass/core';
import { type DagDocument, edgeKey } from '../document.ts';

export interface Connect {
  readonly type: 'connect';
  readonly edge: DagEdge;
}

/** Does nothing if the edge is there already, or a node is missing. */
export function connect(document: DagDocument, { edge }: Connect): DagDocument {
  const key = edgeKey(edge);
  if (document.edges.some((other) => edgeKey(other) === key)) return document;
  if (!document.places.has(edge.from) || !document.places.has(edge.to)) return document;
  return { ...document, edges: [...document.edges, edge] };
}
