/**
 * Azure's programming model 3: `(context, req)`, and a timer or a message in the place of `req`.
 */
import { getMultipartBoundary, parseMultipart } from '@remix-run/multipart-parser';
import { dueTimeOf, type Fields, isFields, isGatewayEvent, listsOf } from './gateway-event.ts';
import { type PlainRequest, respond, servePlain, toHeaders } from './messages.ts';
import { awaitedCallback, type Callback, type Caller, log } from './own-function.ts';
import { type Call, type Handler, type HandlerContext, parsedOr } from './serve.ts';

/** The parts of a context that both models have. */
export const sharedContextOf = ({ cloud, awsRequestId, functionName }: HandlerContext) => ({
  invocationId: awsRequestId,
  functionName,
  executionContext: { invocationId: awsRequestId, functionName },
  traceContext: {},
  log,
  cloud,
});

/** The input of a function that takes no request. At a URL the message is the request's body. */
export function inputOf(event: unknown): unknown {
  if (isGatewayEvent(event)) {
    const { body = '', isBase64Encoded } = event;
    return isBase64Encoded === true ? Buffer.from(body, 'base64') : parsedOr(body);
  }
  const time = dueTimeOf(event);
  if (time === undefined) return event;
  return { isPastDue: false, schedule: {}, scheduleStatus: { last: time, lastUpdated: time } };
}

/** The metadata that Azure's queues and hubs give a message. A run is the one delivery of its own message. */
export function metadataOf(input: unknown, { awsRequestId: id }: HandlerContext): Fields {
  const time = new Date().toISOString();
  const messages: readonly unknown[] = Array.isArray(input) ? input : [input];
  return {
    id,
    messageId: id,
    dequeueCount: 1,
    deliveryCount: 1,
    insertionTime: time,
    enqueuedTimeUtc: time,
    sequenceNumber: 0,
    offset: '0',
    applicationProperties: {},
    enqueuedTimeUtcArray: messages.map(() => time),
    sequenceNumberArray: messages.map((_, at) => at),
    offsetArray: messages.map((_, at) => String(at)),
    propertiesArray: messages.map(() => ({})),
    systemPropertiesArray: messages.map(() => ({})),
  };
}

/** The value of a header `Set-Cookie`. `maxAge` is in seconds. */
function cookieText({ name, value, expires, ...options }: Fields): string {
  const isDate = expires instanceof Date || typeof expires === 'number';
  const attributes = Object.entries({
    'Max-Age': options['maxAge'],
    Domain: options['domain'],
    Path: options['path'],
    Expires: isDate ? new Date(expires).toUTCString() : undefined,
    HttpOnly: options['httpOnly'],
    Secure: options['secure'],
    SameSite: options['sameSite'],
  }).flatMap(([attribute, setting]) => {
    if (typeof setting === 'string' || typeof setting === 'number')
      return `${attribute}=${setting}`;
    return setting === true ? attribute : [];
  });
  return [`${String(name)}=${encodeURIComponent(String(value))}`, ...attributes].join('; ');
}

export function headersWithCookies({ headers: given, cookies }: Fields): Headers {
  const headers = toHeaders(given);
  for (const cookie of Array.isArray(cookies) ? cookies : [])
    headers.append('set-cookie', cookieText(cookie));
  return headers;
}

function formOf({ headers, bytes }: PlainRequest): object {
  const boundary = getMultipartBoundary(headers['content-type'] ?? '');
  const parts: (readonly [string | undefined, object])[] =
    boundary === null
      ? Array.from(new URLSearchParams(bytes.toString()), ([name, text]) => [
          name,
          { value: Buffer.from(text) },
        ])
      : Array.from(parseMultipart(bytes, { boundary, maxFileSize: Infinity }), (part) => [
          part.name,
          { value: Buffer.from(part.bytes), fileName: part.filename, contentType: part.mediaType },
        ]);
  const getAll = (name: string) => parts.flatMap(([one, part]) => (one === name ? part : []));
  return {
    getAll,
    get: (name: string) => getAll(name)[0] ?? null,
    has: (name: string) => getAll(name).length > 0,
    length: parts.length,
    [Symbol.iterator]: () => parts.values(),
  };
}

function requestOf(request: PlainRequest, { params }: Call) {
  const { method, url, headers, mediaType, bytes } = request;
  const rawBody = bytes.length === 0 ? undefined : bytes.toString().replace(/^\uFEFF/u, '');
  const isBinary = /^(?:application\/octet-stream|multipart\/)/u.test(mediaType);
  const query = listsOf(url.searchParams).map(([name, values]) => [name, values.join()]);
  return {
    method,
    url: url.href,
    originalUrl: url.href,
    headers,
    query: Object.fromEntries(query),
    params,
    user: null,
    body: rawBody === undefined ? undefined : isBinary ? bytes : parsedOr(rawBody),
    rawBody,
    bufferBody: rawBody === undefined ? undefined : bytes,
    get: (name: string) => headers[name.toLowerCase()],
    parseFormBody: () => formOf(request),
  };
}

/** `context.res` at first. Functions call its methods, set its fields, or replace it. */
function firstResponseOf(done: Callback): Record<string, unknown> {
  const headers: Record<string, unknown> = {};
  const change = (fields: Fields) => Object.assign(res, fields);
  const get = (name: string) => headers[name.toLowerCase()];
  const set = (name: string, value: unknown) => {
    headers[name.toLowerCase()] = value;
    return res;
  };
  const end = (body: unknown = res['body']) => {
    done();
    return change({ body });
  };
  const res: Record<string, unknown> = {
    ...{ headers, cookies: [], get, getHeader: get, set, header: set, setHeader: set },
    ...{ end, send: end },
    removeHeader: (name: string) => set(name, undefined),
    type: (type: string) => set('content-type', type),
    status: (statusCode: unknown) => change({ statusCode }),
    sendStatus: (statusCode: unknown) => change({ statusCode }) && end(),
    json: (body: unknown) => void (set('content-type', 'application/json') && end(body)),
  };
  return res;
}

const statusOf = ({ statusCode, status }: Fields): unknown =>
  statusCode ?? (typeof status === 'function' ? undefined : status);

/** A record's own field `status`, such as `open`, makes no response of it. */
function describesResponse(output: Fields): boolean {
  const status = statusOf(output);
  return status === undefined
    ? ['headers', 'body', 'cookies'].some((name) => name in output)
    : Number(status) >= 200 && Number(status) <= 599;
}

function responseOf(output: unknown): Response {
  if (!isFields(output) || !describesResponse(output))
    return respond(output === undefined ? 204 : 200, {}, output);
  return respond(statusOf(output), headersWithCookies(output), output['body']);
}

/** A function ends with its promise or with `context.done`. One that uses neither ends when it returns. */
function endOf(returned: unknown, done: Promise<unknown>, waits: boolean): unknown {
  if (returned instanceof Promise) return returned.then((value) => Promise.race([done, value]));
  return waits ? done : returned;
}

export const serveRequests = (run: Caller, takesCallback: boolean): Handler =>
  servePlain(async (request, call) => {
    const { callback: done, calledBack } = awaitedCallback();
    const first = firstResponseOf(done);
    const req = requestOf(request, call);
    const bindings: Record<string, unknown> = { req };
    const sys = {
      methodName: call.functionName,
      utcNow: new Date().toISOString(),
      randGuid: crypto.randomUUID(),
    };
    const { query, headers, body, params } = req;
    const bindingData = { ...query, ...(isFields(body) && body), ...params, query, headers, sys };
    const res: unknown = first;
    const context = { ...sharedContextOf(call), req, res, bindings, bindingData, done };
    const returned = await endOf(run(call.cloud, context, req), calledBack, takesCallback);
    if (context.res !== first) return responseOf(context.res);
    if (first['body'] !== undefined || statusOf(first) !== undefined) return responseOf(first);
    const bound = Object.entries(bindings).find(([name]) => name !== 'req')?.[1];
    const named = isFields(returned) ? returned['res'] : undefined;
    return responseOf(bound ?? named ?? returned ?? first);
  });

/** @param name of the function's parameter, which is usually that of its binding too */
export const serveInputs =
  (run: Caller, takesCallback: boolean, name = 'input'): Handler =>
  async (event, handlerContext) => {
    const { callback: done, calledBack } = awaitedCallback();
    const input = inputOf(event);
    const context = {
      ...sharedContextOf(handlerContext),
      bindings: { [name]: input },
      bindingData: metadataOf(input, handlerContext),
      done,
    };
    return endOf(run(context.cloud, context, input), calledBack, takesCallback);
  };
