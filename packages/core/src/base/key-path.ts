/**
 * The path from which a call's `cloud.invocation.key` is made. It is the call's own, unless a list names its
 * items or a retry has renamed a node.
 */
import type { CallId } from './call-id.ts';

/** From a node's path to another, both without indexes, such as `ship/label`. */
export type NodeMoves = ReadonlyMap<string, string>;

/** The text behind the id in one part of a path: an index, or the state of a call in a checkpoint. */
const SUFFIX = /[[:].*$/u;

/** The node that a call belongs to: `ship/label` for `ship[2]/label`. */
export const nodePathOf = (path: string): string =>
  path
    .split('/')
    .map((part) => part.replace(SUFFIX, ''))
    .join('/');

/** The path after the innermost of its nodes that has moved. Indexes keep their depth, from the inside. */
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
 * A run that is retried after an upgrade must get the keys that it had, so this may never change.
 * @param keyNames from each renamed node to the path that it first had
 */
export const keyPathOf = (call: CallId, keyNames: NodeMoves | undefined): string =>
  keyNames === undefined ? namedPathOf(call) : movedPath(namedPathOf(call), keyNames);
