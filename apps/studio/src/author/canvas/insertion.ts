/** Inserting a node into an edge. Pure. */
import type { DagEdge, NodeId, NodePlace } from '@stormglass/core';
import type { Command } from '../../base/document/command.ts';
import { type DagDocument, edgeKey } from '../../base/document/document.ts';
import { firstOutputOf, type Output } from '../../base/document/outputs.ts';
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
 * The edge's data still reaches its target, which also needs the answer. The other branch of the same
 * condition, if it joins in that port, stays a way past the wait.
 */
function approvalOn(
  { edges }: DagDocument,
  edge: DagEdge,
  { id, parameter }: Inserted,
  ok: Output,
): DagEdge[] {
  const { from, to, when } = edge;
  const into = edges.filter((other) => other.to === to && other !== edge);
  const joined = into.filter((other) => other.parameter === edge.parameter);
  const isOtherBranch = (other: DagEdge) =>
    other.from === from &&
    other.when !== undefined &&
    when !== undefined &&
    (other.when === 'else') !== (when === 'else');
  const hasWayPast =
    joined.length > 0 &&
    joined.every(isOtherBranch) &&
    into.every((other) => other.parameter !== undefined);
  const answer = { from: id, to, ...ok };
  const question = linkEdge({ ...edge, node: from }, { node: id, parameter });
  if (edge.parameter === undefined)
    return [question, { ...answer, ...(edge.required === true && { required: true }) }];
  if (!hasWayPast) return [question, { ...answer, required: true }];
  return [question, answer, ...joined.map((other) => ({ from, to, when: other.when }))];
}

/**
 * The edge's condition and value stay on its first half, and `required` on its second. An edge without data
 * becomes two of those.
 */
export function insertionInto(document: DagDocument, edge: DagEdge, node: Inserted): Command[] {
  const output = firstOutputOf(document, node.id);
  // Only a wait that asks begins with a condition.
  if (output.when !== undefined)
    return [
      { type: 'move-nodes', places: roomFor(document, edge, node) },
      { type: 'remove', nodes: [], edges: edge.parameter === undefined ? [edgeKey(edge)] : [] },
      ...approvalOn(document, edge, node, output).map(
        (one) => ({ type: 'connect', edge: one }) as const,
      ),
    ];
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
