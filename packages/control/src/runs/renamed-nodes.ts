/**
 * Fits a retry or a move to a DAG whose nodes have changed (docs/guides/waits.md#a-retry-after-a-change).
 * A node that has committed or sent a request keeps its outcomes and idempotency keys under its new path, and
 * is never called again by accident.
 */
import type { Rerun } from '@stormglass/contract';
import {
  calleeKindOf,
  calleeOf,
  type Dag,
  type DagNode,
  fail,
  type Failure,
  functionsCalledBy,
  movedPath,
  type NodeMoves,
  nodePathOf,
  outerPathsOf,
  type Result,
  succeed,
  withSubDags,
} from '@stormglass/core';
import { type ActedNode, type GivenOutcomes, parseFamilyKeys } from '@stormglass/runtime';
import type { InvocationTarget } from '../protocol/program.ts';
import type { PastRun } from '../protocol/run-topics.ts';
import { currentPathOf } from './former-paths.ts';
import { shown } from '../service/json-values.ts';

type Nodes = Pick<Dag, 'nodes'>;

/** The new path for each node that has moved, or `null` for one that is gone. */
export type Renamed = Readonly<Record<string, string | null>>;

/** A DAG with its sub-DAGs. */
export interface NodeTree<Shape extends Nodes = Nodes> {
  readonly dag: Shape;
  readonly dagOf: (name: string) => Shape | undefined;
}

export interface RetryTarget extends NodeTree {
  /** The current name of a function or DAG that may have been renamed. */
  readonly nameOf: (kind: 'function' | 'dag', name: string) => string;
}

export interface FittedRetry {
  readonly given: GivenOutcomes;
  readonly family: string | undefined;
  /** A node that is gone has no new path. */
  readonly pathOf: (earlier: string) => string | undefined;
}

/** A function runs as a single node that has its name. */
export const dagOfFunction = (name: string): Dag => ({
  ...{ name, version: 0, edges: [] },
  nodes: [{ id: name, function: name }],
});

export const dagOfTarget = (target: InvocationTarget): Dag =>
  target.kind === 'dag' ? target.dag : dagOfFunction(target.name);

/** @param dags a DAG, followed by its sub-DAGs */
export const treeOf = (dags: readonly Dag[]): NodeTree => ({
  dag: dags[0] ?? { nodes: [] },
  dagOf: (name) => dags.find((dag) => dag.name === name),
});

/** The nodes from the outermost to the one at the path. It is shorter than the path if a node is missing. */
function nodesAlong({ dag, dagOf }: NodeTree, path: string): DagNode[] {
  const found: DagNode[] = [];
  let inner: Nodes | undefined = dag;
  for (const id of path.split('/')) {
    const node: DagNode | undefined = inner?.nodes.find((candidate) => candidate.id === id);
    if (node === undefined) break;
    found.push(node);
    inner = node.dag === undefined ? undefined : dagOf(node.dag);
  }
  return found;
}

export const nodeAt = (tree: NodeTree, path: string): DagNode | undefined =>
  nodesAlong(tree, path)[path.split('/').length - 1];

const functionsOf = ({ dagOf }: NodeTree, { dag, function: own }: DagNode): string[] =>
  dag === undefined
    ? [own ?? []].flat()
    : [...new Set([...withSubDags([dag], dagOf).values()].flatMap(functionsCalledBy))];

/** The nodes of the calls at these paths. A call of `cloud.invoke` belongs to the node that has made it. */
function actedAt(tree: NodeTree, paths: readonly string[]): [string, ActedNode][] {
  return [...new Set(paths.map(nodePathOf))].flatMap((path) => {
    const along = nodesAlong(tree, path);
    const node = along.at(-1);
    const isWhole = node?.function !== undefined || along.length === path.split('/').length;
    if (node === undefined || node.wait !== undefined || !isWhole) return [];
    const acted = {
      kind: calleeKindOf(node),
      name: calleeOf(node),
      functions: functionsOf(tree, node),
    };
    return [[along.map(({ id }) => id).join('/'), acted]];
  });
}

export const hasCallAt = (tree: NodeTree, path: string): boolean =>
  actedAt(tree, [path]).length > 0;

/** The nodes that call one of the functions, each with its path. */
function* callersOf(
  tree: NodeTree,
  functions: ReadonlySet<string>,
  { nodes }: Nodes = tree.dag,
  prefix = '',
): Generator<readonly [string, string], undefined> {
  for (const node of nodes) {
    if (!functionsOf(tree, node).some((name) => functions.has(name))) continue;
    const inner = node.dag === undefined ? undefined : tree.dagOf(node.dag);
    if (inner === undefined) yield [prefix + node.id, calleeOf(node)];
    else yield* callersOf(tree, functions, inner, `${prefix}${node.id}/`);
  }
}

export const parentOf = (path: string): string => path.slice(0, Math.max(0, path.lastIndexOf('/')));

const isInLoop = (tree: NodeTree, path: string): boolean =>
  nodesAlong(tree, parentOf(path)).some(({ each, repeat }) => (each ?? repeat) !== undefined);

function checkMoves(moves: NodeMoves, before: NodeTree, now: NodeTree): Failure | undefined {
  const taken = new Set<string>();
  for (const [from, to] of moves) {
    const invalid = (detail: string): Failure => ({ type: 'invalid-request', node: to, detail });
    if (nodeAt(now, to) === undefined) {
      const detail = `"renamed" names the new node ${shown(to)}, which the DAG does not have.`;
      return { type: 'unknown-node', node: to, detail };
    }
    if (taken.has(to))
      return invalid(
        `"renamed" maps two nodes to ${to}, which can keep the keys of only one of them.`,
      );
    taken.add(to);
    if (
      (isInLoop(before, from) || isInLoop(now, to)) &&
      movedPath(parentOf(from), moves) !== parentOf(to)
    )
      return invalid(
        `${from} cannot keep its keys as ${to}, since it has entered or left a list or a loop.`,
      );
  }
  return undefined;
}

/**
 * The names used in idempotency keys after the moves. A new node at another node's former path gets a fresh
 * name, so that it does not inherit that node's keys.
 */
function keyNamesAfter(earlier: NodeMoves, moves: NodeMoves, gone: readonly string[]): NodeMoves {
  const names = new Map(Array.from(earlier, ([path, first]) => [movedPath(path, moves), first]));
  for (const [from, to] of moves) names.set(to, movedPath(from, earlier));
  const targets = new Set(moves.values());
  const used = new Set([...earlier.values(), ...names.values()]);
  for (const path of [...moves.keys(), ...gone.map((one) => movedPath(one, moves))]) {
    if (targets.has(path)) continue;
    let fresh = `${path}+`;
    while (used.has(fresh)) fresh += '+';
    used.add(fresh);
    names.set(path, fresh);
  }
  return names;
}

/**
 * Rewrites `renamed` to the failed run's paths, so a caller need not know which entries an earlier retry
 * applied.
 */
function byCurrentPaths(
  renamed: Renamed,
  family: string | undefined,
  exists: (path: string) => boolean,
): Renamed {
  const left = new Map(parseFamilyKeys(family).keyNames);
  return Object.fromEntries(
    Object.entries(renamed).flatMap(([from, to]): [string, string | null][] => {
      if (exists(from) || !left.has(from)) return [[from, to]];
      const now = currentPathOf(family, from, exists);
      return now === to || (to === null && !exists(now)) ? [] : [[now, to]];
    }),
  );
}

/**
 * @param given the outcomes that the retry would begin with, by their paths in the failed run
 * @param holder the part of the request that has `renamed`
 */
export function fitRetry(
  { renamed: asked = {} }: Pick<Rerun, 'renamed'>,
  past: Pick<PastRun, 'dags' | 'family' | 'senders'>,
  given: GivenOutcomes,
  now: RetryTarget,
  holder = '"rerun"',
): Result<FittedRetry> {
  const { dags = [], senders = [] } = past;
  const before = treeOf(dags);
  const family = parseFamilyKeys(past.family);
  const committed = [...given].flatMap(([path, outcome]) =>
    outcome.status === 'returned' && outcome.isMock !== true ? path : [],
  );
  const acted = new Map([
    ...family.acted,
    ...actedAt(before, [...committed, ...family.senders, ...senders]),
  ]);
  const exists = (path: string): boolean =>
    dags.length === 0 || acted.has(path) || nodeAt(before, path) !== undefined;
  const renamed = byCurrentPaths(asked, past.family, exists);
  const entries = Object.entries(renamed);
  const [unknown] = entries.find(([path]) => !exists(path)) ?? [];
  if (unknown !== undefined) {
    const detail = `"renamed" names the node ${shown(unknown)}, which the failed run did not have.`;
    return fail({ type: 'unknown-node', node: unknown, detail });
  }
  const moves = new Map(
    entries.flatMap(([from, to]) => (to === null ? [] : [[from, to] as const])),
  );
  const gone = entries.flatMap(([from, to]) => (to === null ? from : []));
  const wrong = checkMoves(moves, before, now);
  if (wrong !== undefined) return fail(wrong);
  const targets = new Set(moves.values());
  const pathOf = (earlier: string): string | undefined => {
    const own = nodePathOf(earlier);
    const nearest = [own, ...outerPathsOf(own)].find(
      (one) => Object.hasOwn(renamed, one) || targets.has(one),
    );
    return nearest === undefined || moves.has(nearest) ? movedPath(earlier, moves) : undefined;
  };
  const moved = <T>(all: Iterable<readonly [string, T]>): Map<string, T> =>
    new Map(
      [...all].flatMap(([path, outcome]) =>
        [pathOf(path) ?? []].flat().map((to) => [to, outcome] as const),
      ),
    );
  const [outcomes, stillActed] = [moved(given), moved(acted)];

  const back = new Map(Array.from(moves, ([from, to]) => [to, from]));
  const calls = (node: DagNode | undefined, kind: ActedNode['kind'], name: string): boolean =>
    node !== undefined &&
    calleeKindOf(node) === kind &&
    now.nameOf(kind, calleeOf(node)) === now.nameOf(kind, name);
  const isNew = ([path, name]: readonly [string, string]): boolean => {
    const earlier = movedPath(path, back);
    const wasThere =
      pathOf(earlier) === path &&
      (calls(nodeAt(before, earlier), 'function', name) || acted.has(earlier));
    return (
      !wasThere &&
      !targets.has(path) &&
      ![path, ...outerPathsOf(path)].some((one) => outcomes.has(one))
    );
  };
  for (const [path, { kind, name, functions }] of stillActed) {
    if (targets.has(path) || calls(nodeAt(now, path), kind, name)) continue;
    const again = callersOf(
      now,
      new Set(functions.map((functionName) => now.nameOf('function', functionName))),
    ).find(isNew);
    if (again === undefined) continue;
    const earlier = movedPath(path, back);
    const heir = kind === 'dag' ? parentOf(again[0]) || again[0] : again[0];
    const detail =
      `${earlier} committed or sent a request, but no longer exists. The new node ` +
      `${again[0]} would call ${again[1]} again, with new keys. Add "renamed": ` +
      `${JSON.stringify({ [earlier]: heir })} to ${holder}, or ` +
      `${JSON.stringify({ [earlier]: null })} if that call is intended.`;
    return fail({ type: 'retry-does-not-fit', node: earlier, detail });
  }
  const keyNames = [...keyNamesAfter(new Map(family.keyNames), moves, gone)];
  const renames = moves.size === 0 ? family.renames : [...(family.renames ?? []), [...moves]];
  const next = { lists: family.lists, senders: [], acted: [...stillActed], keyNames, renames };
  const isEmpty = next.lists.length + next.acted.length + keyNames.length === 0;
  return succeed({ given: outcomes, family: isEmpty ? undefined : JSON.stringify(next), pathOf });
}
