/**
 * The form `fetch`: `export default { fetch(request, env, context) }`, or such a function by itself.
 */
import type { AdapterSettings } from '../host/analyze-function.ts';
import { dueTimeOf } from './gateway-event.ts';
import { callerOf, isFunction } from './own-function.ts';
import { type Handler, serve } from './serve.ts';

/** Runs `work` with a context. The call's timers and writes end with it, so it waits for `waitUntil`. */
async function withContext<T>(cloud: unknown, work: (context: object) => Promise<T>): Promise<T> {
  const pending: Promise<unknown>[] = [];
  const waitUntil = (promise: unknown): void => {
    pending.push(Promise.resolve(promise).catch((error: unknown) => console.error(error)));
  };
  const result = await work({ cloud, waitUntil, passThroughOnException: () => undefined });
  // A promise may add further ones.
  while (pending.length > 0) await Promise.all(pending.splice(0));
  return result;
}

/** @public The entry of an artifact imports this by its path. */
export function adapt(own: unknown, settings: AdapterSettings): Handler {
  const methodOf = (name: string) => {
    const method: unknown = Reflect.get(new Object(own), name);
    return isFunction(method) ? callerOf(method.bind(own), settings) : undefined;
  };
  const scheduled = methodOf('scheduled');
  const fetch = methodOf('fetch') ?? (isFunction(own) ? callerOf(own, settings) : undefined);
  if (fetch === undefined && scheduled === undefined)
    throw new TypeError('The export is neither a function nor an object with a method `fetch`.');
  const env: unknown = Reflect.get(globalThis, 'process')?.env ?? {};
  return (event, handlerContext) =>
    withContext(handlerContext.cloud, async (context) => {
      const time = dueTimeOf(event);
      if (scheduled !== undefined && (time !== undefined || fetch === undefined)) {
        const scheduledTime = time === undefined ? Date.now() : Date.parse(time);
        const controller = { scheduledTime, cron: '', noRetry: () => undefined };
        return scheduled(handlerContext.cloud, controller, env, context);
      }
      return serve(async (request, { cloud }) => {
        const response = await fetch?.(cloud, request, env, context);
        if (response instanceof Response) return response;
        throw new TypeError(`fetch must return a Response, and returned ${typeof response}.`);
      })(event, handlerContext);
    });
}
