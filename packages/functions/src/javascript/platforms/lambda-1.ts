/**
 * The form `lambda-1.0`: a Lambda handler that reads API Gateway's payload format 1.0.
 */
import type { AdapterSettings } from '../host/analyze-function.ts';
import { type GatewayEvent, headersOf, isGatewayEvent, listsOf, routeOf } from './gateway-event.ts';
import { callerOf } from './own-function.ts';
import type { HandlerContext } from './serve.ts';

const orNull = (entries: readonly (readonly [string, unknown])[]): object | null =>
  entries.length === 0 ? null : Object.fromEntries(entries);

/** The values of each header, under the name as its sender wrote it. */
function sentHeadersOf(event: GatewayEvent): readonly (readonly [string, readonly string[]])[] {
  const sent = new Map(event.sentHeaders?.map((header) => [header[0].toLowerCase(), header]));
  return Object.entries(headersOf(event)).map(([name, joined]) => {
    const [written = name, values = [joined]] = sent.get(name) ?? [];
    return [written, values];
  });
}

/** Proxies change the spelling, so `content-type` and `Content-Type` are found too, though not listed. */
function inUsualSpellings(entries: readonly (readonly [string, unknown])[]): object {
  const headers = Object.fromEntries(entries);
  for (const [name, value] of entries) {
    const lower = name.toLowerCase();
    for (const usual of [lower, lower.replaceAll(/\b[a-z]/gu, (letter) => letter.toUpperCase())]) {
      if (!Object.hasOwn(headers, usual))
        Object.defineProperty(headers, usual, { value, writable: true, configurable: true });
    }
  }
  return headers;
}

export function olderEventOf(event: GatewayEvent): object {
  const { http, time, timeEpoch, ...shared } = event.requestContext;
  const { rawPath: path, rawQueryString, pathParameters, body = null } = event;
  const headers = sentHeadersOf(event);
  const query = listsOf(new URLSearchParams(rawQueryString));
  const resource = routeOf(event);
  return {
    version: '1.0',
    resource,
    path,
    httpMethod: http.method,
    headers: inUsualSpellings(headers.map(([name, values]) => [name, values.at(-1)])),
    multiValueHeaders: inUsualSpellings(headers),
    queryStringParameters: orNull(query.map(([name, values]) => [name, values.at(-1)])),
    multiValueQueryStringParameters: orNull(query),
    pathParameters: pathParameters ?? null,
    stageVariables: null,
    requestContext: {
      ...shared,
      httpMethod: http.method,
      identity: { sourceIp: http.sourceIp, userAgent: http.userAgent },
      path,
      protocol: http.protocol,
      requestTime: time,
      requestTimeEpoch: timeEpoch,
      resourcePath: resource,
    },
    body,
    isBase64Encoded: event.isBase64Encoded ?? false,
  };
}

/** @public The entry of an artifact imports this by its path. */
export function adapt(own: unknown, settings: AdapterSettings): unknown {
  const call = callerOf(own, settings);
  const handler = (event: unknown, context: HandlerContext, callback: unknown): unknown =>
    call(context.cloud, isGatewayEvent(event) ? olderEventOf(event) : event, context, callback);
  // A handler with three parameters ends when it calls back.
  return Object.defineProperty(handler, 'length', { value: settings.takesCallback ? 3 : 2 });
}
