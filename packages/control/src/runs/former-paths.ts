/**
 * The paths that nodes had before retries and moves renamed them. Links and repeated requests name those.
 */
import { movedPath, type NodeMoves } from '@stormglass/core';
import { parseFamilyKeys } from '@stormglass/runtime';

/** Oldest first. */
const renamesIn = (family: string | undefined): readonly NodeMoves[] =>
  (parseFamilyKeys(family).renames ?? []).map((moves) => new Map(moves));

const through = (path: string, renames: readonly NodeMoves[]): string =>
  renames.reduce((moved, moves) => movedPath(moved, moves), path);

/** Whether a retry or a move has renamed a node, or has said that one is gone. */
export const hasLeftPaths = (family: string | undefined): boolean =>
  parseFamilyKeys(family).keyNames.length > 0;

/** The path of the node that has this path, or has had it last. */
export function currentPathOf(
  family: string | undefined,
  path: string,
  exists: (path: string) => boolean,
): string {
  if (family === undefined || exists(path)) return path;
  const renames = renamesIn(family);
  return renames.map((_, at) => through(path, renames.slice(at))).findLast(exists) ?? path;
}

/** The path, and all that the same wait has had before. */
export function allPathsOf(family: string | undefined, path: string): readonly string[] {
  const paths = [path];
  for (const moves of renamesIn(family).toReversed()) {
    const back = new Map(Array.from(moves, ([from, to]) => [to, from]));
    paths.push(movedPath(paths.at(-1) ?? path, back));
  }
  return [...new Set(paths)];
}

/** Each path that a node has left, with the path that this node has now. */
export function leftPathsOf(family: string | undefined): readonly (readonly [string, string])[] {
  const renames = renamesIn(family);
  return renames
    .flatMap((moves, at) =>
      Array.from(moves.keys(), (from) => [from, through(from, renames.slice(at))] as const),
    )
    .filter(([from, to]) => from !== to);
}
