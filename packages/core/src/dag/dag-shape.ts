/**
 * The graph structure of a DAG: its sources, sinks and topological order.
 */
import { assert } from '../base/assert.ts';
import type { NodeId } from '../base/ids.ts';
import { isErrorEdge } from './condition.ts';
import type { Dag } from './dag.ts';

/** Nodes and edges alone, so that an unregistered draft qualifies too. */
export type DagShape = Pick<Dag, 'nodes' | 'edges'>;

/** The nodes that wait for nothing, in the order of the DAG. */
export function sourcesOf(dag: DagShape): readonly NodeId[] {
  const targets = new Set(dag.edges.map((edge) => edge.to));
  return dag.nodes.map((node) => node.id).filter((id) => !targets.has(id));
}

/**
 * The nodes whose results form the run's result, in DAG order. They have no outgoing edges except error
 * edges.
 */
export const sinksOf = ({ nodes, edges }: DagShape): readonly NodeId[] =>
  endsOf({ nodes, edges: edges.filter((edge) => !isErrorEdge(edge)) });

/** The nodes that nothing waits for, in the order of the DAG. */
function endsOf(dag: DagShape): readonly NodeId[] {
  const origins = new Set(dag.edges.map((edge) => edge.from));
  return dag.nodes.map((node) => node.id).filter((id) => !origins.has(id));
}

/** Every node after the nodes it waits for. The DAG must be acyclic: `validateDag` says whether it is. */
export function topologicalOrder(dag: DagShape): readonly NodeId[] {
  const { order, blocked } = peel(dag);
  assert(blocked.size === 0, `no order: ${[...blocked].join(', ')} wait for a cycle`);
  return order;
}

/**
 * Kahn's algorithm: repeatedly removes the nodes that have no incoming edge.
 * @returns the nodes in order of removal, and the blocked rest: those on a cycle or downstream of one
 */
function peel(dag: DagShape): {
  readonly order: readonly NodeId[];
  readonly blocked: ReadonlySet<NodeId>;
} {
  const blocked = new Set(dag.nodes.map((node) => node.id));
  const waitsFor = new Map<NodeId, number>();
  const edges = dag.edges.filter(({ from, to }) => blocked.has(from) && blocked.has(to));
  for (const { to } of edges) waitsFor.set(to, (waitsFor.get(to) ?? 0) + 1);
  const edgesFrom = Map.groupBy(edges, (edge) => edge.from);
  const order = [...blocked].filter((id) => !waitsFor.has(id));
  for (const id of order) {
    blocked.delete(id);
    for (const { to: target } of edgesFrom.get(id) ?? []) {
      const remaining = (waitsFor.get(target) ?? 0) - 1;
      waitsFor.set(target, remaining);
      if (remaining === 0) order.push(target);
    }
  }
  return { order, blocked };
}

/** These nodes and all their descendants. */
export function withAllBehind(
  nodes: readonly NodeId[],
  { edges }: Pick<DagShape, 'edges'>,
): ReadonlySet<NodeId> {
  const edgesFrom = Map.groupBy(edges, ({ from }) => from);
  const reached = new Set(nodes);
  for (const node of reached) for (const { to } of edgesFrom.get(node) ?? []) reached.add(to);
  return reached;
}
