/**
 * The form `knative`: `handle(context, body)`, by itself or in an object beside `init`. It follows
 * `faas-js-runtime`, and has its libraries for events and forms.
 */
import { CloudEvent, HTTP } from 'cloudevents';
import qs from 'qs';
import type { AdapterSettings } from '../host/analyze-function.ts';
import { type Fields, fieldsOf, isFields } from './gateway-event.ts';
import { type PlainRequest, respond, servePlain, toHeaders } from './messages.ts';
import { callerOf, isFunction } from './own-function.ts';
import { pinoLogger } from './pino-logger.ts';
import type { Call, Handler } from './serve.ts';

const JSON_UTF8 = 'application/json; charset=utf-8';
const STRUCTURED = 'application/cloudevents+json';

function cloudEventResponse(data: unknown): object {
  const attributes: Record<string, unknown> = { data };
  const setter = (name: string) => (value: unknown) => {
    attributes[name] = value;
    return builder;
  };
  const builder: object = {
    version: setter('specversion'),
    id: setter('id'),
    type: setter('type'),
    source: setter('source'),
    response: () => new CloudEvent(attributes),
  };
  return builder;
}

/** Throws for broken JSON. */
function bodyOf({ bytes, mediaType }: PlainRequest): unknown {
  if (bytes.length === 0) return undefined;
  if (mediaType === 'application/json') return JSON.parse(bytes.toString().replace(/^\uFEFF/u, ''));
  if (mediaType === 'application/x-www-form-urlencoded') return qs.parse(bytes.toString());
  return mediaType === 'text/plain' || mediaType === STRUCTURED ? bytes.toString() : bytes;
}

/** Throws for an event that is not valid. Away from a URL there is no type to tell the mode. */
function eventOf({ headers }: PlainRequest, body: unknown, { isAtUrl }: Call): unknown {
  const isWhole = !isAtUrl && isFields(body) && 'specversion' in body;
  const message = { headers: isWhole ? { 'content-type': STRUCTURED } : headers, body };
  if (!HTTP.isEvent(message)) return undefined;
  const event = HTTP.toEvent(message);
  if (event instanceof CloudEvent) event.validate();
  return event;
}

/** The author's copy of the package has a class of its own. */
const isCloudEvent = (value: unknown): value is CloudEvent =>
  isFields(value) && value.constructor?.name === 'CloudEvent';

function responseAtUrl(result: unknown, isToEvent: boolean): Response {
  if (!result) return respond(204, {}, undefined);
  if (typeof result !== 'object') return respond(200, {}, result);
  const described: Fields =
    isToEvent && isCloudEvent(result) ? { ...HTTP.binary(result) } : { ...result };
  const { statusCode, body } = described;
  const headers = toHeaders(described['headers']);
  const isWhole = body === undefined && !(isToEvent && isCloudEvent(result));
  const type = headers.get('content-type') ?? 'application/json';
  if (isWhole || type === 'application/json') headers.set('content-type', JSON_UTF8);
  return respond(statusCode || 200, headers, isWhole ? result : body);
}

/** The next node of a DAG gets the body or the event's data, with its own type. */
function responseElsewhere(result: unknown): Response {
  if (!isFields(result)) return respond(200, {}, result);
  if (typeof result['specversion'] === 'string') return respond(200, {}, result['data']);
  const { statusCode, headers, ...rest } = result;
  if ('body' in rest) return respond(statusCode, headers, rest['body']);
  const isEmpty = Object.keys(rest).length === 0 && (statusCode ?? headers) !== undefined;
  return respond(statusCode, headers, isEmpty ? undefined : rest);
}

function contextOf(request: PlainRequest, own: Fields, cloud: unknown): object {
  const { method, headers, url, bytes } = request;
  const query = fieldsOf(url.search);
  const version = { httpVersion: '1.1', httpVersionMajor: 1, httpVersionMinor: 1 };
  const data = { ...own, query, headers, method, ...version, contentType: headers['content-type'] };
  // Functions log their context, or return it.
  const hidden = { log: pinoLogger(), cloud, cloudEventResponse, rawBody: bytes.toString() };
  // The runtime lets the query replace the context's own members, too.
  const added = Object.entries(query).filter(([name]) => !(name in hidden) && !(name in data));
  return Object.assign(Object.create(hidden), data, Object.fromEntries(added));
}

const messageOf = (error: unknown): unknown => (isFields(error) ? error['message'] : undefined);

/** @public The entry of an artifact imports this by its path. */
export function adapt(own: unknown, settings: AdapterSettings): Handler {
  const { handle, init } = isFields(own) ? own : { handle: own, init: undefined };
  const run = callerOf(handle, settings);
  let isReady = false;
  return servePlain(async (request, call) => {
    if (!isReady && isFunction(init)) await init();
    isReady = true;
    let body: unknown;
    let cloudevent: unknown;
    try {
      body = bodyOf(request);
      cloudevent = eventOf(request, body, call);
    } catch (error) {
      return respond(400, {}, { statusCode: 400, error: 'Bad Request', message: messageOf(error) });
    }
    try {
      const context = contextOf(request, { body, cloudevent }, call.cloud);
      const result = await run(call.cloud, context, cloudevent ?? body);
      return call.isAtUrl
        ? responseAtUrl(result, cloudevent !== undefined)
        : responseElsewhere(result);
    } catch (error) {
      const status = isFields(error) ? (error['statusCode'] ?? error['code']) : undefined;
      if (typeof status !== 'number' || status < 400 || status > 599 || status === 500) throw error;
      return respond(status, {}, messageOf(error));
    }
  });
}
