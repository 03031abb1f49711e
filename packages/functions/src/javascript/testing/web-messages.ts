/**
 * Converts Node's own requests and responses from and to those that a function's call exchanges.
 */
import { isUtf8 } from 'node:buffer';
import type { CloudReply, FetchRequest } from '@stormglass/runtime';

const WITHOUT_BODY = new Set([204, 205, 304]);

async function contentOf(message: Request | Response) {
  const bytes = Buffer.from(await message.arrayBuffer());
  const isBase64Encoded = !isUtf8(bytes);
  return { body: bytes.toString(isBase64Encoded ? 'base64' : 'utf8'), isBase64Encoded };
}

export const readFetchRequest = async (request: Request): Promise<FetchRequest> => ({
  method: request.method,
  url: request.url.replace(/#.*/su, ''),
  redirect: request.redirect,
  headers: [...request.headers],
  ...(request.body === null ? { isBase64Encoded: false } : await contentOf(request)),
});

/** Throws as a function's `fetch` rejects. */
export function responseOf(method: string, reply: CloudReply): Response {
  if (reply.status !== 'fetched') {
    const failure = reply.status === 'refused' ? reply.failure : undefined;
    throw Object.assign(new Error(failure?.detail), { code: failure?.type });
  }
  const { outcome } = reply;
  if (outcome.type === 'error')
    throw Object.assign(new TypeError(outcome.message), { code: outcome.code });
  const { status, statusText, headers, url } = outcome;
  const bytes = Buffer.from(outcome.body, outcome.isBase64Encoded ? 'base64' : 'utf8');
  const body = method === 'HEAD' || WITHOUT_BODY.has(status) ? null : bytes;
  const response = new Response(body, { status, statusText, headers });
  return Object.defineProperty(response, 'url', { value: url });
}

/** A `Response` becomes what an endpoint sends. Any other result stays as it is. */
export async function readResult(returned: unknown): Promise<unknown> {
  if (!(returned instanceof Response)) return returned;
  const cookies = returned.headers.getSetCookie();
  const headers = {
    ...Object.fromEntries(returned.headers),
    ...(cookies.length > 1 && { 'set-cookie': cookies }),
  };
  return { statusCode: returned.status, headers, ...(await contentOf(returned)) };
}
