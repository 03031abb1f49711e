/**
 * Finds cycles in a graph, and paths that a new edge would turn into a cycle.
 */
import { must } from '../base/assert.ts';
import type { NodeId } from '../base/ids.ts';
import type { DagShape } from './dag-shape.ts';
import type { DagEdge } from './dag.ts';

/**
 * Returns disjoint cycles, and at least one if the graph has any. Each cycle lists its nodes in edge order,
 * starting with the node that comes first in the DAG. A self edge is a cycle of length one.
 */
export function findCycles(dag: DagShape): readonly (readonly NodeId[])[] {
  const ids = [...new Set(dag.nodes.map(({ id }) => id))];
  const positions = new Map(ids.map((id, position) => [id, position]));
  const edgesInto = Map.groupBy(dag.edges, (edge) => edge.to);
  // A depth-first search that follows edges backwards. It visits each node and each edge once.
  const unvisited = new Set(ids);
  const path: { readonly id: NodeId; readonly edges: Iterator<DagEdge, undefined> }[] = [];
  const depths = new Map<NodeId, number>();
  const enter = (id: NodeId): void => {
    if (!unvisited.delete(id)) return;
    depths.set(id, path.length);
    path.push({ id, edges: (edgesInto.get(id) ?? []).values() });
  };
  const leaveFrom = (depth: number): readonly NodeId[] => {
    const left = path.splice(depth).map(({ id }) => id);
    for (const id of left) depths.delete(id);
    return left;
  };
  const cycles: (readonly NodeId[])[] = [];
  for (const start of ids) {
    enter(start);
    for (let last = path.at(-1); last !== undefined; last = path.at(-1)) {
      const from = last.edges.next().value?.from;
      const depth = from === undefined ? undefined : depths.get(from);
      if (from === undefined) leaveFrom(path.length - 1);
      else if (depth === undefined) enter(from);
      else cycles.push(fromEarliest(leaveFrom(depth).toReversed(), positions));
    }
  }
  return cycles;
}

function fromEarliest(
  cycle: readonly NodeId[],
  positions: ReadonlyMap<NodeId, number>,
): readonly NodeId[] {
  const positionOf = (id: NodeId): number => must(positions.get(id), 'a node of the DAG');
  const at = cycle.indexOf(cycle.reduce((a, b) => (positionOf(b) < positionOf(a) ? b : a)));
  return [...cycle.slice(at), ...cycle.slice(0, at)];
}

/** A shortest path along the edges, both ends included; `undefined` when there is none. */
export function findPath(dag: DagShape, from: NodeId, to: NodeId): readonly NodeId[] | undefined {
  const edgesFrom = Map.groupBy(dag.edges, (edge) => edge.from);
  const cameFrom = new Map<NodeId, NodeId | undefined>([[from, undefined]]);
  const queue = [from];
  for (const at of queue) {
    if (at === to) break;
    for (const edge of edgesFrom.get(at) ?? []) {
      if (cameFrom.has(edge.to)) continue;
      cameFrom.set(edge.to, at);
      queue.push(edge.to);
    }
  }
  if (!cameFrom.has(to)) return undefined;
  const path: NodeId[] = [];
  for (let at: NodeId | undefined = to; at !== undefined; at = cameFrom.get(at)) path.unshift(at);
  return path;
}

/** The nodes of a cycle in words, the first repeated at the end: `a → b → c → a`. */
export const loopText = (cycle: readonly NodeId[]): string =>
  [...cycle, ...cycle.slice(0, 1)].join(' → ');
