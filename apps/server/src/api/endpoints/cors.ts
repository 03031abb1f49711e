/**
 * CORS for the endpoints and the waits' links that have `cors`. The others may answer preflights themselves.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { originOf } from '@stormglass/control';

/** An endpoint or a link. `origins` is absent without `cors`. */
interface Shared {
  readonly origins: ReadonlySet<string> | undefined;
}

const PREFLIGHT_SECONDS = '600';

/** The origins as browsers send them. */
export const originsOf = (cors?: {
  readonly origins: readonly string[] | '*';
}): Shared['origins'] => cors && new Set([cors.origins].flat().map((one) => originOf(one) ?? one));

/** The method that a preflight asks for; `undefined` for other requests. */
export const preflightMethodOf = ({ method, headers }: IncomingMessage): string | undefined =>
  method === 'OPTIONS' ? headers['access-control-request-method'] : undefined;

export const allowsOrigin = ({ origins }: Shared, origin: string | undefined): boolean =>
  origins !== undefined && (origins.has('*') || (origin !== undefined && origins.has(origin)));

/** Sets the headers that every response of the route has. Returns whether the page may read it. */
export function setCorsHeaders(route: Shared, response: ServerResponse): boolean {
  if (route.origins === undefined) return false;
  const { origin = '' } = response.req.headers;
  const isForAll = route.origins.has('*');
  if (!isForAll) response.appendHeader('vary', 'Origin');
  if (!allowsOrigin(route, origin)) return false;
  response.setHeader('access-control-allow-origin', isForAll ? '*' : origin);
  response.setHeader('access-control-expose-headers', 'X-Invocation-Id, Idempotent-Replayed, *');
  return true;
}

/** @param method the one that is allowed */
export function answerPreflight(route: Shared, method: string, response: ServerResponse): void {
  if (setCorsHeaders(route, response)) {
    const asked = response.req.headers['access-control-request-headers'];
    response.setHeader('access-control-allow-methods', method);
    if (asked !== undefined) response.setHeader('access-control-allow-headers', asked);
    response.setHeader('access-control-max-age', PREFLIGHT_SECONDS);
  }
  response.writeHead(204).end();
}
