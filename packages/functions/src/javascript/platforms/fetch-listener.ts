/**
 * The form `fetch` of a source that exports nothing, and gives its function to `addEventListener`, `Deno.serve`
 * or `Bun.serve`. A build puts the exports of this module in place of those names.
 */
import type { AdapterSettings } from '../host/analyze-function.ts';
import { type Fields, isFields } from './gateway-event.ts';
import { callerOf, isFunction } from './own-function.ts';
import type { Call, Handler } from './serve.ts';
import { serveWeb, type WebMethods, type WorkerContext } from './web-handler.ts';

const listeners: [type: unknown, listener: unknown][] = [];
let served: { readonly handler: unknown; readonly onError: unknown } | undefined;

/** @public */
export const addEventListener = (type: unknown, listener: unknown): void =>
  void listeners.push([type, listener]);

/** @public `Deno.serve` and `Bun.serve`. The options about the socket have no effect. */
export function serveOwn(first: unknown, second?: unknown): object {
  const options: Fields = isFields(first) ? first : {};
  const handler = [first, second, options['handler'], options['fetch']].find(isFunction);
  served = { handler: handler?.bind(options), onError: options['onError'] ?? options['error'] };
  const address = { hostname: 'localhost', port: 80 };
  const stop = async (): Promise<void> => undefined;
  const url = new URL('http://localhost/');
  return { ...address, addr: address, url, finished: stop(), shutdown: stop, stop };
}

/** @public Stands in for the module `http/server.ts` of Deno's library. */
export const standIn = { serve: serveOwn, listenAndServe: serveOwn };

function* listenersOf(type: string): Generator<(event: object) => unknown> {
  for (const [own, listener] of listeners) {
    const method: unknown = Reflect.get(new Object(listener), 'handleEvent') ?? listener;
    if (own === type && isFunction(method)) yield method.bind(listener);
  }
}

const NO_RESPONSE =
  'No listener called respondWith, and no origin server is behind a function to answer instead.';

async function dispatchFetch(request: Request, context: WorkerContext): Promise<unknown> {
  const responses: unknown[] = [];
  const respondWith = (response: unknown): void => void responses.push(response);
  for (const listener of listenersOf('fetch')) {
    const returned = listener({ ...context, type: 'fetch', request, respondWith });
    if (responses.length === 0) await returned;
    if (responses.length > 0) return responses[0];
  }
  throw new TypeError(NO_RESPONSE);
}

async function dispatchScheduled(controller: object, context: WorkerContext): Promise<void> {
  for (const listener of listenersOf('scheduled')) await listener({ ...controller, ...context });
}

/** The second argument: Deno's `info` and Bun's `server`. */
function connectionOf({ sourceIp = '127.0.0.1', cloud }: Call): object {
  const family = sourceIp.includes(':') ? 'IPv6' : 'IPv4';
  return {
    remoteAddr: { transport: 'tcp', hostname: sourceIp, port: 0 },
    requestIP: () => ({ address: sourceIp, family, port: 0 }),
    cloud,
  };
}

function methodsOf(settings: AdapterSettings): WebMethods {
  if (served === undefined)
    return {
      fetch: listenersOf('fetch').next().done ? undefined : dispatchFetch,
      scheduled: listenersOf('scheduled').next().done ? undefined : dispatchScheduled,
    };
  const [run, { onError }] = [callerOf(served.handler, settings), served];
  return {
    async fetch(request, { cloud }, call) {
      try {
        return await run(cloud, request, connectionOf(call));
      } catch (error) {
        if (isFunction(onError)) return onError(error);
        throw error;
      }
    },
  };
}

/** @public The entry of an artifact imports this by its path. */
export function adapt(_own: unknown, settings: AdapterSettings): Handler {
  const methods = methodsOf(settings);
  if (methods.fetch === undefined && methods.scheduled === undefined)
    throw new Error('While it loads, the source neither serves a function nor listens for fetch.');
  return serveWeb(methods, settings);
}
