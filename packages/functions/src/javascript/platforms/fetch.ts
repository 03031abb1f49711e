/**
 * The form `fetch`: `export default { fetch(request, env, context) }`, or such a function by itself.
 */
import type { AdapterSettings } from '../host/analyze-function.ts';
import { callerOf, isFunction } from './own-function.ts';
import type { Handler } from './serve.ts';
import { asObject as env } from './variables.ts';
import { serveWeb, type WorkerContext } from './web-handler.ts';

/** @public The entry of an artifact imports this by its path. */
export function adapt(own: unknown, settings: AdapterSettings): Handler {
  const withEnv = (method: unknown) => {
    if (!isFunction(method)) return undefined;
    const run = callerOf(method.bind(own), settings);
    return (first: object, context: WorkerContext) => run(context.cloud, first, env, context);
  };
  const scheduled = withEnv(Reflect.get(new Object(own), 'scheduled'));
  const fetch = withEnv(Reflect.get(new Object(own), 'fetch')) ?? withEnv(own);
  if (fetch === undefined && scheduled === undefined)
    throw new TypeError('The export is neither a function nor an object with a method `fetch`.');
  return serveWeb({ fetch, scheduled }, settings);
}
