/**
 * Where a link may end, and the edge that two ends make.
 */
import type { DagEdge, NodeId } from '@stormglass/core';
import { calleeKey, type Callees } from '../../../base/document/callees.ts';
import type { DagDocument } from '../../../base/document/document.ts';
import { firstOutputOf, isAnswer } from '../../../base/document/outputs.ts';
import { refusalOf } from '../connection-rule.ts';
import type { LinkEnd, LinkTarget, TargetKind } from '../interaction-store.ts';
import { linkEdge, type LinkSource } from '../link-edge.ts';

const parametersOf = (document: DagDocument, callees: Callees, node: NodeId): LinkTarget[] =>
  document.nodes
    .filter(({ id }) => id === node)
    .flatMap((one) => callees.get(calleeKey(one))?.parameters ?? [])
    .map((parameter) => ({ node, parameter }));

/** Free parameters come before those in which the link would join another edge. */
function freeFirst({ edges }: DagDocument, targets: readonly LinkTarget[]): LinkTarget[] {
  const isBound = ({ node, parameter }: LinkTarget) =>
    parameter !== undefined &&
    edges.some((edge) => edge.to === node && edge.parameter === parameter);
  return [...targets.filter((target) => !isBound(target)), ...targets.filter(isBound)];
}

/** The targets of one kind that an output may lead to, in the order of nodes and signatures. */
export function targetsOf(
  document: DagDocument,
  callees: Callees,
  source: LinkSource,
  kind: TargetKind,
): readonly LinkTarget[] {
  const targets = document.nodes
    .flatMap(({ id }) =>
      kind === 'after' ? { node: id, parameter: undefined } : parametersOf(document, callees, id),
    )
    .filter((target) => {
      const refusal = refusalOf(document, callees, linkEdge(source, target));
      return kind === 'back' ? refusal?.backEdge !== undefined : refusal === undefined;
    });
  return freeFirst(document, targets);
}

/**
 * The edges that a link dropped on a node could make, the likeliest first. On the title, and on a node
 * without parameters, it only orders the two. So does a wait's answer, and a branch that finds no free
 * port on a node that already comes after another.
 */
export function edgesToNode(
  document: DagDocument,
  callees: Callees,
  from: LinkEnd,
  { node, isOnTitle }: { readonly node: NodeId; readonly isOnTitle: boolean },
): readonly DagEdge[] {
  if (from.kind === 'parameter')
    return [linkEdge({ node, ...firstOutputOf(document, node) }, from)];
  const ports = freeFirst(document, parametersOf(document, callees, node));
  const bound = new Set(
    document.edges.filter(({ to }) => to === node).map(({ parameter }) => parameter),
  );
  const isOtherWay =
    from.when !== undefined &&
    bound.has(undefined) &&
    ports.every(({ parameter }) => bound.has(parameter));
  const isAfter = isOnTitle || ports.length === 0 || isAnswer(document, from) || isOtherWay;
  const targets = isAfter ? [{ node, parameter: undefined }] : ports;
  return targets.map((target) => linkEdge(from, target));
}
