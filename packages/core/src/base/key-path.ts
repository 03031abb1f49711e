/**
 * Computes the path from which a call's `cloud.invocation.key` is derived. This is the call's own path,
 * unless a list names its items with `eachKey` or a node was renamed before a retry.
 */
import type { CallId } from './call-id.ts';

/** Maps one node path to another. Both are without indexes, such as `ship/label`. */
export type NodeMoves = ReadonlyMap<string, string>;

/** Matches what follows the id in one part of a path: an index, or the state of a call in a checkpoint. */
const SUFFIX = /[[:].*$/u;

/** The node that a call belongs to: `ship/label` for `ship[2]/label`. */
export const nodePathOf = (path: string): string =>
  path
    .split('/')
    .map((part) => part.replace(SUFFIX, ''))
    .join('/');

/**
 * Applies the longest matching entry of `moves` to a path. Each index stays at the same distance from the
 * innermost moved node.
 */
export function movedPath(path: string, moves: NodeMoves): string {
  if (moves.size === 0) return path;
  const parts = path.split('/');
  const ids = nodePathOf(path).split('/');
  for (let depth = parts.length; depth > 0; depth -= 1) {
    const to = moves.get(ids.slice(0, depth).join('/'))?.split('/');
    if (to === undefined) continue;
    const suffixAt = (at: number): string =>
      SUFFIX.exec(parts[depth - to.length + at] ?? '')?.[0] ?? '';
    return [...to.map((id, at) => id + suffixAt(at)), ...parts.slice(depth)].join('/');
  }
  return path;
}

function namedPathOf({ path, item }: CallId): string {
  if (item === undefined) return path;
  const { list, index, name } = item;
  const outer = namedPathOf(list.id);
  if (name === undefined && outer === list.id.path) return path;
  const rest = path.slice(`${list.id.path}[${index}]`.length);
  return `${outer}[${name === undefined ? index : `=${encodeURIComponent(name.toWellFormed())}`}]${rest}`;
}

/**
 * This computation must never change: a run that is retried after an upgrade must get the same keys as
 * before.
 * @param keyNames maps each renamed node to its original path
 */
export const keyPathOf = (call: CallId, keyNames: NodeMoves | undefined): string =>
  keyNames === undefined ? namedPathOf(call) : movedPath(namedPathOf(call), keyNames);
