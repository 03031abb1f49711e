/**
 * Azure's programming model 3: `(context, req)`, and a timer or a message in the place of `req`.
 */
import { ExpressResponse } from './express-response.ts';
import { dueTimeOf, type Fields, isFields } from './gateway-event.ts';
import { cookieText, type PlainRequest, respond, servePlain, toHeaders } from './messages.ts';
import { awaitedCallback, type Caller, log } from './own-function.ts';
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

/** The input of a function that takes no request. */
export function inputOf(event: unknown): unknown {
  const time = dueTimeOf(event);
  if (time === undefined) return event;
  return { isPastDue: false, schedule: {}, scheduleStatus: { last: time, lastUpdated: time } };
}

export function headersWithCookies({ headers: given, cookies }: Fields): Headers {
  const headers = toHeaders(given);
  for (const cookie of Array.isArray(cookies) ? cookies : [])
    headers.append('set-cookie', cookieText(cookie));
  return headers;
}

function requestOf({ method, url, headers, query, bytes }: PlainRequest, { params }: Call): object {
  const rawBody = bytes.length === 0 ? undefined : bytes.toString();
  const isBinary = /^(?:application\/octet-stream|multipart\/)/u.test(
    headers['content-type'] ?? '',
  );
  return {
    method,
    url: url.href,
    originalUrl: url.href,
    headers,
    query,
    params,
    user: null,
    body: rawBody === undefined ? undefined : isBinary ? bytes : parsedOr(rawBody),
    rawBody,
    bufferBody: bytes,
    get: (name: string) => headers[name.toLowerCase()],
    parseFormBody: () => {
      const form = new URLSearchParams(rawBody);
      return new Map(Array.from(form, ([name, value]) => [name, { value: Buffer.from(value) }]));
    },
  };
}

const OF_RESPONSE = ['status', 'statusCode', 'headers', 'body', 'cookies'];

function responseOf(output: unknown): Response {
  if (!isFields(output) || !OF_RESPONSE.some((name) => name in output))
    return respond(output === undefined ? 204 : 200, {}, output);
  return respond(
    output['status'] ?? output['statusCode'],
    headersWithCookies(output),
    output['body'],
  );
}

/** A function ends with its promise, or else with `context.done` if it uses that. */
async function runToEnd(
  returned: unknown,
  done: Promise<unknown>,
  waits: boolean,
): Promise<unknown> {
  return waits && !(returned instanceof Promise) ? done : returned;
}

export const serveRequests = (run: Caller, takesCallback: boolean): Handler =>
  servePlain(async (request, call) => {
    const { callback: done, calledBack } = awaitedCallback();
    let sent: Response | undefined;
    const first = new ExpressResponse((response) => {
      sent = response;
      done();
    });
    // Functions call the methods of `context.res`, set its fields, or replace it.
    const fields: Record<string, unknown> = Object.assign(first, { headers: {} } as Fields);
    const req = requestOf(request, call);
    const bindings: Record<string, unknown> = { req };
    const bindingData = { ...call.params, query: request.query, headers: request.headers };
    const context = {
      ...sharedContextOf(call),
      req,
      res: first as unknown,
      bindings,
      bindingData,
      done,
    };
    const returned = await runToEnd(run(call.cloud, context, req), calledBack, takesCallback);
    if (context.res !== first) return responseOf(context.res);
    if (sent !== undefined) return sent;
    const bound = Object.entries(bindings).find(([name]) => name !== 'req')?.[1];
    const output = bound ?? (isFields(returned) ? returned['res'] : undefined) ?? returned;
    if (output !== undefined) return responseOf(output);
    if (typeof fields['status'] === 'number') first.statusCode = fields['status'];
    for (const [name, value] of headersWithCookies(fields)) first.append(name, value);
    if (typeof fields['body'] === 'string') first.end(fields['body']);
    else first.send(fields['body']);
    return sent ?? responseOf(undefined);
  });

export const serveInputs =
  (run: Caller, takesCallback: boolean): Handler =>
  (event, handlerContext) => {
    const { callback: done, calledBack } = awaitedCallback();
    const context = { ...sharedContextOf(handlerContext), bindings: {}, bindingData: {}, done };
    return runToEnd(run(context.cloud, context, inputOf(event)), calledBack, takesCallback);
  };
