/** The addresses of the studio's screens. */
import { type Query, queryText } from '@stormglass/client';
import { type InvocationStatus, isPathSafeKey } from '@stormglass/contract';
import type { DagName, InvocationId, Key, WorkerId } from '@stormglass/core';
import { withoutSpace } from './space-address.ts';

export const dagAddress = (dag: DagName): string => `/d/${encodeURIComponent(dag)}`;

/** A DAG that was opened from others, the outermost first. Its title leads back to them. */
export const subDagAddress = (dag: DagName, from: readonly DagName[]): string =>
  dagAddress(dag) + queryText({ from: from.length === 0 ? undefined : from.join(',') });

export const outerDagsOf = (search: string): readonly DagName[] =>
  new URLSearchParams(search).get('from')?.split(',') ?? [];

export const liveAddress = (dag: DagName): string => `${dagAddress(dag)}/live`;

/** The editor with the dialog of the DAG's settings open. */
export const dagSettingsAddress = (dag: DagName): string => `${dagAddress(dag)}?open=settings`;

/** Edit, with a run on its canvas if one is named. */
export const editAddress = (dag: DagName, run?: InvocationId, query: Query = {}): string =>
  dagAddress(dag) + queryText({ run, ...query });

/** The page of a DAG's run. */
export const runAddress = (dag: DagName, invocation: InvocationId): string =>
  `${dagAddress(dag)}/r/${encodeURIComponent(invocation)}`;

export const runsAddress = (filters: Query): string => `/runs${queryText(filters)}`;

/** Step at a run's lost update or skew, beside the other run; with `key`, that key's. */
export const whyAddress = (run: InvocationId, key?: Key): string =>
  `/runs/${encodeURIComponent(run)}/why${queryText({ key })}`;

/**
 * @param b a run's id, or `draft` or `published` for a replay of `a`
 * @param draft the tag under which the browser keeps that draft
 */
export const compareAddress = (a: InvocationId, b: string, draft?: string): string =>
  `/compare${queryText({ a, b, draft })}`;

export const reachAddress = (key: Key, etag: string): string => `/reach${queryText({ key, etag })}`;

export const workerAddress = (worker: WorkerId): string =>
  `/cluster/workers/${encodeURIComponent(worker)}`;

export type ListedRun = Pick<InvocationStatus, 'invocation' | 'dag' | 'function'>;

/** The address of a run of a DAG or a function. With `t` in the query it opens Step. */
export function listedRunAddress(run: ListedRun, query: Query = {}): string {
  return `${subjectAddress(subjectOf(run))}/r/${encodeURIComponent(run.invocation)}${queryText(query)}`;
}

/** The DAG or function that the top bar is about. */
export interface Subject {
  readonly kind: 'dag' | 'function';
  readonly name: string;
}

export const subjectOf = (run: ListedRun): Subject =>
  run.dag === undefined
    ? { kind: 'function', name: run.function ?? '' }
    : { kind: 'dag', name: run.dag };

export const subjectAddress = ({ kind, name }: Subject): string =>
  `/${kind === 'dag' ? 'd' : 'f'}/${encodeURIComponent(name)}`;

export const functionAddress = (name: string): string => subjectAddress({ kind: 'function', name });

/** The editor or the function's page, whose workbench takes this run's inputs. With `node` it opens there. */
export const workbenchAddress = (run: ListedRun, node?: string): string =>
  subjectAddress(subjectOf(run)) + queryText({ node: run.dag && node, inputs: run.invocation });

/**
 * A function's code at a line: in the editor if `node` calls it there. `repair` adds that repair's example.
 */
export function codeAddress(
  { dag, node }: { readonly dag: DagName; readonly node: string | undefined },
  place: {
    readonly code: string;
    readonly line?: number | undefined;
    readonly repair?: string | undefined;
  },
): string {
  const page = node === undefined ? functionAddress(place.code) : dagAddress(dag);
  return page + queryText({ node, ...place });
}

/** The tab *Runs* of a DAG or a function. */
export const subjectRunsAddress = (subject: Subject): string => `${subjectAddress(subject)}/runs`;

/** A run's page with its events open. */
export const runEventsAddress = (run: ListedRun): string =>
  listedRunAddress(run, { open: 'events' });

/** The Lab with a DAG as this browser has it, unsaved changes included. */
export const dagLabAddress = (dag: DagName): string => `/lab${queryText({ dag })}`;

export const racesAddress = ({ kind, name }: Subject): string =>
  `/lab${queryText({ [kind]: name, find: 'races' })}`;

export const dagConcurrentAddress = (dag: DagName): string =>
  `/lab${queryText({ dag, find: 'concurrent' })}`;

/** The Lab with a recorded run. `t` and `key` in the query mean the same as in Step. */
export const runLabAddress = (run: InvocationId, query: Query = {}): string =>
  `/lab${queryText({ run, ...query })}`;

/** The Lab with two recorded runs, in an order in which `run` misses the other's write of `key`. */
export const pairLabAddress = (run: InvocationId, other: InvocationId, key: Key): string =>
  runLabAddress(run, { with: other, key });

/** Lessons belong to no space, and are a page of their own. */
export const lessonAddress = (id: string, step?: string | number): string =>
  `/learn/${encodeURIComponent(id)}${queryText({ step })}`;

const KEY_PREFIX = '/keys/';

/** The history state with which the list of keys opens ready for typing. */
export const SEARCHING = 'searching';

/** With `etag` the page opens at that version, with the reads of `run` marked. */
export const keyAddress = (key: Key, etag?: string, run?: InvocationId): string =>
  isPathSafeKey(key)
    ? `${KEY_PREFIX}${encodeURIComponent(key)}${queryText({ version: etag, run })}`
    : `/key${queryText({ name: key, version: etag, run })}`;

/** Takes the raw `location.pathname`: the router's path is partly decoded and confuses `%2F` with `%252F`. */
export function keyOfPath(path: string): Key {
  const text = withoutSpace(path).slice(KEY_PREFIX.length);
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/** Without a subject, the triggers of all DAGs and functions. */
export const triggersAddress = (subject?: Subject, query: Query = {}): string =>
  `${subject === undefined ? '' : subjectAddress(subject)}/triggers${queryText(query)}`;

/** @param page the path of a file below `docs`, without its extension */
export const keysAddress = (prefix: string): string => `/keys${queryText({ prefix })}`;

export const manualAddress = (page: string): string => `/manual/${page}`;

export const FUNCTIONS_ADDRESS = '/functions';
export const DELETED_ADDRESS = '/deleted';
export const SETTINGS_ADDRESS = '/settings';
export const NODES_ADDRESS = '/cluster';
export const SCALING_ADDRESS = '/cluster/scaling';

export const versionsAddress = (
  kind: 'dag' | 'function',
  name: string,
  query: Query = {},
): string => `${subjectAddress({ kind, name })}/versions${queryText(query)}`;
