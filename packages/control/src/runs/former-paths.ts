/**
 * The paths that nodes had before retries and moves renamed them. Links and duplicate requests still use
 * them.
 */
import { movedPath, type NodeMoves } from '@stormglass/core';
import { parseFamilyKeys } from '@stormglass/runtime';

/** Oldest first. */
const renamesIn = (family: string | undefined): readonly NodeMoves[] =>
  (parseFamilyKeys(family).renames ?? []).map((moves) => new Map(moves));

const through = (path: string, renames: readonly NodeMoves[]): string =>
  renames.reduce((moved, moves) => movedPath(moved, moves), path);

/** Whether a retry or a move has renamed or removed a node. */
export const hasLeftPaths = (family: string | undefined): boolean =>
  parseFamilyKeys(family).keyNames.length > 0;

/** The current path of the node that has this path, or that had it most recently. */
export function currentPathOf(
  family: string | undefined,
  path: string,
  exists: (path: string) => boolean,
): string {
  if (family === undefined || exists(path)) return path;
  const renames = renamesIn(family);
  return renames.map((_, at) => through(path, renames.slice(at))).findLast(exists) ?? path;
}

/** The path, and all earlier paths of the same wait. */
export function allPathsOf(family: string | undefined, path: string): readonly string[] {
  const paths = [path];
  for (const moves of renamesIn(family).toReversed()) {
    const back = new Map(Array.from(moves, ([from, to]) => [to, from]));
    paths.push(movedPath(paths.at(-1) ?? path, back));
  }
  return [...new Set(paths)];
}

/** Each former path of a node, paired with that node's current path. */
export function leftPathsOf(family: string | undefined): readonly (readonly [string, string])[] {
  const renames = renamesIn(family);
  return renames
    .flatMap((moves, at) =>
      Array.from(moves.keys(), (from) => [from, through(from, renames.slice(at))] as const),
    )
    .filter(([from, to]) => from !== to);
}
