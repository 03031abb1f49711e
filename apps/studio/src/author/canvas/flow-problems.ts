/**
 * The problems of a DAG's conditions by node and edge, with its sentences and marks. Pure.
 */
import {
  describeCondition,
  findConditionWarnings,
  type NodeId,
  validateDag,
} from '@stormglass/core';
import { type DagDocument, edgeKey, type EdgeKey } from '../../base/document/document.ts';
import type { Sketch } from '../drawing/sketch.ts';
import { findProblems, isOpenWarning, type Problem } from '../problems/find-problems.ts';
import { type Paths, pathsOf } from '../paths/paths.ts';
import type { ProblemContext } from '../problems/context.ts';

export interface FlowProblems extends Pick<Paths, 'sentences' | 'marks'> {
  /** The warnings of `findProblems` that nobody has dismissed. */
  readonly warnings: readonly Problem[];
  readonly nodes: ReadonlyMap<NodeId, string>;
  readonly edges: ReadonlyMap<EdgeKey, string>;
}

/**
 * Missing functions and parameters are left out: the node's own rows show those.
 *
 * @param published a doubtful condition that this has already is not marked
 */
export function flowProblemsOf(
  sketch: Sketch,
  published?: DagDocument,
  context?: ProblemContext,
): FlowProblems {
  const { document, callees } = sketch;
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
  const warnings = findProblems(sketch, published, context).filter(isOpenWarning);
  return { ...pathsOf(document, callees, context), warnings, nodes, edges };
}
