/**
 * Answers a request to an HTTP trigger: finds the trigger, checks the caller, and runs it. The server and the
 * test kit both enter here.
 */
import type { ServerResponse } from 'node:http';
import { isReserved } from '@stormglass/control';
import { apiKeySecretsIn } from './api-key-headers.ts';
import { type CallDependencies, callEndpoint } from './call-endpoint.ts';
import { allowsOrigin, answerPreflight, preflightMethodOf, setCorsHeaders } from './cors.ts';
import { NOTHING_HERE, type TriggerAddress } from './endpoint-address.ts';
import { takesSubPaths } from './handler-rules.ts';
import { onRefusal, refuse } from './respond.ts';
import { enabledRoutesOf, matchPaths, type Route, routeFor, type Routes } from './route-table.ts';

const NEEDS_KEY =
  'This endpoint needs an API key that lists it, as "Authorization: Bearer <secret>" or in X-Api-Key.';

export function pathsAt({ services: { triggers }, parts }: TriggerAddress): readonly Routes[] {
  if (isReserved(parts)) return [];
  return matchPaths(triggers.all(), parts, (trigger) => {
    const open = triggers.portsOf(trigger);
    return open.ok && open.value.ports.some(({ eventOf }) => eventOf && takesSubPaths(eventOf));
  });
}

/** For a request whose method no endpoint of the path has. */
function refuseMethod(paths: readonly Routes[], response: ServerResponse): void {
  const { method, headers } = response.req;
  const routes = enabledRoutesOf(paths);
  const withCors = routes.find((route) => allowsOrigin(route, headers.origin));
  if (withCors !== undefined) setCorsHeaders(withCors, response);
  const methods = routes.flatMap(({ http }) =>
    http.method === 'GET' ? ['GET', 'HEAD'] : http.method,
  );
  const allow = [...new Set(methods)];
  if (allow.length === 0) {
    refuse(response, NOTHING_HERE.type, NOTHING_HERE.detail);
    return;
  }
  response.setHeader('allow', allow.join(', '));
  const detail = `This address takes ${allow.join(', ')}, not ${method}.`;
  refuse(response, 'method-not-allowed', detail, { allow });
}

/**
 * The route with `cors` that answers a preflight. A browser then refuses a method that is not the route's.
 */
function preflightRoute(paths: readonly Routes[], method: string): Route | undefined {
  const route = routeFor(paths, method) ?? enabledRoutesOf(paths).find(({ origins }) => origins);
  return route?.origins === undefined ? undefined : route;
}

/** The route that the request may call. Without one, the request has been answered. */
function admit(
  { nowMs }: CallDependencies,
  address: TriggerAddress,
  response: ServerResponse,
): Route | undefined {
  const { req: request } = response;
  const paths = pathsAt(address);
  const asked = preflightMethodOf(request);
  const withCors = asked === undefined ? undefined : preflightRoute(paths, asked);
  if (asked !== undefined && withCors !== undefined) {
    const own = withCors.http.method;
    answerPreflight(withCors, own === 'ANY' ? asked : own, response);
    return undefined;
  }
  const route = routeFor(paths, request.method ?? '');
  const meant = route ?? enabledRoutesOf(paths)[0];
  if (meant !== undefined) {
    const { refusedRequests, space } = address.services.cluster;
    onRefusal(response, (reason) =>
      refusedRequests.add(space, meant.trigger.name, reason, nowMs()),
    );
  }
  if (route === undefined) {
    refuseMethod(paths, response);
    return undefined;
  }
  const { trigger, http } = route;
  setCorsHeaders(route, response);
  if (!trigger.enabled) refuse(response, NOTHING_HERE.type, NOTHING_HERE.detail);
  else if (
    http.auth === 'none' ||
    address.services.apiKeys.keyForTrigger(apiKeySecretsIn(request.headers), trigger) !== undefined
  )
    return route;
  else refuse(response.setHeader('www-authenticate', 'Bearer'), 'unauthorized', NEEDS_KEY);
  return undefined;
}

export async function answerTrigger(
  deps: CallDependencies,
  address: TriggerAddress,
  response: ServerResponse,
): Promise<void> {
  const route = admit(deps, address, response);
  if (route !== undefined) await callEndpoint(deps, address, route, response);
}
