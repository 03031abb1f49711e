/**
 * Answers the requests to the endpoints' port: finds the space and the trigger, and checks the caller. It
 * knows nothing of the API.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { isApiKeySecret, isReserved, LAMBDA_SEGMENT } from '@stormglass/control';
import { StoreRefusal, type Timers } from '@stormglass/runtime';
import { isSameSecret } from '../../class/access/secrets.ts';
import type { BodyCodec } from '../../http/body-codec.ts';
import { apiKeySecretsIn } from './api-key-headers.ts';
import { type CallDependencies, callEndpoint } from './call-endpoint.ts';
import { allowsOrigin, answerPreflight, preflightMethodOf, setCorsHeaders } from './cors.ts';
import { type Address, addressOf, NOTHING_HERE, type Spaces } from './endpoint-address.ts';
import { keyHeaderOf } from './endpoint-identity.ts';
import { takesSubPaths } from './handler-rules.ts';
import {
  answerLambda,
  isLambdaForMachine,
  refuseLambdaWithoutSpace,
} from './lambda/lambda-invoke.ts';
import { onRefusal, refuse, refuseRequest } from './respond.ts';
import { isResumeLink } from './link-address.ts';
import { answerResumeLink } from './resume-link.ts';
import { enabledRoutesOf, matchPaths, type Route, routeFor, type Routes } from './route-table.ts';
import { Watches } from './watches.ts';

type Asked = Pick<IncomingMessage, 'method' | 'url' | 'headers'>;

export interface EndpointsAppOptions {
  readonly spaces: Spaces;
  readonly codec: BodyCodec;
  readonly token: string | undefined;
  readonly nowMs: () => number;
  readonly timers: Pick<Timers, 'after'>;
  readonly statedUrl?: CallDependencies['statedUrl'];
  readonly tracing?: CallDependencies['tracing'];
  readonly onBug: (error: unknown) => void;
}

const NEEDS_KEY =
  'This endpoint needs an API key that lists it, as "Authorization: Bearer <secret>" or in X-Api-Key.';

const isLambda = ({ parts }: Address): boolean => isReserved(parts) && parts[0] === LAMBDA_SEGMENT;

function pathsAt({ services: { triggers }, parts }: Address): readonly Routes[] {
  if (isReserved(parts)) return [];
  return matchPaths(triggers.all(), parts, (trigger) => {
    const open = triggers.portsOf(trigger);
    return open.ok && open.value.ports.some(({ eventOf }) => eventOf && takesSubPaths(eventOf));
  });
}

/** The controller has the queue and the runs that wait, and counts limits. */
function needsController(
  { services: { triggers, catalog } }: Address,
  route: Route | undefined,
): boolean {
  if (route?.http.async === true) return true;
  const open = route && triggers.portsOf(route.trigger);
  return open?.ok === true && catalog.needsController(open.value.target);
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

export class EndpointsApp {
  readonly watches: Watches;
  readonly #options: EndpointsAppOptions;
  readonly #calls: CallDependencies;

  constructor(options: EndpointsAppOptions) {
    const { codec, nowMs, timers, token, tracing } = options;
    this.#options = options;
    const isCredential = (text: string): boolean =>
      isApiKeySecret(text) || (token !== undefined && isSameSecret(text, token));
    this.watches = new Watches(timers);
    this.#calls = {
      codec,
      nowMs,
      timers,
      isCredential,
      watches: this.watches,
      tracing,
      statedUrl: options.statedUrl,
    };
  }

  readonly route = (request: IncomingMessage, response: ServerResponse): void => {
    this.#answer(request, response).catch((error: unknown) => {
      if (!(error instanceof StoreRefusal)) {
        this.#options.onBug(error);
        refuse(
          response,
          'internal',
          'The server made a mistake with this request; its log says which.',
        );
      } else if (error.failure.type === 'space-not-found')
        refuse(response, NOTHING_HERE.type, NOTHING_HERE.detail);
      else refuseRequest(response, error.failure);
    });
  };

  /**
   * Whether a machine of a cluster answers the request itself. One with an idempotency key goes to the
   * controller: on two machines, both copies of a request would run, and only the second commit be dropped.
   */
  readonly isForMachine = (request: Asked): boolean => {
    const { spaces } = this.#options;
    const address = addressOf(request.url ?? '/', spaces);
    const { main } = spaces;
    if (!address.ok || address.value.services !== main) return false;
    if (!main.triggers.isCurrent || !main.apiKeys.isCurrent) return false;
    if (isLambda(address.value)) return isLambdaForMachine(address.value, request);
    const route = routeFor(pathsAt(address.value), request.method ?? '');
    if (isResumeLink(address.value) || needsController(address.value, route)) return false;
    return route?.idempotencyPath === undefined && keyHeaderOf(request) === undefined;
  };

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { spaces } = this.#options;
    const address = addressOf(request.url ?? '/', spaces);
    if (!address.ok) {
      const { type, detail } = address.failure;
      if (type !== NOTHING_HERE.type || !refuseLambdaWithoutSpace(response))
        refuse(response, type, detail);
    } else if (isLambda(address.value)) await answerLambda(this.#options, address.value, response);
    else if (isResumeLink(address.value))
      await answerResumeLink(this.#options, address.value, response);
    else {
      const route = this.#admit(address.value, request, response);
      if (route !== undefined) await callEndpoint(this.#calls, address.value, route, response);
    }
  }

  /** The route that the request may call. Without one, the request has been answered. */
  #admit(address: Address, request: IncomingMessage, response: ServerResponse): Route | undefined {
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
        refusedRequests.add(space, meant.trigger.name, reason, this.#options.nowMs()),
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
      address.services.apiKeys.keyForTrigger(apiKeySecretsIn(request.headers), trigger) !==
        undefined
    )
      return route;
    else refuse(response.setHeader('www-authenticate', 'Bearer'), 'unauthorized', NEEDS_KEY);
    return undefined;
  }
}
