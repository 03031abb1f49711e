/**
 * Decides who answers a request in a cluster: the machine that it reached, or the controller.
 */
import type { IncomingMessage } from 'node:http';
import { readCookie } from '../access/sign-in-cookie.ts';

export interface Destination {
  /** `controller-if-here` is for what each machine can report, and the controller knows more of. */
  readonly by: 'machine' | 'controller' | 'controller-if-here';
  /**
   * Without a lease, what a machine knows may be outdated. Only files and reports on its state do
   * without.
   */
  readonly needsLease: boolean;
}

const FILE: Destination = { by: 'machine', needsLease: false };
const OWN_REPORT: Destination = { by: 'controller-if-here', needsLease: false };
const CLUSTER_REPORT: Destination = { by: 'controller', needsLease: false };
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

/** Whether the machine's own app can serve a request of the owner to the API, or one to an endpoint. */
export type IsForMachine = (request: Asked) => boolean;

/** @param hasToken without a token everybody is the owner, and a cookie means nothing */
export function destinationOf(
  request: Asked,
  hasToken: boolean,
  isForMachine: IsForMachine,
): Destination {
  if (isForEndpoint(request)) return isForMachine(request) ? MACHINE : CONTROLLER;
  const { method, url = '/', headers } = request;
  // Only the controller knows who is signed in.
  const isSignedIn = hasToken && headers.cookie !== undefined && readCookie(headers) !== undefined;
  if (isForMachine(request)) return isSignedIn ? CONTROLLER : MACHINE;
  const [path = ''] = url.split('?', 1);
  if (/^\/(?:healthz|readyz|metrics)\/?$/u.test(path)) return OWN_REPORT;
  if (method === 'GET' && /^\/api\/v1\/cluster(?:\/history)?$/u.test(path))
    return isSignedIn ? CLUSTER_REPORT : OWN_REPORT;
  return NO_FILE.test(path) ? CONTROLLER : FILE;
}
