/**
 * Requests and responses as the plain objects that most platforms have in place of the web's classes.
 */
import { type Fields, fieldsOf, isFields } from './gateway-event.ts';
import { type Answer, type Call, type Handler, JSON_TYPE, serve } from './serve.ts';

export interface PlainRequest {
  readonly method: string;
  readonly url: URL;
  readonly headers: Readonly<Record<string, string>>;
  readonly query: Fields;
  readonly bytes: Buffer;
  /** Parsed JSON, a form's fields, text or bytes, by its type; `undefined` if it is empty. */
  readonly body: unknown;
}

const FORM_TYPE = /^application\/x-www-form-urlencoded/iu;
export const TEXT_TYPE = /^(?:$|text\/|[^;]*(?:json|xml|script|urlencoded))/iu;

function parseBody(bytes: Buffer, type: string): unknown {
  if (bytes.length === 0) return undefined;
  if (JSON_TYPE.test(type)) return JSON.parse(bytes.toString().replace(/^\uFEFF/u, ''));
  if (FORM_TYPE.test(type)) return fieldsOf(bytes.toString());
  return TEXT_TYPE.test(type) ? bytes.toString() : bytes;
}

/** Like {@link serve}. Broken JSON gets 400, and the function does not run. */
export function servePlain(
  answer: (request: PlainRequest, call: Call) => Promise<Response>,
): Handler {
  const read: Answer = async (request, call) => {
    const bytes = Buffer.from(await request.arrayBuffer());
    const headers = Object.fromEntries(request.headers);
    const url = new URL(request.url);
    let body: unknown;
    try {
      body = parseBody(bytes, headers['content-type'] ?? '');
    } catch {
      return new Response('The body is not JSON.', { status: 400 });
    }
    const { method } = request;
    return answer({ method, url, headers, query: fieldsOf(url.search), bytes, body }, call);
  };
  return serve(read);
}

/** Takes an object, pairs or `Headers`. A list sends its header several times. */
export function toHeaders(given: unknown): Headers {
  if (given instanceof Headers || Array.isArray(given)) return new Headers(given);
  const headers = new Headers();
  for (const [name, values] of Object.entries(isFields(given) ? given : {})) {
    const list: readonly unknown[] = [values ?? []].flat();
    for (const value of list) headers.append(name, String(value));
  }
  return headers;
}

const WITHOUT_BODY: ReadonlySet<number> = new Set([204, 205, 304]);

/** Text and bytes are sent as they are, and all else as JSON. */
export function respond(status: unknown, givenHeaders: unknown, body: unknown): Response {
  const init = { status: Number(status ?? 200), headers: toHeaders(givenHeaders) };
  const typed = (type: string, content: string | Uint8Array<ArrayBuffer>): Response => {
    if (!init.headers.has('content-type')) init.headers.set('content-type', type);
    return new Response(content, init);
  };
  if (body === undefined || body === null || WITHOUT_BODY.has(init.status))
    return new Response(null, init);
  if (typeof body === 'string') return typed('text/plain; charset=utf-8', body);
  return body instanceof Uint8Array
    ? typed('application/octet-stream', new Uint8Array(body))
    : typed('application/json; charset=utf-8', JSON.stringify(body));
}

/** The value of a header `Set-Cookie`. `maxAge` is in seconds. */
export function cookieText({ name, value, expires, ...options }: Fields): string {
  const isDate = expires instanceof Date || typeof expires === 'number';
  const attributes = Object.entries({
    'Max-Age': options['maxAge'],
    Domain: options['domain'],
    Path: options['path'],
    Expires: isDate ? new Date(expires).toUTCString() : undefined,
    HttpOnly: options['httpOnly'],
    Secure: options['secure'],
    SameSite: options['sameSite'] === true ? 'Strict' : options['sameSite'],
  }).flatMap(([attribute, one]) => {
    if (typeof one === 'string' || typeof one === 'number') return `${attribute}=${one}`;
    return one === true ? attribute : [];
  });
  return [`${String(name)}=${encodeURIComponent(String(value))}`, ...attributes].join('; ');
}

/** The CloudEvent of a request in the binary or the structured mode, or `undefined`. */
export function cloudEventOf({ headers, body }: PlainRequest): Fields | undefined {
  if (isFields(body) && typeof body['specversion'] === 'string') return body;
  if (headers['ce-specversion'] === undefined) return undefined;
  const attributes = Object.entries(headers).flatMap(([name, value]) =>
    name.startsWith('ce-') ? [[name.slice('ce-'.length), value] as const] : [],
  );
  return {
    ...Object.fromEntries(attributes),
    datacontenttype: headers['content-type'],
    data: body,
  };
}
