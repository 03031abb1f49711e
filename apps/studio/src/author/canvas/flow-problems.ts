/**
 * The problems of a DAG's conditions by node and edge, with its sentences and marks. Pure.
 */
import {
  describeCondition,
  findConditionWarnings,
  type NodeId,
  validateDag,
} from '@stormglass/core';
import type { Callees } from '../../base/document/callees.ts';
import { type DagDocument, edgeKey, type EdgeKey } from '../../base/document/document.ts';
import { type Paths, pathsOf } from '../paths/paths.ts';
import type { Rollbacks } from '../triggers/rollbacks.ts';

export interface FlowProblems extends Pick<Paths, 'sentences' | 'marks'> {
  readonly nodes: ReadonlyMap<NodeId, string>;
  readonly edges: ReadonlyMap<EdgeKey, string>;
}

/**
 * Missing functions and parameters are left out: the node's own rows show those.
 *
 * @param published a doubtful condition that this has already is not marked
 */
export function flowProblemsOf(
  document: DagDocument,
  callees: Callees | undefined,
  published?: DagDocument,
  rollbacks?: Rollbacks,
): FlowProblems {
  const [nodes, edges] = [new Map<NodeId, string>(), new Map<EdgeKey, string>()];
  for (const problem of [
    ...validateDag(document, () => undefined),
    ...findConditionWarnings(document, published),
  ]) {
    if (problem.type !== 'invalid-condition') continue;
    const text = describeCondition(document, problem);
    if ('node' in problem) nodes.set(problem.node, text);
    const edge = 'edge' in problem ? document.edges[problem.edge] : undefined;
    if (edge === undefined) continue;
    nodes.set(edge.from, text);
    edges.set(edgeKey(edge), text);
  }
  return { ...pathsOf(document, callees, rollbacks), nodes, edges };
}
