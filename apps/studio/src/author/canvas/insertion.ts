/** Inserting a node into an edge. Pure. */
import type { DagEdge, NodeId, NodePlace } from '@stormglass/core';
import type { Command } from '../../base/document/command.ts';
import { type DagDocument, edgeKey } from '../../base/document/document.ts';
import { drawCommands, isDashed, linesOf } from '../../base/document/lines.ts';
import { firstOutputOf, nodeIn, outputOfEdge } from '../../base/document/outputs.ts';
import { passesQuestion } from '../../base/text/wait-outcomes.ts';
import { COLUMN } from './placement.ts';

export interface Inserted {
  readonly id: NodeId;
  readonly place: NodePlace;
  /** Its only port, which takes what the edge carried. Without one, a dashed line leads to it. */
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
 * The edge's output leads to the node, and the node to where the edge led, with `required` if it had that. An
 * approval goes on by its Yes, which then also says when in place of the edge's own outcome.
 */
export function insertionInto(document: DagDocument, edge: DagEdge, node: Inserted): Command[] {
  const { from, to, parameter, when } = edge;
  const isAsking = passesQuestion(nodeIn(document, node.id));
  const source = { node: from, ...outputOfEdge(nodeIn(document, from), edge) };
  const port = isDashed(edge) && !isAsking ? undefined : node.parameter;
  const output = { node: node.id, ...(isAsking && firstOutputOf(document, node.id)) };
  const into = document.edges.filter((other) => other.to === to);
  const isTwin = (other: DagEdge) => isDashed(other) && other.from === from && other.when === when;
  const replaced = [edge, ...(isAsking && when !== undefined ? into.filter(isTwin) : [])];
  const onward = linesOf(document, output, { node: to, parameter }).map((line) => {
    const required = replaced.find((one) => one.parameter === line.parameter)?.required;
    return required === undefined ? line : { ...line, required };
  });
  // The order of the edges into one parameter counts, so those after the edge are connected anew.
  const later = into.slice(into.indexOf(edge) + 1).filter((other) => other.parameter === parameter);
  return [
    { type: 'move-nodes', places: roomFor(document, edge, node) },
    { type: 'remove', nodes: [], edges: [...replaced, ...later].map(edgeKey) },
    ...drawCommands(linesOf(document, source, { node: node.id, parameter: port })),
    ...[...onward, ...later].map((one) => ({ type: 'connect', edge: one }) as const),
  ];
}
