/**
 * The targets that connecting by keyboard offers.
 */
import type { Callees } from '../../../base/document/callees.ts';
import { type DagDocument, edgeKey } from '../../../base/document/document.ts';
import { edgeBetween, type LinkSource, type LinkTarget } from '../../../base/document/lines.ts';
import { refusalOfLine } from '../connection-rule.ts';
import { portsOf } from '../drop.ts';
import type { TargetKind } from '../interaction-store.ts';

/** In the order of nodes and signatures, with the ports last that have a line already. */
export function targetsOf(
  document: DagDocument,
  callees: Callees,
  source: LinkSource,
  kind: TargetKind,
): readonly LinkTarget[] {
  const drawn = new Set(document.edges.map(edgeKey));
  const targets = document.nodes
    .flatMap(({ id: node }) =>
      (kind === 'after' ? [undefined] : portsOf(document, callees, node)).map((parameter) => ({
        node,
        parameter,
      })),
    )
    .filter((target) => {
      const edge = edgeBetween(document, source, target);
      const refusal = refusalOfLine(document, callees, edge);
      return kind === 'back'
        ? refusal?.backEdge !== undefined
        : refusal === undefined && !drawn.has(edgeKey(edge));
    });
  const isBound = ({ node, parameter }: LinkTarget) =>
    parameter !== undefined &&
    document.edges.some((edge) => edge.to === node && edge.parameter === parameter);
  return [...targets.filter((target) => !isBound(target)), ...targets.filter(isBound)];
}
