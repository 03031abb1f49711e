/**
 * Decides who answers a request in a cluster: the machine that it reached, or the controller.
 */
import type { IncomingMessage } from 'node:http';
import { readCookie } from '../../access/sign-in-cookie.ts';
import type { EndpointDescription } from '../../http/endpoint-description.ts';

export interface Destination {
  readonly by: 'machine' | 'controller';
  readonly needsLease: boolean;
}

type Placed = Pick<
  EndpointDescription,
  'method' | 'path' | 'isRouted' | 'on' | 'needsController' | 'needsLease'
>;

const FILE: Destination = { by: 'machine', needsLease: false };
const MACHINE: Destination = { by: 'machine', needsLease: true };
const CONTROLLER: Destination = { by: 'controller', needsLease: true };

/** The router decodes a path, so `/%61pi` is the API too; so is an address with scheme and host. */
const NO_FILE = /^(?:\/(?:api\/|docs|openapi\.json|[^/]*%)|[^/])/u;

type Asked = Pick<IncomingMessage, 'method' | 'url' | 'headers'>;

/**
 * Marks a request that came to the endpoints' port, also on its way to the controller, and has its sender's
 * address.
 */
export const ENDPOINT_HEADER = 'stormglass-endpoint';

export const isForEndpoint = ({ headers }: Asked): boolean =>
  headers[ENDPOINT_HEADER] !== undefined;

/** Whether the request may be repeated. The function behind an endpoint may write on any method. */
export const isRead = (request: Asked): boolean =>
  (request.method === 'GET' || request.method === 'HEAD') && !isForEndpoint(request);

/** Whether the request starts a run: an invocation, or a request to an endpoint. */
export const isCall = (request: Asked): boolean =>
  isForEndpoint(request) ||
  (request.method === 'POST' && /^[^?]*\/invocations\/?(?:\?|$)/u.test(request.url ?? ''));

/** Whether this machine can answer a request to the endpoints' port. */
type IsEndpointForMachine = (request: Asked) => boolean;

export type DestinationOf = (request: Asked) => Destination;

const patternOf = (path: string): RegExp =>
  new RegExp(
    `^${path.replace(/\{\w+\.\.\.\}/u, '.+').replace(/\{\w+\}/u, '(?<name>[^/]+)')}/?$`,
    'u',
  );

/**
 * Reads from the API's operations who answers a request.
 * @param hasToken without a token everybody is the owner, and a cookie means nothing
 */
export function destinationsOf(
  operations: readonly Placed[],
  hasToken: boolean,
  isEndpointForMachine: IsEndpointForMachine,
): DestinationOf {
  const byMethod = Map.groupBy(
    operations
      .filter(({ on, isRouted }) => on === 'any' && isRouted !== false)
      .map((operation) => ({ operation, pattern: patternOf(operation.path) })),
    ({ operation }): string | undefined => operation.method,
  );
  return (request) => {
    if (isForEndpoint(request)) return isEndpointForMachine(request) ? MACHINE : CONTROLLER;
    const { method, url = '/', headers } = request;
    const [path = ''] = url.split('?', 1);
    for (const { operation, pattern } of byMethod.get(method === 'HEAD' ? 'GET' : method) ?? []) {
      const match = pattern.exec(path);
      if (match === null) continue;
      const { needsLease = true, needsController } = operation;
      // Only the controller knows who is signed in. Probes and metrics are about the machine that is asked.
      const isSignedIn =
        hasToken &&
        headers.cookie !== undefined &&
        path.startsWith('/api/') &&
        readCookie(headers) !== undefined;
      const isForController =
        isSignedIn ||
        needsController?.({
          path,
          name: match.groups?.['name'] ?? '',
          query: url.slice(path.length),
          headers,
        });
      return { by: isForController === true ? 'controller' : 'machine', needsLease };
    }
    return NO_FILE.test(path) ? CONTROLLER : FILE;
  };
}
