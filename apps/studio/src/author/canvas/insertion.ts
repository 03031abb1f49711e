/** Inserting a node into an edge. Pure. */
import type { DagEdge, NodeId, NodePlace } from '@stormglass/core';
import type { Command } from '../../base/document/command.ts';
import { type DagDocument, edgeKey } from '../../base/document/document.ts';
import { linkEdge } from './link-edge.ts';
import { COLUMN } from './placement.ts';

export interface Inserted {
  readonly id: NodeId;
  readonly place: NodePlace;
  /** Its first parameter, which takes what the edge carried. */
  readonly parameter: string | undefined;
}

/** Puts the node right of the edge's source, and shifts the target and all beyond it as far as needed. */
function roomFor({ places }: DagDocument, { from, to }: DagEdge, { id, place }: Inserted) {
  const [source = place, target = place] = [places.get(from), places.get(to)];
  if (target.x <= source.x) return [[id, place] as const];
  const x = Math.max(source.x + COLUMN, Math.min(place.x, target.x - COLUMN));
  const shift = Math.max(0, x + COLUMN - target.x);
  const beyond = [...places].filter(([other, at]) => shift > 0 && other !== id && at.x >= target.x);
  return [
    [id, { x, y: place.y }] as const,
    ...beyond.map(([other, at]) => [other, { x: at.x + shift, y: at.y }] as const),
  ];
}

/**
 * The edge's condition and value stay on its first half, and `required` on its second. An edge without data
 * becomes two of those.
 */
export function insertionInto(document: DagDocument, edge: DagEdge, node: Inserted): Command[] {
  const parameter = edge.parameter === undefined ? undefined : node.parameter;
  const first = linkEdge({ ...edge, node: edge.from }, { node: node.id, parameter });
  const second = {
    ...linkEdge({ node: node.id }, { node: edge.to, parameter: edge.parameter }),
    ...(edge.required !== undefined && { required: edge.required }),
  };
  // The order of the edges into one parameter counts, so those after the edge are connected anew.
  const later = document.edges
    .slice(document.edges.indexOf(edge) + 1)
    .filter(({ to, parameter: port }) => to === edge.to && port === edge.parameter);
  return [
    { type: 'move-nodes', places: roomFor(document, edge, node) },
    { type: 'remove', nodes: [], edges: [edge, ...later].map(edgeKey) },
    ...[first, second, ...later].map((one) => ({ type: 'connect', edge: one }) as const),
  ];
}
