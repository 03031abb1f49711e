/**
 * The rows of a list or a status for a request that names no contract version
 * (docs/reference/events.md#versions).
 */
import type { IncomingHttpHeaders } from 'node:http';
import {
  type BundleImported,
  CONTRACT_HEADER,
  type Draft,
  type EventRecord,
  releasedValues,
  unsetSince,
  withNewerFields,
} from '@stormglass/contract';
import type { Dag } from '@stormglass/core';

/** An operation that uses this file lists the header, which also puts it into `Vary`. */
export const contractHeader = {
  name: 'Stormglass-Contract',
  description:
    "The client's contract version. Without it, rows with a value that is newer than version " +
    '16 are left out. Below 18, DAGs with a sub-DAG or an edge without a parameter are left ' +
    'out, and below 19, DAGs with a wait. Without it or below 20, Python functions are left ' +
    'out. Without it, a trace has no `cache.refused`.',
};

type Enumeration = keyof typeof releasedValues;

const isReadable = (
  headers: IncomingHttpHeaders,
  enumeration: Enumeration,
  value: string | undefined,
): boolean =>
  value === undefined ||
  headers[CONTRACT_HEADER] !== undefined ||
  releasedValues[enumeration].some((released) => released === value);

/**
 * The pieces of the JSON text of a trace's events. A run needs no newer feature to have a refused read, and a
 * client without the header would refuse the whole trace for it.
 */
export function readableEvents(
  headers: IncomingHttpHeaders,
  pieces: readonly string[],
  hasRefusedRead: boolean,
): readonly string[] {
  if (!hasRefusedRead || headers[CONTRACT_HEADER] !== undefined) return pieces;
  const events: readonly EventRecord[] = JSON.parse(pieces.join(''));
  return [JSON.stringify(events.filter(({ kind }) => kind !== 'cache.refused'))];
}

/** The first version whose clients take a node without `function`, and an edge without `parameter`. */
const FLOWS_CONTRACT = 18;
const WAITS_CONTRACT = 19;

export const hasReadableShapes = (
  headers: IncomingHttpHeaders,
  { nodes = [], edges = [] }: Graph,
): boolean => {
  const version = Number(headers[CONTRACT_HEADER]);
  if (nodes.some((node) => node.wait !== undefined)) return version >= WAITS_CONTRACT;
  return (
    version >= FLOWS_CONTRACT ||
    (nodes.every((node) => node.dag === undefined) &&
      edges.every((edge) => edge.parameter !== undefined))
  );
};

/** The body of a save, with the fields of the stored version that its client is too old to know. */
export const withStoredFields = <Body extends object>(
  headers: IncomingHttpHeaders,
  body: Body,
  stored: object | undefined,
): Body => withNewerFields(Number(headers[CONTRACT_HEADER]), body, stored);

const SPARED_CONTRACT = 21;

const EDITIONS_CONTRACT = 22;

export const knowsEditions = (headers: IncomingHttpHeaders): boolean =>
  !(Number(headers[CONTRACT_HEADER]) < EDITIONS_CONTRACT);

/** An older command prints a deploy's answer as it is with `--json`, and scripts may compare that whole. */
export const readableDeploy = (
  headers: IncomingHttpHeaders,
  answer: BundleImported,
): BundleImported => ({
  ...answer,
  ...(Number(headers[CONTRACT_HEADER]) < SPARED_CONTRACT && { spared: undefined }),
  ...(!knowsEditions(headers) && {
    triggerWarnings: undefined,
    indexWarnings: undefined,
    closedPorts: undefined,
    editionChanges: undefined,
  }),
});

/** A definition for a bundle or a draft. An older client refuses one with a setting that it does not know. */
export const readableSettings = <Body extends object>(
  headers: IncomingHttpHeaders,
  body: Body,
): Body => (knowsEditions(headers) ? body : { ...body, ...unsetSince(EDITIONS_CONTRACT) });

export const readableDraft = (headers: IncomingHttpHeaders, { dag, functions }: Draft): Draft => ({
  ...(dag && { dag: readableSettings(headers, dag) }),
  ...(functions && { functions: functions.map((fn) => readableSettings(headers, fn)) }),
});

const INDEXES_CONTRACT = 21;

/** An older client refuses a bundle with a field that it does not know. */
export const readsIndexes = (headers: IncomingHttpHeaders): boolean =>
  !(Number(headers[CONTRACT_HEADER]) < INDEXES_CONTRACT);

const PYTHON_CONTRACT = 20;

export const readsPython = (headers: IncomingHttpHeaders): boolean =>
  Number(headers[CONTRACT_HEADER]) >= PYTHON_CONTRACT;

export const readableFunctions = <T extends { readonly language: string }>(
  headers: IncomingHttpHeaders,
  functions: readonly T[],
): T[] => functions.filter(({ language }) => language !== 'python' || readsPython(headers));

type Graph = Partial<Pick<Dag, 'nodes' | 'edges'>>;

interface Row extends Graph {
  readonly status?: string | undefined;
  readonly consistency?: string | undefined;
}

export const readableRows = <T extends Row>(
  headers: IncomingHttpHeaders,
  rows: readonly T[],
): T[] =>
  rows.filter(
    (row) =>
      isReadable(headers, 'status', row.status) &&
      isReadable(headers, 'consistency', row.consistency) &&
      hasReadableShapes(headers, row),
  );

/**
 * The filter of a paged list whose request has none for this field, so that pages and totals stay right.
 * `undefined` if the client can read all of `values`.
 */
export function readableValues(
  headers: IncomingHttpHeaders,
  enumeration: Enumeration,
  values: readonly string[],
): readonly string[] | undefined {
  const readable = values.filter((value) => isReadable(headers, enumeration, value));
  return readable.length < values.length ? readable : undefined;
}

interface WithConditions {
  readonly conditions?: readonly { readonly type: string }[] | undefined;
}

/**
 * Moves the conditions that the client would refuse to `newerConditions`, where a person with curl still sees
 * them.
 */
export function withReadableConditions<Status extends WithConditions>(
  headers: IncomingHttpHeaders,
  status: Status,
): Omit<Status, 'conditions'> & Readonly<Record<'conditions' | 'newerConditions', unknown>> {
  const { readable, newer } = Object.groupBy(status.conditions ?? [], ({ type }) =>
    isReadable(headers, 'condition', type) ? 'readable' : 'newer',
  );
  return { ...status, conditions: readable, newerConditions: newer };
}
