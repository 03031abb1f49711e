/**
 * Where a link may end, and the edge that two ends make.
 */
import type { FunctionSummary } from '@stormglass/contract';
import type { DagEdge, NodeId } from '@stormglass/core';
import type { DagDocument } from '../../document/document.ts';
import { refusalOf } from '../connection-rule.ts';
import type { LinkEnd, LinkTarget } from '../interaction-store.ts';

type Functions = ReadonlyMap<string, FunctionSummary>;

/** The free parameters that a node's result may feed, in the order of nodes and signatures. */
export function targetsOf(
  document: DagDocument,
  functions: Functions,
  from: NodeId,
): readonly LinkTarget[] {
  return document.nodes.flatMap((node) => {
    const parameters = functions.get(node.function)?.parameters ?? [];
    return parameters
      .filter((parameter) => {
        return refusalOf(document, functions, { from, to: node.id, parameter }) === undefined;
      })
      .map((parameter) => ({ node: node.id, parameter }));
  });
}

/** The first valid edge between the start of a dragged link and a node; `undefined` if there is none. */
export function edgeToNode(
  document: DagDocument,
  functions: Functions,
  from: LinkEnd,
  node: NodeId,
): DagEdge | undefined {
  if (from.kind === 'parameter') {
    const edge = { from: node, to: from.node, parameter: from.parameter };
    return refusalOf(document, functions, edge) === undefined ? edge : undefined;
  }
  const name = document.nodes.find(({ id }) => id === node)?.function;
  const parameters = name === undefined ? [] : (functions.get(name)?.parameters ?? []);
  return parameters
    .map((parameter) => ({ from: from.node, to: node, parameter }))
    .find((edge) => refusalOf(document, functions, edge) === undefined);
}
