/**
 * Makes a handler of a function from a web `Request` to a `Response`, which every adapter for HTTP provides.
 * At a URL the result describes the response. Elsewhere the request has the event as its body, and the result
 * is the response's body, so that such functions can follow each other in a DAG.
 */
import { theCaller } from './caller.ts';
import {
  dueTimeOf,
  type Fields,
  type GatewayEvent,
  headersOf,
  isFields,
  isGatewayEvent,
  routeOf,
} from './gateway-event.ts';

export interface HandlerContext {
  readonly cloud: unknown;
  readonly awsRequestId: string;
  readonly functionName: string;
  readonly getRemainingTimeInMillis?: () => number;
}

export interface Call extends HandlerContext {
  readonly isAtUrl: boolean;
  /** The endpoint takes every method. */
  readonly isAnyMethod?: boolean;
  /** The parameters of the endpoint's path. */
  readonly params: Readonly<Record<string, string>>;
  /** The segments of the endpoint's own path, with parameters in braces. */
  readonly ownSegments: readonly string[];
  /** The path below the endpoint's own, with a first slash. */
  readonly subPath: string;
  /** The parameter that takes the rest of the path, if there is one. */
  readonly restParam?: string | undefined;
  readonly sourceIp: string | undefined;
}

type Answer = (request: Request, call: Call) => Promise<Response>;
export type Handler = (event: unknown, context: HandlerContext) => Promise<unknown>;

export const JSON_TYPE = /^application\/(?:[^\s;]+\+)?json\s*(?:;|$)/iu;
const ERROR_LENGTH_MAX = 500;

const bytesOfBase64 = (text: string): Uint8Array<ArrayBuffer> => {
  const binary = atob(text);
  const bytes = new Uint8Array(binary.length);
  for (let at = 0; at < binary.length; at += 1) bytes[at] = binary.codePointAt(at) ?? 0;
  return bytes;
};

function base64Of(bytes: Uint8Array): string {
  const pieceBytes = 3 * 4096;
  let text = '';
  for (let at = 0; at < bytes.length; at += pieceBytes)
    text += btoa(String.fromCodePoint(...bytes.subarray(at, at + pieceBytes)));
  return text;
}

/** `undefined` unless the bytes are UTF-8. */
function textOf(bytes: Uint8Array): string | undefined {
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

/** As bytes, so that the request gets no `Content-Type` that its sender did not give it. */
const bodyOf = (body: string, isBase64: unknown): Uint8Array<ArrayBuffer> =>
  isBase64 === true ? bytesOfBase64(body) : new TextEncoder().encode(body);

function requestAtUrl(event: GatewayEvent): Request {
  const { rawPath, rawQueryString = '', body, requestContext } = event;
  const { method } = requestContext.http;
  const headers = headersOf(event);
  const scheme = headers['x-forwarded-proto']?.startsWith('https') === true ? 'https' : 'http';
  const origin = `${scheme}://${headers['host'] ?? ''}`;
  // A header `Host` with a path in it must not change the path that the function sees.
  const base = URL.canParse(origin) ? new URL(origin).origin : `${scheme}://localhost`;
  const hasBody = body !== undefined && method !== 'GET' && method !== 'HEAD';
  return new Request(`${base}${rawPath}${rawQueryString && '?'}${rawQueryString}`, {
    method,
    headers,
    ...(hasBody && { body: bodyOf(body, event.isBase64Encoded) }),
  });
}

const isDescribedResponse = (value: unknown): value is Fields & { body: string; headers: Fields } =>
  isFields(value) &&
  'statusCode' in value &&
  'isBase64Encoded' in value &&
  typeof value['body'] === 'string' &&
  isFields(value['headers']);

/** The member of a schedule's event that has the body, for a platform that posts one at a due time. */
export const POSTED = Symbol('posted');

function requestOfValue(value: unknown): Request {
  const siteUrl = dueTimeOf(value) !== undefined && isFields(value) && value['siteUrl'];
  const url =
    typeof siteUrl === 'string' && URL.canParse(siteUrl) ? `${siteUrl}/` : 'http://localhost/';
  const post = (type: unknown, body: string | Uint8Array<ArrayBuffer>): Request =>
    new Request(url, { method: 'POST', headers: { 'content-type': String(type) }, body });
  if (isFields(value) && POSTED in value)
    return post('application/json', JSON.stringify(value[POSTED]));
  if (dueTimeOf(value) !== undefined || (isFields(value) && Object.keys(value).length === 0))
    return new Request(url);
  if (typeof value === 'string') return post('text/plain; charset=utf-8', value);
  if (value instanceof Uint8Array) return post('application/octet-stream', new Uint8Array(value));
  if (!isDescribedResponse(value)) return post('application/json', JSON.stringify(value));
  // The node before this one was at the URL.
  const type = value.headers['content-type'] ?? 'application/octet-stream';
  return post(type, bodyOf(value.body, value['isBase64Encoded']));
}

function callOf(event: unknown, { cloud, awsRequestId, functionName }: HandlerContext): Call {
  const context = { cloud, awsRequestId, functionName };
  if (!isGatewayEvent(event))
    return {
      ...context,
      isAtUrl: false,
      params: {},
      ownSegments: [],
      subPath: '/',
      sourceIp: undefined,
    };
  const own = routeOf(event)
    .split('/')
    .filter((part) => part !== '' && !part.endsWith('+}'));
  return {
    ...context,
    isAtUrl: true,
    isAnyMethod: event.routeKey?.startsWith('ANY ') === true,
    params: event.pathParameters ?? {},
    ownSegments: own,
    restParam: /\{(\w+)\+\}$/u.exec(routeOf(event))?.[1],
    subPath: `/${event.rawPath
      .split('/')
      .slice(own.length + 1)
      .join('/')}`,
    sourceIp: event.requestContext.http.sourceIp,
  };
}

async function describe(response: Response): Promise<object> {
  await theCaller()?.stream(response);
  const bytes = new Uint8Array(await response.arrayBuffer());
  const text = textOf(bytes);
  const headers: Record<string, unknown> = Object.fromEntries(response.headers);
  const cookies = response.headers.getSetCookie();
  if (cookies.length > 1) headers['set-cookie'] = cookies;
  // `fetch` has unpacked a body that is passed on, and its header has stayed.
  const isUnpacked =
    headers['content-encoding'] === 'gzip' ? bytes[0] !== 0x1f : text !== undefined;
  if (response.type === 'basic' || isUnpacked) delete headers['content-encoding'];
  const body = text ?? base64Of(bytes);
  return { statusCode: response.status, headers, body, isBase64Encoded: text === undefined };
}

/** Throws for a status of 400 or above, which no caller would otherwise see. */
async function valueOf(response: Response): Promise<unknown> {
  const bytes = new Uint8Array(await response.arrayBuffer());
  const text = textOf(bytes);
  const { status, headers } = response;
  if (status >= 400) {
    const message = `The function answered ${status}: ${text?.slice(0, ERROR_LENGTH_MAX) ?? ''}`;
    throw Object.assign(new Error(message), { code: status });
  }
  if (bytes.length === 0) return undefined;
  if (text === undefined) return bytes;
  return JSON_TYPE.test(headers.get('content-type') ?? '') ? parsedOr(text) : text;
}

/** The text itself if it is not JSON. */
export function parsedOr(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}

export const serve =
  (answer: Answer): Handler =>
  async (event, context) => {
    const call = callOf(event, context);
    if (!isGatewayEvent(event)) return valueOf(await answer(requestOfValue(event), call));
    const request = requestAtUrl(event);
    theCaller()?.follow?.(request);
    return describe(await answer(request, call));
  };
