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
  /** The innermost item of a list that the call is, or lies in. */
  readonly item?: ListItem | undefined;
  /** The path of the outermost call that has a `retry`, if it is such a call or lies in one. */
  readonly retriedIn?: string | undefined;
}

export interface ListItem {
  readonly list: ListOfItems;
  readonly index: number;
  /** Its value at the list's `eachKey`. */
  readonly name: string | undefined;
}

/** A list as one executor knows it in one attempt. */
export interface ListOfItems {
  readonly id: CallId;
  readonly eachKey: string | undefined;
  /** The digests of all its items. Most lists are never asked for them. */
  readonly digests: () => string;
  /** The run's gateway has them. */
  isTold: boolean;
}

export const callIdOf = (node: NodeId): CallId => ({
  node,
  path: node,
  retry: 0,
  name: node,
  item: undefined,
  retriedIn: undefined,
});

/**
 * @param part such as `/label` or `[3]`
 * @param item if the call is an item itself
 */
export const nestedCallId = (outer: CallId, part: string, item = outer.item): CallId => ({
  node: outer.node,
  path: outer.path + part,
  retry: 0,
  name: outer.name + part,
  item,
  retriedIn: outer.retriedIn,
});

/** @param first the call before any retry */
export const retriedCallId = (first: CallId, retry: number): CallId => ({
  ...first,
  retry,
  name: retry === 0 ? first.name : `${first.name}~${retry}`,
  retriedIn: first.retriedIn ?? first.path,
});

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

/** `cloud.invocation.key` is the id of the family's first run, a hyphen, and this hash. */
const CALL_KEY_END = /^[\da-v]{24}/u;

/** An idempotency key without the `cloud.invocation.key` that it may contain. */
export function withoutCallKey(key: string, firstRun: string): string {
  const at = key.indexOf(`${firstRun}-`);
  const rest = at < 0 ? '' : key.slice(at + firstRun.length + 1);
  return CALL_KEY_END.test(rest) ? key.slice(0, at) + rest.replace(CALL_KEY_END, '') : key;
}
