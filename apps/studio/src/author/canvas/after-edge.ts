/** Drawing a further edge that a node comes after. Pure, and loaded after the first script. */
import { type DagEdge, isErrorEdge, PossibleRuns, signaturesOf } from '@stormglass/core';
import type { Command } from '../../base/document/command.ts';
import { type DagDocument, edgeKey } from '../../base/document/document.ts';

/**
 * The edge is required unless it is an alternative to one that is there: the two exclude each other, or
 * both are error edges. That one is then no longer required either, or the node could not run by the new one.
 */
export function afterEdgeCommands({ nodes, edges }: DagDocument, edge: DagEdge): Command[] {
  const possible = new PossibleRuns(
    { nodes, edges: [...edges, edge] },
    signaturesOf(() => undefined),
  );
  const alternatives = edges.filter(
    (other) =>
      other.to === edge.to &&
      other.parameter === undefined &&
      ((isErrorEdge(edge) && isErrorEdge(other)) || possible.areExclusive(edge, other)),
  );
  if (alternatives.length === 0) return [{ type: 'connect', edge: { ...edge, required: true } }];
  return [
    ...alternatives
      .filter(({ required }) => required === true)
      .map((other): Command => ({ type: 'set-required', edge: edgeKey(other) })),
    { type: 'connect', edge },
  ];
}
