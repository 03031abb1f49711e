/**
 * Identifies one call within an attempt. A node can make many calls: one for each item, round, retry and
 * nested node.
 */
import type { NodeId } from './ids.ts';

export interface CallId {
  /** The top-level node that makes the call. The scheduler only knows about top-level nodes. */
  readonly node: NodeId;
  /** The call's name in events and errors, such as `ship/label` or `reserve[3]`. Its retries share it. */
  readonly path: string;
  /** The retry number, counted from 0 in each attempt. */
  readonly retry: number;
  /** The path with `~n` after each part that is in its nth retry. Unique in the attempt. */
  readonly name: string;
  /** The innermost list item that this call belongs to. It may be the call itself. */
  readonly item?: ListItem | undefined;
  /** The path of the outermost call with a `retry` setting, among this call and those that enclose it. */
  readonly retriedIn?: string | undefined;
}

export interface ListItem {
  readonly list: ListOfItems;
  readonly index: number;
  /** The item's value at the list's `eachKey`. */
  readonly name: string | undefined;
}

/** One executor's view of a list during one attempt. */
export interface ListOfItems {
  readonly id: CallId;
  readonly eachKey: string | undefined;
  /** Computes the digests of all items. It is lazy because most lists never need them. */
  readonly digests: () => string;
  /** Whether the digests have been sent to the run's gateway. */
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
 * @param part the path suffix, such as `/label` or `[3]`
 * @param item pass this if the nested call is itself a list item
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
 * The prefixes of a path, longest first. Not every prefix is a call: `take/price[0]` is the first call of
 * `price` that `take` invokes, but nothing runs as `take/price`.
 */
export const outerPathsOf = (path: string): string[] =>
  Array.from(path.matchAll(/[/[]/gu), ({ index }) => path.slice(0, index)).toReversed();

/**
 * Matches the hash that ends `cloud.invocation.key`. The key is the id of the original run (before any
 * retry), a hyphen, and this hash.
 */
const CALL_KEY_END = /^[\da-v]{24}/u;

/** An idempotency key without the `cloud.invocation.key` that it may contain. */
export function withoutCallKey(key: string, firstRun: string): string {
  const at = key.indexOf(`${firstRun}-`);
  const rest = at < 0 ? '' : key.slice(at + firstRun.length + 1);
  return CALL_KEY_END.test(rest) ? key.slice(0, at) + rest.replace(CALL_KEY_END, '') : key;
}
