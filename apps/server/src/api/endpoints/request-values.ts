/**
 * The whole of a request as a function gets it: at a port `request`, or as API Gateway's event.
 */
import { randomUUID } from 'node:crypto';
import { type Content, groupFields } from '../../http/read-content.ts';
import { cookiesOf } from './credentials.ts';
import type { Route } from './route-table.ts';
import { isCredentialName } from '@stormglass/core';

export interface RequestParts {
  readonly method: string;
  /** As it came, without the query and the prefix of a space. */
  readonly path: string;
  readonly queryText: string;
  readonly params: ReadonlyMap<string, string>;
  readonly query: () => ReadonlyMap<string, unknown>;
  /** Without the server's credentials. */
  readonly headers: () => ReadonlyMap<string, string>;
}

/** Computes a value at its first use. */
export function lazily<T>(make: () => T): () => T {
  let made: { readonly value: T } | undefined;
  return () => (made ??= { value: make() }).value;
}

export const parseQuery = (text: string): ReadonlyMap<string, unknown> =>
  groupFields(new URLSearchParams(text));

export function requestText(parts: RequestParts, { body = 'null', text, bytes }: Content): string {
  const head = JSON.stringify({
    method: parts.method,
    path: parts.path,
    params: Object.fromEntries(parts.params),
    query: Object.fromEntries(parts.query()),
    headers: Object.fromEntries(parts.headers()),
  });
  const members = Object.entries({ body, text, bytes }).flatMap(([name, value]) =>
    value === undefined ? [] : `,"${name}":${value}`,
  );
  return `${head.slice(0, -1)}${members.join('')}}`;
}

/** The value at a path that `parseRequestPath` gave, unless that leads into the body. */
export function valueInHead(parts: RequestParts, [part, name = '']: readonly string[]): unknown {
  if (part === 'params') return parts.params.get(name);
  if (part === 'query' || part === 'headers') return parts[part]().get(name);
  return part === 'method' || part === 'path' ? parts[part] : undefined;
}

export interface Connection {
  readonly sourceIp: string;
  readonly httpVersion: string;
  readonly nowMs: number;
  readonly sentHeaders?: readonly object[] | undefined;
}

/** `12/Mar/2020:19:03:58 +0000` */
function logTimeOf(nowMs: number): string {
  const [, day, month, year, time] = new Date(nowMs).toUTCString().split(' ');
  return `${day}/${month}/${year}:${time} +0000`;
}

const unlessEmpty = (entries: readonly (readonly [string, string])[]): object | undefined =>
  entries.length === 0 ? undefined : Object.fromEntries(entries);

export const base64Of = (bytes: Buffer): Content['raw'] => ({
  text: `"${bytes.toString('base64')}"`,
  isBase64: true,
});

/**
 * For format 1.0: each header's name as it was written, and its values if it came several times. A value
 * that the server has filtered or masked stays as it is in `headers`.
 */
export function sentHeadersOf(
  rawHeaders: readonly string[],
  headers: ReadonlyMap<string, string>,
): readonly object[] {
  const pairs = rawHeaders.flatMap((name, at) =>
    at % 2 === 0 ? { name, value: rawHeaders[at + 1] ?? '' } : [],
  );
  return [...Map.groupBy(pairs, ({ name }) => name.toLowerCase())].flatMap(([lower, all]) => {
    const values = all.map(({ value }) => value);
    const isRepeated =
      values.length > 1 &&
      !isCredentialName(lower, 'header') &&
      values.join(', ') === headers.get(lower);
    return headers.has(lower) ? [[all[0]?.name, ...(isRepeated ? [values] : [])]] : [];
  });
}

/** Payload format 2.0, which leaves out the fields that would be empty. */
export function gatewayEventText(
  parts: RequestParts,
  raw: Content['raw'],
  { http }: Route,
  { sourceIp, httpVersion, nowMs, sentHeaders }: Connection,
): string {
  const headers = parts.headers();
  const cookies = cookiesOf(headers);
  const routeKey = `${http.method} ${http.path}`;
  const domainName = headers.get('host') ?? '';
  const head = JSON.stringify({
    version: '2.0',
    routeKey,
    rawPath: parts.path,
    rawQueryString: parts.queryText,
    cookies: cookies.length === 0 ? undefined : cookies,
    headers: Object.fromEntries(headers.entries().filter(([name]) => name !== 'cookie')),
    sentHeaders,
    // A list becomes its values with commas between them, as the format has it.
    queryStringParameters: unlessEmpty(
      Array.from(parts.query(), ([name, value]) => [name, String(value)]),
    ),
    pathParameters: unlessEmpty([...parts.params]),
    requestContext: {
      accountId: 'anonymous',
      apiId: 'stormglass',
      domainName,
      domainPrefix: domainName.split(/[.:]/u, 1)[0],
      http: {
        method: parts.method,
        path: parts.path,
        protocol: `HTTP/${httpVersion}`,
        sourceIp,
        userAgent: headers.get('user-agent') ?? '',
      },
      requestId: randomUUID(),
      routeKey,
      stage: '$default',
      time: logTimeOf(nowMs),
      timeEpoch: Math.floor(nowMs),
    },
    isBase64Encoded: raw?.isBase64 ?? false,
  });
  return raw === undefined ? head : `${head.slice(0, -1)},"body":${raw.text}}`;
}
