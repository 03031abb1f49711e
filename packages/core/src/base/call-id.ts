/**
 * Names one call within an attempt. A node may make many: one for each item, round, retry and nested node.
 */
import type { NodeId } from './ids.ts';

export interface CallId {
  /** The node of the run's own DAG that makes the call. The scheduler knows only these. */
  readonly node: NodeId;
  /** The call's name in events and errors, such as `ship/label` or `reserve[3]`. Its retries share it. */
  readonly path: string;
  /** Counts from 0 in each attempt. */
  readonly retry: number;
  /** The path with `~n` after each part that is in its nth retry. Unique in the attempt. */
  readonly name: string;
}

export const callIdOf = (node: NodeId): CallId => ({ node, path: node, retry: 0, name: node });

/** @param part such as `/label` or `[3]` */
export const nestedCallId = ({ node, path, name }: CallId, part: string): CallId => ({
  node,
  path: path + part,
  retry: 0,
  name: name + part,
});

/** @param first the call before any retry */
export const retriedCallId = (first: CallId, retry: number): CallId =>
  retry === 0 ? first : { ...first, retry, name: `${first.name}~${retry}` };

export const pathOfCallName = (name: string): string => name.replaceAll(/~\d+/gu, '');

/** The node of the run's own DAG that a path begins with. */
export function topNodeOf(path: string): NodeId {
  const end = path.search(/[/[]/u);
  return end === -1 ? path : path.slice(0, end);
}

export const isNestedPath = (path: string): boolean => topNodeOf(path) !== path;

/**
 * The paths above this one, the nearest first. Not each is a call: `take/price[0]` is the first call of
 * `price` that `take` invokes, and nothing runs as `take/price`.
 */
export const outerPathsOf = (path: string): string[] =>
  Array.from(path.matchAll(/[/[]/gu), ({ index }) => path.slice(0, index)).toReversed();
