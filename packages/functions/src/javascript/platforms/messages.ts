/**
 * Requests and responses as the plain objects that most platforms have in place of the web's classes.
 */
import { isFields } from './gateway-event.ts';
import { type Call, type Handler, serve } from './serve.ts';

export interface PlainRequest {
  readonly method: string;
  readonly url: URL;
  readonly headers: Readonly<Record<string, string>>;
  /** `Content-Type` in lower case, without its parameters. */
  readonly mediaType: string;
  readonly bytes: Buffer;
}

/** Like {@link serve}. Each platform parses a body in its own way. */
export const servePlain = (
  answer: (request: PlainRequest, call: Call) => Promise<Response>,
): Handler =>
  serve(async (request, call) => {
    const bytes = Buffer.from(await request.arrayBuffer());
    const headers = Object.fromEntries(request.headers);
    const mediaType = (headers['content-type'] ?? '').replace(/;.*/su, '').trim().toLowerCase();
    const { method, url } = request;
    return answer({ method, url: new URL(url), headers, mediaType, bytes }, call);
  });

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

export const WITHOUT_BODY: ReadonlySet<number> = new Set([204, 205, 304]);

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
