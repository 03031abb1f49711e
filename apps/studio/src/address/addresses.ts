/** The addresses of the studio's screens. */
import { type Query, queryText } from '@stormglass/client';
import type { InvocationStatus } from '@stormglass/contract';
import type { DagName, InvocationId, Key } from '@stormglass/core';
import { withoutSpace } from './space-address.ts';

export const dagAddress = (dag: DagName): string => `/d/${encodeURIComponent(dag)}`;

export const runAddress = (dag: DagName, invocation: InvocationId): string =>
  `${dagAddress(dag)}/r/${encodeURIComponent(invocation)}`;

export const runsAddress = (filters: Query): string => `/runs${queryText(filters)}`;

export type ListedRun = Pick<InvocationStatus, 'invocation' | 'dag' | 'function'>;

/** The address of a run of a DAG or a function. With `t` in the query it opens Step. */
export function listedRunAddress(run: ListedRun, query: Query = {}): string {
  const path =
    run.dag === undefined
      ? `/f/${encodeURIComponent(run.function ?? '')}/r/${encodeURIComponent(run.invocation)}`
      : runAddress(run.dag, run.invocation);
  return path + queryText(query);
}

/** The Lab with a DAG as this browser has it, unsaved changes included. */
export const dagLabAddress = (dag: DagName): string => `/lab${queryText({ dag })}`;

/** The Lab with a recorded run. `t` and `key` in the query mean the same as in Step. */
export const runLabAddress = (run: InvocationId, query: Query = {}): string =>
  `/lab${queryText({ run, ...query })}`;

const KEY_PREFIX = '/keys/';

/** The history state with which the list of keys opens ready for typing. */
export const SEARCHING = 'searching';

/** With `etag` the page opens at that version, with the reads of `run` marked. */
export const keyAddress = (key: Key, etag?: string, run?: InvocationId): string =>
  `${KEY_PREFIX}${encodeURIComponent(key)}${queryText({ version: etag, run })}`;

/** Takes the raw `location.pathname`: the router's path is partly decoded and confuses `%2F` with `%252F`. */
export function keyOfPath(path: string): Key {
  const text = withoutSpace(path).slice(KEY_PREFIX.length);
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

export const versionsAddress = (
  kind: 'dag' | 'function',
  name: string,
  query: Query = {},
): string =>
  `/${kind === 'dag' ? 'd' : 'f'}/${encodeURIComponent(name)}/versions${queryText(query)}`;
