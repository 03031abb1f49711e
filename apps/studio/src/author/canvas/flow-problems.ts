/**
 * The problems of a DAG's conditions and joins, by the node and the edge that have them. Pure.
 */
import { describeDagProblem, mistakesIn, type NodeId, validateDag } from '@stormglass/core';
import { type DagDocument, edgeKey, type EdgeKey } from '../../base/document/document.ts';

export interface FlowProblems {
  readonly nodes: ReadonlyMap<NodeId, string>;
  readonly edges: ReadonlyMap<EdgeKey, string>;
}

type Shape = Pick<DagDocument, 'nodes' | 'edges'>;

/**
 * Missing functions and parameters are left out: the node's own rows show those.
 *
 * @param published a doubtful condition that this has already is not marked
 */
export function flowProblemsOf(document: Shape, published?: Shape): FlowProblems {
  const [nodes, edges] = [new Map<NodeId, string>(), new Map<EdgeKey, string>()];
  for (const problem of [
    ...validateDag(document, () => undefined),
    ...mistakesIn(document, published),
  ]) {
    if (problem.type === 'parameter-bound-twice') {
      const text = describeDagProblem(problem);
      nodes.set(problem.node, text);
      for (const edge of document.edges)
        if (edge.to === problem.node && edge.parameter === problem.parameter)
          edges.set(edgeKey(edge), text);
    }
    if (problem.type !== 'invalid-condition') continue;
    if ('node' in problem) nodes.set(problem.node, describeDagProblem(problem));
    const edge = 'edge' in problem ? document.edges[problem.edge] : undefined;
    if (edge === undefined) continue;
    const text = `The output to ${edge.to} is invalid. ${problem.reason}.`;
    nodes.set(edge.from, text);
    edges.set(edgeKey(edge), text);
  }
  return { nodes, edges };
}
