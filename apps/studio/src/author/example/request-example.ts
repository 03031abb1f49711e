/** The example of a request as an endpoint hands it to the port `request`, and its parts as texts. Pure. */
import type { HttpTrigger } from '@stormglass/contract';
import { parseJsonText } from '@stormglass/core';
import { PARAMETER, parametersIn, takesBody } from '../../base/document/request-paths.ts';
import { isRecord } from '../../base/document/stored-document.ts';

type Members = Readonly<Record<string, unknown>>;

export interface ExampleRequest {
  readonly method: string;
  readonly path: string;
  readonly params: Members;
  readonly query: Members;
  readonly headers: Members;
  /** `null` if there is none. */
  readonly body: unknown;
}

export type Route = Pick<HttpTrigger, 'method' | 'path'>;

export const FIRST_BODY = { id: 1042, total: 640, email: 'ann@example.com' };

const membersOf = (value: unknown): Members => (isRecord(value) ? value : {});

/** Lenient, since a stored example may have only a body, and a run's request has more. */
export function requestIn(text: string | undefined): ExampleRequest {
  const parsed = parseJsonText(text ?? '');
  const { method, path, params, query, headers, body } = membersOf(parsed.ok && parsed.value);
  return {
    method: typeof method === 'string' ? method : 'POST',
    path: typeof path === 'string' ? path : '/',
    params: membersOf(params),
    query: membersOf(query),
    headers: membersOf(headers),
    body: body ?? null,
  };
}

const asText = (value: unknown): string =>
  typeof value === 'string' ? value : JSON.stringify(value);

/**
 * The request as it would reach this route. A GET has no body, so its fields move to the query, where they
 * are texts. They move back for a method with a body.
 */
export function fittedTo(request: ExampleRequest, route: Route | undefined): ExampleRequest {
  if (route === undefined) return request;
  const method = route.method === 'ANY' ? 'POST' : route.method;
  let { body, query } = request;
  const fields = membersOf(body);
  const params = Object.fromEntries(
    parametersIn(route.path).map((name) => [
      name,
      asText(request.params[name] ?? fields[name] ?? 'abc'),
    ]),
  );
  if (!takesBody(method) && body !== null) {
    const own = JSON.stringify(body) === JSON.stringify(FIRST_BODY) ? [] : Object.entries(fields);
    query = { ...Object.fromEntries(own.map(([name, one]) => [name, asText(one)])), ...query };
    body = null;
  } else if (takesBody(method) && !takesBody(request.method)) {
    body = Object.keys(query).length === 0 ? FIRST_BODY : query;
    query = {};
  }
  const path = route.path.replaceAll(PARAMETER, (whole, name: string) =>
    (whole.endsWith('+}') ? encodeURI : encodeURIComponent)(asText(params[name]).toWellFormed()),
  );
  return { method, path, params, query, headers: request.headers, body };
}

const pairsOf = (members: Members): [string, string][] =>
  Object.entries(members).flatMap(([name, value]) =>
    [value].flat().map((one): [string, string] => [name, asText(one)]),
  );

/** `a=1&b=2` */
export const queryText = (query: Members): string => new URLSearchParams(pairsOf(query)).toString();

/** A name that occurs several times gives a list. */
export function queryOf(text: string): Members {
  const pairs = new URLSearchParams(text);
  return Object.fromEntries(
    [...pairs.keys()].map((name) => {
      const all = pairs.getAll(name);
      return [name, all.length > 1 ? all : all[0]];
    }),
  );
}

export const headerLines = (headers: Members): string[] =>
  pairsOf(headers).map(([name, value]) => `${name}: ${value}`);

const HEADER = /^\s*([\w!#$%&'*+.^`|~-]+)\s*:\s*(.*?)\s*$/u;

const linesOf = (text: string): string[] => text.split('\n').filter((line) => line.trim() !== '');

export const headersError = (text: string): string | undefined =>
  linesOf(text).every((line) => HEADER.test(line)) ? undefined : 'One per line, as Name: value.';

export const headersOf = (text: string): Members =>
  Object.fromEntries(
    linesOf(text).map((line) => {
      const [, name = '', value = ''] = HEADER.exec(line) ?? [];
      return [name.toLowerCase(), value];
    }),
  );
