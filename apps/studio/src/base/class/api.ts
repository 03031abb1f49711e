/** Requests of the light pages, which have no room for the client and its schemas. */
import { type ApiResult, proxyProblem } from '@stormglass/client';
import type { Problem } from '@stormglass/contract';
import { BASE_PATH, withBase } from '../address/base-path.ts';

const TIMEOUT_MS = 10_000;
const RETRY_MS = 1_000;

export type Method = 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';

/** A download stays a blob, since it may be too large to parse. */
function formatOf({ headers }: Response): 'text' | 'blob' | 'json' {
  if (headers.get('content-type')?.startsWith('text/')) return 'text';
  return headers.has('content-disposition') ? 'blob' : 'json';
}

/** `path` follows `/api/v1`. Never rejects: without a response the problem has the status 0. */
export async function call<T = unknown>(
  method: Method,
  path: string,
  body?: unknown,
  timeoutMs = TIMEOUT_MS,
): Promise<ApiResult<T>> {
  try {
    // oxlint-disable-next-line no-restricted-globals -- the light pages have no Backend
    const response = await fetch(withBase(`/api/v1${path}`), {
      method,
      // The browser's cache would make a request wait behind an equal one that hangs.
      cache: 'no-store',
      signal: AbortSignal.timeout(timeoutMs),
      headers: {
        accept: 'application/json',
        // Behind a proxy the server needs these two for the links of invitations and for the cookie.
        'x-page-origin': location.origin,
        ...(BASE_PATH !== '' && { 'x-forwarded-prefix': BASE_PATH }),
        ...(body !== undefined && {
          'content-type': body instanceof Blob ? body.type : 'application/json',
        }),
      },
      ...(body !== undefined && { body: body instanceof Blob ? body : JSON.stringify(body) }),
    });
    const type = response.headers.get('content-type') ?? '';
    const problem = !response.ok && type.includes('json') && (await response.json());
    if (problem?.detail !== undefined) return { ok: false, problem };
    if (!response.ok || type.startsWith('text/html'))
      return { ok: false, problem: proxyProblem(response.status) };
    return {
      ok: true,
      value: response.status === 204 ? undefined : await response[formatOf(response)](),
    };
  } catch {
    const detail = 'The server does not answer. Check your Wi-Fi, then try again.';
    return {
      ok: false,
      problem: { type: 'unreachable', title: 'No connection', status: 0, detail },
    };
  }
}

/**
 * The server's refusal of this page's origin, if it has one. Only writes and WebSockets carry `Origin`, and
 * browsers hide why a WebSocket failed. So this sends a write that no route takes.
 */
export async function originRefusal(): Promise<Problem | undefined> {
  const response = await call('POST', '/events');
  return !response.ok && response.problem.type === 'forbidden-origin'
    ? response.problem
    : undefined;
}

export const isTransient = ({ status }: Problem): boolean =>
  status === 0 || status === 429 || status >= 500;

/** Asks until the server answers or refuses for good. */
export async function getWithRetries<T>(path: string, onRetry?: () => void): Promise<ApiResult<T>> {
  for (;;) {
    const response = await call<T>('GET', path);
    if (response.ok || !isTransient(response.problem)) return response;
    onRetry?.();
    await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
  }
}

/** For the owner. A class whose invitations have ended still has its people. */
export async function serverHasClass(): Promise<boolean> {
  const lists = await Promise.all(
    ['/invitations', '/people'].map((path) => getWithRetries<unknown[]>(path)),
  );
  return lists.some((list) => list.ok && list.value.length > 0);
}
