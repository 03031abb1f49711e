/** Which edges into ports are drawn as a chip alone, without a line. Pure. */
import { type DagEdge, findCycles, PossibleRuns, type SignatureOf } from '@stormglass/core';
import { Precedence } from '../document/field-edges.ts';
import type { Program } from './program.ts';

/**
 * An edge that was drawn as a line can start its node, or keep it from running. So its line is hidden only
 * if the node runs in the same cases without it, whether the ports of unknown functions are needed or not.
 * @param implied the edges whose source other lines put before their node
 */
export function hiddenEdgesOf(
  { nodes }: Program,
  precedence: Precedence,
  implied: readonly DagEdge[],
  signatureOf: SignatureOf = () => undefined,
): ReadonlySet<DagEdge> {
  const hidden = new Set(implied.filter(({ required }) => required === false));
  const graph = { nodes, edges: precedence.lines };
  if (hidden.size === implied.length || findCycles(graph).length > 0) return hidden;
  const rest = new Precedence({
    nodes,
    edges: graph.edges.filter((edge) => !implied.includes(edge)),
  });
  // A way that begins with a failure brings no result.
  const drawn = implied.filter(
    (edge) => !hidden.has(edge) && rest.edgeOfField(edge.from, false, edge.to) !== undefined,
  );
  const withOptionalPorts: SignatureOf = (node) => signatureOf(node) ?? { parameters: [] };
  const analyses = [signatureOf, withOptionalPorts].map((one) => new PossibleRuns(graph, one));
  for (const edge of drawn) {
    const shown = precedence.linesInto(edge.to).filter((one) => !hidden.has(one));
    const others = shown.filter((one) => one !== edge);
    const isAlike = (possible: PossibleRuns): boolean =>
      possible.runsBy(edge.to, others) === possible.runsBy(edge.to, shown) &&
      !possible.formulas.isExhausted;
    if (others.length > 0 && analyses.every(isAlike)) hidden.add(edge);
  }
  return hidden;
}
