/**
 * Finds the steps of a changed DAG that a run would skip, because it has already passed their place
 * (docs/guides/changing-a-service.md). A segment never makes a call whose outcome is given, regardless of
 * which nodes now precede it.
 */
import {
  canonicalJson,
  type Dag,
  type DagEdge,
  type DagNode,
  FLOW_LIMITS,
  movedPath,
  type NodeMoves,
  nodePathOf,
  outerPathsOf,
  topologicalOrder,
} from '@stormglass/core';
import type { GivenOutcomes } from '@stormglass/runtime';
import { nodeAt, type NodeTree, parentOf } from '../runs/renamed-nodes.ts';

export interface DagChange {
  readonly before: NodeTree<Dag>;
  readonly now: NodeTree<Dag>;
  readonly moves: NodeMoves;
  /** Maps a node's path in `before` to its path in `now`. */
  readonly pathOf: (earlier: string) => string | undefined;
}

/** One call of the run's DAG or of a sub-DAG. The paths of its nodes' calls begin with `prefix`. */
export interface DagCall {
  readonly dag: Dag;
  readonly prefix: string;
}

const ITEM = /^(?<node>.+)\[\d+\]$/u;
const idIn = (path: string): string => path.slice(path.lastIndexOf('/') + 1);
const pathIn = (parent: string, id: string): string => (parent === '' ? id : `${parent}/${id}`);

/** The DAG that has the node at this path. */
export function dagAround(tree: NodeTree<Dag>, path: string): Dag | undefined {
  const parent = parentOf(path);
  return parent === '' ? tree.dag : tree.dagOf(nodeAt(tree, parent)?.dag ?? '');
}

/** The path that a node of the new DAG had before; `undefined` for a new node. */
export function earlierPathOf(
  { before, moves, pathOf }: DagChange,
  path: string,
): string | undefined {
  const earlier = movedPath(path, new Map(Array.from(moves, ([from, to]) => [to, from])));
  return pathOf(earlier) === path && nodeAt(before, earlier) !== undefined ? earlier : undefined;
}

/**
 * The run's progress at a node. A skipped or ended node has its outcome, a waiting node has its inputs, and
 * an open node takes its inputs again in each segment.
 */
type Stage = 'skipped' | 'ended' | 'waiting' | 'open';

/** Whether the earlier DAG had this edge, or an equivalent path through nodes that have been removed. */
function hasHadEdge(change: DagChange, path: string, edge: DagEdge, stage: Stage): boolean {
  const [from, to] = [pathIn(parentOf(path), edge.from), path].map((nodePath) =>
    earlierPathOf(change, nodePath),
  );
  if (from === undefined || to === undefined || parentOf(from) !== parentOf(to)) return false;
  const { edges = [] } = dagAround(change.before, to) ?? {};
  const isGone = (id: string): boolean =>
    nodeAt(change.now, change.pathOf(pathIn(parentOf(to), id)) ?? '') === undefined;
  const leadsThere = (id: string, seen: Set<string>): boolean =>
    !seen.has(id) &&
    isGone(id) &&
    edges.some(
      (next) => next.from === id && (next.to === idIn(to) || leadsThere(next.to, seen.add(id))),
    );
  const mayBypass = stage !== 'skipped' && (stage !== 'open' || edge.parameter === undefined);
  return edges.some((old) => {
    // A node that has run would also have run without the condition.
    const isAsStrict =
      (old.when === edge.when || (edge.when === undefined && stage !== 'skipped')) &&
      (edge.required !== true || old.required === true);
    if (old.from !== idIn(from) || !isAsStrict) return false;
    if (old.to !== idIn(to)) return mayBypass && leadsThere(old.to, new Set());
    return stage === 'ended' || (old.parameter === edge.parameter && old.value === edge.value);
  });
}

/** The first edge into the node that the earlier DAG did not have. */
function newEdgeInto(change: DagChange, dag: Dag, path: string, stage: Stage): DagEdge | undefined {
  const earlier = earlierPathOf(change, path) ?? path;
  const { edges: old = [] } = dagAround(change.before, earlier) ?? {};
  const incoming = dag.edges.filter(({ to }) => to === idIn(path));
  return incoming.find((edge) => {
    const from = idIn(earlierPathOf(change, pathIn(parentOf(path), edge.from)) ?? '');
    const had = old.filter((one) => one.from === from && one.to === idIn(earlier)).length;
    const has = incoming.filter((one) => one.from === edge.from).length;
    return has > Math.max(1, had) || !hasHadEdge(change, path, edge, stage);
  });
}

const kindOf = ({ wait, dag, each, repeat }: DagNode): string =>
  [wait, dag, each, repeat].map((field) => field !== undefined).join();

/** Why the run cannot treat this node as passed, although it has started or finished it. */
function incompatibilityOfPassed(
  change: DagChange,
  dag: Dag,
  node: DagNode,
  path: string,
  stage: Stage,
) {
  const earlier = nodeAt(change.before, earlierPathOf(change, path) ?? '');
  if (earlier === undefined)
    return `The run is already past the new node ${path}, and would skip it.`;
  if (kindOf(earlier) !== kindOf(node))
    return `${path} has become another kind of node, and the run has already reached it.`;
  const edge = newEdgeInto(change, dag, path, stage);
  if (edge === undefined) return undefined;
  const from = pathIn(parentOf(path), edge.from);
  return earlierPathOf(change, from) === undefined
    ? `The new node ${from} comes before ${path}, which the run has reached, so it would be ` +
        'skipped.'
    : `The edge from ${from} to ${path} is new or changed, and the run has already reached ${path}.`;
}

/**
 * Applies the same check to all nodes of a finished sub-DAG. Finished rounds and items are ignored, or no
 * change could ever reach a run that stays in its loop.
 */
function incompatibilityOfEndedCall(
  change: DagChange,
  { dag: name, each, repeat }: DagNode,
  path: string,
): string | undefined {
  const dag =
    name === undefined || (each ?? repeat) !== undefined ? undefined : change.now.dagOf(name);
  for (const node of dag?.nodes ?? []) {
    const inner = pathIn(path, node.id);
    const incompatibility =
      dag &&
      (incompatibilityOfPassed(change, dag, node, inner, 'ended') ??
        incompatibilityOfEndedCall(change, node, inner));
    if (incompatibility !== undefined) return incompatibility;
  }
  return undefined;
}

/**
 * Why a list or a loop that is in progress cannot continue.
 * @param begun how many of its calls are in progress
 */
function incompatibilityOfUnfinished(earlier: DagNode, node: DagNode, path: string, begun: number) {
  const [placesBefore, places] = [earlier, node].map(
    ({ concurrency = FLOW_LIMITS.concurrencyDefault }) => concurrency,
  );
  const listOf = ({ each = '', arguments: args = {} }: DagNode): string =>
    canonicalJson([each, Object.hasOwn(args, each) ? args[each] : null]);
  if (earlier.eachKey !== node.eachKey)
    return `The "eachKey" of the unfinished list ${path} has changed.`;
  if (listOf(earlier) !== listOf(node))
    return `The unfinished list ${path} would get different items.`;
  if (earlier.repeat?.into !== node.repeat?.into)
    return `The "into" of the unfinished loop ${path} has changed.`;
  // With a lower concurrency, a segment would end before reaching the later items, and lose their progress.
  if (node.each !== undefined && places !== placesBefore && begun > (places ?? 0))
    return `${begun} items of ${path} have begun, which is more than its new "concurrency".`;
  return undefined;
}

export interface Passage {
  /** The run's outcomes, without those of skipped nodes that may run after the change. */
  readonly outcomes: GivenOutcomes;
  /** The calls of DAGs that the next segment walks. */
  readonly calls: readonly DagCall[];
  readonly incompatibility: string | undefined;
}

/** @param given the run's outcomes, by their paths in the new DAG */
export function passageThrough(change: DagChange, given: GivenOutcomes): Passage {
  const outcomes = new Map(given);
  const reached = [...given].flatMap(([path, outcome]) =>
    outcome.status === 'returned' && outcome.isMock === true ? [] : path.replace(/:\w+$/u, ''),
  );
  const begun = new Set(reached.flatMap((path) => [path, ...outerPathsOf(path)]));
  const itemsOf = Map.groupBy(begun, (path) => ITEM.exec(path)?.groups?.['node']);
  const hasEnded = (call: string): boolean =>
    (outcomes.get(call)?.status ?? 'waiting') !== 'waiting';
  const calls: DagCall[] = [{ dag: change.now.dag, prefix: '' }];

  const incompatibilityAt = ({ dag, prefix }: DagCall, node: DagNode): string | undefined => {
    const call = prefix + node.id;
    const [path, status] = [nodePathOf(call), outcomes.get(call)?.status];
    const undecided = dag.edges.find(({ from, to }) => to === node.id && !hasEnded(prefix + from));
    if (status === 'skipped') {
      if (undecided ?? newEdgeInto(change, dag, path, 'skipped')) outcomes.delete(call);
      return undefined;
    }
    const stage = status === undefined ? 'open' : status === 'waiting' ? 'waiting' : 'ended';
    const open = (itemsOf.get(call) ?? []).filter((item) => !hasEnded(item));
    const earlier = nodeAt(change.before, earlierPathOf(change, path) ?? '');
    const incompatibility =
      incompatibilityOfPassed(change, dag, node, path, stage) ??
      (undecided &&
        `${undecided.from} has not run, and now comes before ${path}, which the run has reached.`) ??
      (stage === 'open' && earlier
        ? incompatibilityOfUnfinished(earlier, node, path, open.length)
        : undefined) ??
      (stage === 'ended' ? incompatibilityOfEndedCall(change, node, path) : undefined);
    const inner =
      stage === 'open' && node.dag !== undefined ? change.now.dagOf(node.dag) : undefined;
    if (inner !== undefined)
      for (const callPath of (node.each ?? node.repeat) === undefined ? [call] : open)
        calls.push({ dag: inner, prefix: `${callPath}/` });
    return incompatibility;
  };

  for (const call of calls) {
    const nodes = new Map(call.dag.nodes.map((node) => [node.id, node]));
    for (const id of topologicalOrder(call.dag)) {
      const node = begun.has(call.prefix + id) ? nodes.get(id) : undefined;
      const incompatibility = node && incompatibilityAt(call, node);
      if (incompatibility !== undefined) return { outcomes, calls, incompatibility };
    }
  }
  return { outcomes, calls, incompatibility: undefined };
}
