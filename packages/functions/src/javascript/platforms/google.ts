/**
 * The form `google`: `(req, res)`, and the functions that `@google-cloud/functions-framework` registers.
 */
import type { AdapterSettings } from '../host/analyze-function.ts';
import { ExpressResponse } from './express-response.ts';
import { cloudEventOf, type PlainRequest, respond, servePlain } from './messages.ts';
import { awaitedCallback, type Caller, callerOf, Registry } from './own-function.ts';
import type { Call, Handler } from './serve.ts';

const registry = new Registry<{ readonly own: unknown; readonly isForEvents: boolean }>();

/** @public An artifact has this in place of `@google-cloud/functions-framework`. */
export const standIn = {
  http: (name: string, own: unknown) => registry.add(name, { own, isForEvents: false }),
  cloudEvent: (name: string, own: unknown) => registry.add(name, { own, isForEvents: true }),
};

function expressRequestOf({ method, url, headers, query, body, bytes }: PlainRequest, call: Call) {
  const get = (name: string): string | undefined => headers[name.toLowerCase()];
  const request = {
    method,
    url: call.subPath + url.search,
    originalUrl: call.subPath + url.search,
    baseUrl: '',
    path: call.subPath,
    protocol: url.protocol.slice(0, -1),
    secure: url.protocol === 'https:',
    hostname: url.hostname,
    ip: call.sourceIp,
    headers,
    query,
    params: { 0: call.subPath.slice(1), ...call.params },
    body: body ?? {},
    rawBody: bytes.length === 0 ? undefined : bytes,
    get,
    header: get,
    is: (type: string): string | false =>
      (get('content-type') ?? '').includes(type.replace(/^\*\/|\*$/u, '')) && type,
  };
  // Functions log their request.
  return Object.defineProperty(request, 'cloud', { value: call.cloud });
}

const serveHttp = (run: Caller): Handler =>
  servePlain(async (request, call) => {
    const { promise, resolve } = Promise.withResolvers<Response>();
    // Writes that follow the answer belong to the call too.
    await run(call.cloud, expressRequestOf(request, call), new ExpressResponse(resolve));
    return promise;
  });

const serveEvents = (run: Caller, takesCallback: boolean): Handler =>
  servePlain(async (request, { cloud, awsRequestId: id, functionName }) => {
    const event = cloudEventOf(request) ?? {
      specversion: '1.0',
      id,
      source: `/functions/${functionName}`,
      type: 'stormglass.invocation',
      time: new Date().toISOString(),
      data: request.body ?? {},
    };
    const { callback, calledBack } = awaitedCallback();
    const returned = await run(cloud, event, callback);
    const result = takesCallback ? await calledBack : returned;
    return respond(result === undefined ? 204 : 200, {}, result);
  });

/** @public The entry of an artifact imports this by its path. */
export function adapt(exported: unknown, settings: AdapterSettings): Handler {
  if (settings.registered === undefined) return serveHttp(callerOf(exported, settings));
  const { own, isForEvents } = registry.take(settings.registered.name);
  const run = callerOf(own, settings);
  return isForEvents ? serveEvents(run, settings.takesCallback === true) : serveHttp(run);
}
