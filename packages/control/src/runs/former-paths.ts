/**
 * The paths that a wait had before retries and moves renamed its nodes. Links still name those.
 */
import { movedPath, type NodeMoves } from '@stormglass/core';
import { parseFamilyKeys } from '@stormglass/runtime';

/** Oldest first. */
const renamesIn = (family: string | undefined): readonly NodeMoves[] =>
  (parseFamilyKeys(family).renames ?? []).map((moves) => new Map(moves));

const through = (path: string, renames: readonly NodeMoves[]): string =>
  renames.reduce((moved, moves) => movedPath(moved, moves), path);

/** The path of the wait that has this path, or has had it last. */
export function currentPathOf(
  family: string | undefined,
  path: string,
  isWait: (path: string) => boolean,
): string {
  if (family === undefined || isWait(path)) return path;
  const renames = renamesIn(family);
  return renames.map((_, at) => through(path, renames.slice(at))).findLast(isWait) ?? path;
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
