/**
 * Refuses a deploy whose rename matches no node of the runs to be moved. Otherwise all those runs would stay
 * on the old version while the new code is live.
 */
import { type Failure, nearestName } from '@stormglass/core';
import { distance } from 'fastest-levenshtein';
import { shown } from '../service/json-values.ts';
import { nodeAt, type NodeTree, parentOf } from '../runs/renamed-nodes.ts';

interface Trees {
  /** The DAGs as the waiting runs have them. */
  readonly waiting: readonly NodeTree[];
  /** The DAGs of the space before the deploy. */
  readonly deployed: readonly NodeTree[];
  /** The DAGs of the waiting runs as they will be after the deploy. */
  readonly next: readonly NodeTree[];
}

function* pathsIn(tree: NodeTree, dag = tree.dag, prefix = ''): Generator<string, undefined> {
  for (const { id, dag: name } of dag.nodes) {
    yield prefix + id;
    const inner = name === undefined ? undefined : tree.dagOf(name);
    if (inner !== undefined) yield* pathsIn(tree, inner, `${prefix}${id}/`);
  }
}

const has = (trees: readonly NodeTree[], path: string | null): boolean =>
  path !== null && trees.some((tree) => nodeAt(tree, path) !== undefined);

const idIn = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

/** Suggests a correction for a rename that has a typo, or that omits the path of the enclosing nodes. */
function meantBy(from: string, to: string | null, { waiting, next }: Trees): string | undefined {
  // Only a node that the deploy takes away needs a rename.
  const paths = [...new Set(waiting.flatMap((tree) => [...pathsIn(tree)]))].filter(
    (path) => !has(next, path),
  );
  const inner = paths.find((path) => path.endsWith(`/${from}`));
  if (inner !== undefined)
    return `${inner}=${to === null ? '' : inner.slice(0, -from.length) + to}`;
  const near = nearestName(idIn(from), paths.map(idIn), distance);
  const path = paths.find((candidate) => idIn(candidate) === near);
  if (path === undefined) return undefined;
  return `${path}=${to === null ? '' : [parentOf(path), idIn(to)].filter(Boolean).join('/')}`;
}

/**
 * Checks the renames. A script may pass the same rename to every deploy, so a rename is allowed if it was
 * already applied, or if it concerns a DAG without waiting runs.
 */
export function checkUnmatchedRenames(
  renamed: readonly (readonly [from: string, to: string | null])[],
  trees: Trees,
): Failure | undefined {
  const { waiting, deployed } = trees;
  for (const [from, to] of waiting.length === 0 ? [] : renamed) {
    if (has(waiting, from) || has(waiting, to)) continue;
    const meant = meantBy(from, to, trees);
    const isInner = meant?.split('=')[0]?.endsWith(`/${from}`) === true;
    if (!isInner && (to === null || has(deployed, from) || has(deployed, to))) continue;
    const advice =
      meant === undefined
        ? 'A node of a sub-DAG has a path, such as loop/reply.'
        : `Did you mean ${meant}?`;
    const detail = `No waiting run has the node ${shown(from)}, which is renamed. ${advice} Nothing was deployed.`;
    return { type: 'unknown-node', node: from, detail };
  }
  return undefined;
}
