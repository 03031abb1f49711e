/**
 * The form `knative`: `handle(context, body)`, by itself or in an object beside `init`.
 */
import type { AdapterSettings } from '../host/analyze-function.ts';
import { type Fields, isFields } from './gateway-event.ts';
import { cloudEventOf, respond, servePlain } from './messages.ts';
import { callerOf, isFunction, log } from './own-function.ts';
import type { Handler } from './serve.ts';

function cloudEventResponse(data: unknown): object {
  const event: Record<string, unknown> = { specversion: '1.0', id: crypto.randomUUID(), data };
  const setter = (name: string) => (value: unknown) => {
    event[name] = value;
    return builder;
  };
  const builder: object = {
    version: setter('specversion'),
    id: setter('id'),
    type: setter('type'),
    source: setter('source'),
    response: () => event,
  };
  return builder;
}

/** In the binary mode, which has the attributes in headers. */
function responseOfEvent({ data, datacontenttype, ...attributes }: Fields): Response {
  const headers = Object.entries(attributes).flatMap(([name, value]) =>
    name === 'data_base64' ? [] : [[`ce-${name}`, value] as const],
  );
  return respond(200, { ...Object.fromEntries(headers), 'content-type': datacontenttype }, data);
}

function responseOf(result: unknown): Response {
  if (!isFields(result)) return respond(result === undefined ? 204 : 200, {}, result);
  if (typeof result['specversion'] === 'string') return responseOfEvent(result);
  const { statusCode, headers, ...rest } = result;
  if ('body' in rest) return respond(statusCode, headers, rest['body']);
  const isEmpty = Object.keys(rest).length === 0 && (statusCode ?? headers) !== undefined;
  return respond(statusCode, headers, isEmpty ? undefined : rest);
}

/** @public The entry of an artifact imports this by its path. */
export function adapt(own: unknown, settings: AdapterSettings): Handler {
  const { handle, init } = isFields(own) ? own : { handle: own, init: undefined };
  const run = callerOf(handle, settings);
  let isReady = false;
  return servePlain(async (request, { cloud }) => {
    if (!isReady && isFunction(init)) await init();
    isReady = true;
    const { method, headers, query, body, bytes } = request;
    const cloudevent = cloudEventOf(request);
    const version = { httpVersion: '1.1', httpVersionMajor: 1, httpVersionMinor: 1 };
    const data = { method, headers, query, body, cloudevent, ...version };
    // Functions log their context, or return it.
    const context = Object.assign(Object.create({ log, cloud, cloudEventResponse }), data);
    Object.defineProperty(context, 'rawBody', { value: bytes.toString() });
    try {
      return responseOf(await run(cloud, context, cloudevent ?? body));
    } catch (error) {
      const status = isFields(error) ? (error['statusCode'] ?? error['code']) : undefined;
      if (typeof status !== 'number' || status < 400 || status > 499) throw error;
      return respond(status, {}, isFields(error) ? error['message'] : undefined);
    }
  });
}
