/** Drawing a further edge that a node needs in order to run. Pure, and loaded after the first script. */
import { type DagEdge, isErrorEdge, PossibleRuns, signaturesOf } from '@stormglass/core';
import type { Command } from '../../base/document/command.ts';
import { type DagDocument, edgeKey, type EdgeKey } from '../../base/document/document.ts';
import { edgesToSave } from '../../base/document/outputs.ts';

/**
 * The edge is required unless it is an alternative to one that is there: the two exclude each other, or
 * both are error edges. That one is then no longer required either, or the node could not run by the new one.
 */
export function afterEdgeCommands(document: DagDocument, edge: DagEdge): Command[] {
  const { nodes, edges } = document;
  const saved = edgesToSave({ ...document, edges: [...edges, edge] });
  const possible = new PossibleRuns(
    { nodes, edges: saved },
    signaturesOf(() => undefined),
  );
  const alternatives = edges.filter(
    (other, index) =>
      other.to === edge.to &&
      other.parameter === edge.parameter &&
      ((isErrorEdge(edge) && isErrorEdge(other)) ||
        possible.areExclusive(saved.at(-1) ?? edge, saved[index] ?? other)),
  );
  if (alternatives.length === 0) return [{ type: 'connect', edge: { ...edge, required: true } }];
  return [
    ...alternatives
      .filter(({ required }) => required === true)
      .map((other): Command => ({ type: 'set-required', edge: edgeKey(other) })),
    { type: 'connect', edge },
  ];
}

/**
 * Required edges that have come to exclude each other, through an edge drawn further up, are alternatives.
 * Their node could otherwise never run. Those that did so `before` stay as their author has saved them.
 */
export function newAlternatives(before: DagDocument, after: DagDocument): Command[] {
  const known = new Set(exclusiveRequired(before));
  return exclusiveRequired(after)
    .filter((edge) => !known.has(edge))
    .map((edge) => ({ type: 'set-required', edge }));
}

function exclusiveRequired(document: DagDocument): EdgeKey[] {
  const saved = edgesToSave(document);
  const possible = new PossibleRuns(
    { nodes: document.nodes, edges: saved },
    signaturesOf(() => undefined),
  );
  const required = document.edges.flatMap((edge, at) =>
    edge.required === true ? { edge, saved: saved[at] ?? edge } : [],
  );
  type Required = (typeof required)[number];
  const excludes = (one: Required, other: Required) =>
    possible.areExclusive(one.saved, other.saved);
  return [
    ...Map.groupBy(required, ({ edge }) => `${edge.to}:${edge.parameter ?? ''}`).values(),
  ].flatMap((group) => {
    const ways = group.filter((one) =>
      group.some((other) => other !== one && excludes(one, other)),
    );
    // Two edges that a run can take together are both needed, as two approvals are.
    const areAllAlternatives = ways.every((one) =>
      ways.every((other) => other === one || excludes(one, other)),
    );
    return areAllAlternatives ? ways.map(({ edge }) => edgeKey(edge)) : [];
  });
}
