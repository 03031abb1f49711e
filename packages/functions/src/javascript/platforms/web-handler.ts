/**
 * The handler of all variants of the form `fetch`. A call is a request or a due time, and ends after its
 * `waitUntil`.
 */
import type { AdapterSettings } from '../host/analyze-function.ts';
import { Background } from './background.ts';
import { theCaller } from './caller.ts';
import { dueTimeOf, isFields, isGatewayEvent } from './gateway-event.ts';
import { running } from './running-call.ts';
import { type Call, type Handler, serve } from './serve.ts';

export interface WorkerContext {
  readonly cloud: unknown;
  readonly waitUntil: (promise: unknown) => void;
  readonly passThroughOnException: () => void;
  readonly props: object;
}

export interface WebMethods {
  readonly fetch?: ((request: Request, context: WorkerContext, call: Call) => unknown) | undefined;
  readonly scheduled?: ((controller: object, context: WorkerContext) => unknown) | undefined;
}

/** Packages trust these headers, since on their platforms no caller can set them. */
const ADDRESS_HEADER = /^(?:cf-connecting|x-nf-client-connection)-ip$/u;

/** Cloudflare writes an unknown country as `XX`. */
const cfOf = () => ({ colo: 'LOCAL', country: 'XX', timezone: 'UTC', httpProtocol: 'HTTP/1.1' });

function controllerOf(event: unknown): object {
  const time = dueTimeOf(event);
  const cron = isFields(event) ? event['cron'] : undefined;
  return {
    type: 'scheduled',
    scheduledTime: time === undefined ? Date.now() : Date.parse(time),
    cron: typeof cron === 'string' ? cron : '',
    noRetry: () => undefined,
  };
}

function withCookies(response: Response): Response {
  const lines = running.cookies?.getSetCookie() ?? [];
  if (lines.length === 0) return response;
  // The headers of a redirect, and those that `fetch` gives, cannot be changed.
  const copy = new Response(response.body, response);
  for (const line of lines) copy.headers.append('set-cookie', line);
  return copy;
}

export function serveWeb(
  { fetch, scheduled }: WebMethods,
  { addressHeaders = [] }: AdapterSettings,
): Handler {
  return async (event, handlerContext) => {
    const background = new Background();
    const { waitUntil } = background;
    Object.assign(running, { request: undefined, cookies: undefined, waitUntil });
    const { cloud } = handlerContext;
    const context = { cloud, waitUntil, passThroughOnException: () => undefined, props: {} };
    if (scheduled !== undefined && (dueTimeOf(event) !== undefined || fetch === undefined)) {
      const result = await scheduled(controllerOf(event), context);
      await background.finish();
      return result;
    }
    const result = await serve(async (request, call) => {
      Object.defineProperty(request, 'cf', { value: cfOf(), writable: true, configurable: true });
      const sent = [...request.headers.keys()].filter((name) => ADDRESS_HEADER.test(name));
      for (const name of [...addressHeaders, ...sent])
        request.headers.set(name, call.sourceIp ?? '127.0.0.1');
      running.request = request;
      const response = await fetch?.(request, context, call);
      if (response instanceof Response) return withCookies(response);
      throw new TypeError(`fetch must return a Response, and returned ${typeof response}.`);
    })(event, handlerContext);
    if (background.hasWork && isGatewayEvent(event)) await theCaller()?.respond(result);
    await background.finishInTime(handlerContext);
    return result;
  };
}
