/**
 * CORS for the endpoints that have `cors`. The others may answer preflights themselves.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Route } from './route-table.ts';

const PREFLIGHT_SECONDS = '600';

/** The method that a preflight asks for; `undefined` for other requests. */
export const preflightMethodOf = ({ method, headers }: IncomingMessage): string | undefined =>
  method === 'OPTIONS' ? headers['access-control-request-method'] : undefined;

export const allowsOrigin = ({ origins }: Route, origin: string | undefined): boolean =>
  origins !== undefined && (origins.has('*') || (origin !== undefined && origins.has(origin)));

/** Sets the headers that every response of the route has. Returns whether the page may read it. */
export function setCorsHeaders(route: Route, response: ServerResponse): boolean {
  if (route.origins === undefined) return false;
  const { origin = '' } = response.req.headers;
  const isForAll = route.origins.has('*');
  if (!isForAll) response.setHeader('vary', 'Origin');
  if (!allowsOrigin(route, origin)) return false;
  response.setHeader('access-control-allow-origin', isForAll ? '*' : origin);
  response.setHeader('access-control-expose-headers', 'X-Invocation-Id, Idempotent-Replayed, *');
  return true;
}

export function answerPreflight(route: Route, method: string, response: ServerResponse): void {
  if (setCorsHeaders(route, response)) {
    const asked = response.req.headers['access-control-request-headers'];
    const own = route.http.method;
    response.setHeader('access-control-allow-methods', own === 'ANY' ? method : own);
    if (asked !== undefined) response.setHeader('access-control-allow-headers', asked);
    response.setHeader('access-control-max-age', PREFLIGHT_SECONDS);
  }
  response.writeHead(204).end();
}
