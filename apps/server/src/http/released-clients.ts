/**
 * The rows of a list or a status for a request that names no contract version (docs/events.md#versions).
 */
import type { IncomingHttpHeaders } from 'node:http';
import { CONTRACT_HEADER, type HttpTrigger, releasedValues } from '@stormglass/contract';
import type { Dag, DagEdge, DagNode } from '@stormglass/core';

/** An operation that uses this file lists the header, which also puts it into `Vary`. */
export const contractHeader = {
  name: 'Stormglass-Contract',
  description:
    "The client's contract version. Without it, rows with a value that is newer than version 16 are left out. " +
    'Below 18, so are DAGs with a sub-DAG or an edge without a parameter, and below 19 those with a wait. ' +
    'Without it or below 20, so are Python functions.',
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

const REQUIRED_EDGES_CONTRACT = 20;

const endsOf = ({ from, to, parameter }: DagEdge): string => JSON.stringify([from, to, parameter]);

/**
 * An older client drops `required` from a DAG that it reads. When it saves that DAG, each edge keeps what the
 * stored one with the same ends says, preferring one with the same condition.
 */
export function withStoredRequired(
  headers: IncomingHttpHeaders,
  edges: readonly DagEdge[],
  stored: Graph | undefined,
): DagEdge[] {
  const isOlder = Number(headers[CONTRACT_HEADER]) < REQUIRED_EDGES_CONTRACT;
  const byEnds = Map.groupBy(isOlder ? (stored?.edges ?? []) : [], endsOf);
  const sent = Map.groupBy(isOlder ? edges : [], endsOf);
  return edges.map((edge) => {
    const alike = byEnds.get(endsOf(edge));
    if (alike === undefined) return edge;
    const isOnly = alike.length === 1 && sent.get(endsOf(edge))?.length === 1;
    const required =
      edge.required ?? alike.find(({ when }) => isOnly || when === edge.when)?.required;
    return required === undefined ? edge : { ...edge, required };
  });
}

const SETTINGS_CONTRACT = 20;

type Settings = Pick<Dag, 'onFailure' | 'limits'>;

/** An older client drops `onFailure` and `limits` from what it reads, so they stay when it saves. */
export function withStoredSettings<Body extends Settings>(
  headers: IncomingHttpHeaders,
  body: Body,
  stored: Settings | undefined,
): Body {
  const isOlder = Number(headers[CONTRACT_HEADER]) < SETTINGS_CONTRACT;
  if (!isOlder) return body;
  const { onFailure = stored?.onFailure, limits = stored?.limits } = body;
  return { ...body, ...(onFailure && { onFailure }), ...(limits && { limits }) };
}

const WAIT_CORS_CONTRACT = 20;

/** An older client drops the `cors` of a wait, so each wait keeps that of the stored one with its id. */
export function withStoredCors(
  headers: IncomingHttpHeaders,
  nodes: readonly DagNode[],
  stored: Graph | undefined,
): DagNode[] {
  const isOlder = Number(headers[CONTRACT_HEADER]) < WAIT_CORS_CONTRACT;
  const byId = new Map(isOlder ? stored?.nodes?.map(({ id, wait }) => [id, wait?.cors]) : []);
  return nodes.map((node) => {
    const cors = byId.get(node.id);
    return node.wait && cors ? { ...node, wait: { cors, ...node.wait } } : node;
  });
}

const ENDPOINT_OPTIONS_CONTRACT = 20;

type Endpoint = { readonly http?: Pick<HttpTrigger, 'rollbackOn5xx' | 'stream'> | undefined };

/** An older client drops `rollbackOn5xx` and `stream` from what it reads, so they stay when it saves. */
export function withStoredOptions<Body extends Endpoint>(
  headers: IncomingHttpHeaders,
  body: Body,
  stored: Endpoint | undefined,
): Body {
  const isOlder = Number(headers[CONTRACT_HEADER]) < ENDPOINT_OPTIONS_CONTRACT;
  if (!isOlder || body.http === undefined) return body;
  const { rollbackOn5xx, stream } = { ...stored?.http, ...body.http };
  const http = {
    ...body.http,
    ...(rollbackOn5xx !== undefined && { rollbackOn5xx }),
    ...(stream !== undefined && { stream }),
  };
  return { ...body, http };
}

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

/** Moves the conditions that the client would refuse to `newerConditions`, where a person with curl still sees them. */
export function withReadableConditions<Status extends WithConditions>(
  headers: IncomingHttpHeaders,
  status: Status,
): Omit<Status, 'conditions'> & Readonly<Record<'conditions' | 'newerConditions', unknown>> {
  const { readable, newer } = Object.groupBy(status.conditions ?? [], ({ type }) =>
    isReadable(headers, 'condition', type) ? 'readable' : 'newer',
  );
  return { ...status, conditions: readable, newerConditions: newer };
}
