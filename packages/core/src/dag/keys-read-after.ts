/**
 * The keys that can still be read downstream of an edge. They are known if no downstream function takes
 * `cloud`, because such functions read only the keys that their arguments name.
 */
import type { Key, NodeId } from '../base/ids.ts';
import type { DagShape } from './dag-shape.ts';
import type { DagEdge } from './dag.ts';

export interface ReadingNodes {
  /** The keys that the node's arguments name; `undefined` where its function may read any key. */
  readonly keysOf: (node: NodeId) => Iterable<Key> | undefined;
  /** Whether to include the reads of other branches that join the downstream nodes. */
  readonly withBranches: boolean;
}

/** @returns `undefined` if any key may be read */
export function keysReadAfter(
  dag: Pick<DagShape, 'edges'>,
  { from, to }: { readonly from: NodeId; readonly to: NodeId },
  { keysOf, withBranches }: ReadingNodes,
): ReadonlySet<Key> | undefined {
  const readers = reachedFrom([to], dag.edges, 'to');
  if (withBranches) {
    const before = reachedFrom([from], dag.edges, 'from');
    for (const node of reachedFrom(readers, dag.edges, 'from')) {
      if (!before.has(node)) readers.add(node);
    }
  }
  const keys = new Set<Key>();
  for (const node of readers) {
    const named = keysOf(node);
    if (named === undefined) return undefined;
    for (const key of named) keys.add(key);
  }
  return keys;
}

type EdgesByEnd = Readonly<Record<'from' | 'to', ReadonlyMap<NodeId, readonly DagEdge[]>>>;

/** Memoized by edge list, because every trigger of an attempt asks about the same edges. */
const indexes = new WeakMap<readonly DagEdge[], EdgesByEnd>();

function edgesByEnd(edges: readonly DagEdge[]): EdgesByEnd {
  const known = indexes.get(edges);
  if (known !== undefined) return known;
  const index = {
    from: Map.groupBy(edges, (edge) => edge.from),
    to: Map.groupBy(edges, (edge) => edge.to),
  };
  indexes.set(edges, index);
  return index;
}

/** `nodes` and all their descendants (`to`) or ancestors (`from`). */
function reachedFrom(
  nodes: Iterable<NodeId>,
  edges: DagShape['edges'],
  end: 'from' | 'to',
): Set<NodeId> {
  const edgesAt = edgesByEnd(edges)[end === 'to' ? 'from' : 'to'];
  const reached = new Set(nodes);
  for (const node of reached) {
    for (const edge of edgesAt.get(node) ?? []) reached.add(edge[end]);
  }
  return reached;
}
