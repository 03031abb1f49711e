/**
 * The form `openfaas` of its classic template: `(context, callback)`, where `context` is the body as text.
 */
import type { AdapterSettings } from '../host/analyze-function.ts';
import { respond } from './messages.ts';
import { awaitedCallback, callerOf } from './own-function.ts';
import { type Handler, serve } from './serve.ts';

/** @public The entry of an artifact imports this by its path. */
export function adapt(own: unknown, settings: AdapterSettings): Handler {
  const run = callerOf(own, settings);
  return serve(async (request, { cloud }) => {
    const { callback, calledBack } = awaitedCallback();
    const returned = run(cloud, await request.text(), callback);
    if (returned !== undefined) callback(undefined, await Promise.resolve(returned));
    return respond(200, {}, await calledBack);
  });
}
