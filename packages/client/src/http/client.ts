/**
 * Sends one HTTP request. Responses are validated against the contract, and failures are values.
 */
import { type Method, type Problem, problem as problemSchema } from '@stormglass/contract';
import { parseWithUnknownValues, type Schema } from '../unknown-values.ts';
import { withoutTimeLimit } from './patient-dispatcher.ts';
import { proxyProblem } from './proxy-problem.ts';

/**
 * A failure is the server's problem document, or one made by the client: `unreachable` or `aborted`
 * (status 0; the request may have taken effect), or `unexpected-answer`.
 */
export type ApiResult<T> =
  | { readonly ok: true; readonly value: T }
  | {
      readonly ok: false;
      readonly problem: Problem;
      /** The wait that the answer's `Retry-After` asks for. */
      readonly retryAfterMs?: number;
    };

export interface RequestOptions {
  /** Stops waiting, with the problem `aborted`. Does not undo what the server has begun. */
  readonly signal?: AbortSignal | undefined;
  readonly headers?: Readonly<Record<string, string>> | undefined;
}

export interface Precondition {
  /** Write only if the resource has this `etag`; `*` matches any. Otherwise: `version-conflict`. */
  readonly ifMatch?: string | undefined;
  /** Write only if the resource does not exist. Otherwise: `version-conflict`. */
  readonly ifAbsent?: boolean | undefined;
}

export interface WriteOptions extends RequestOptions, Precondition {}

export interface IdempotentOptions extends RequestOptions {
  /** Repeats of the request with this key take effect once within 24 hours. */
  readonly idempotencyKey?: string | undefined;
}

export interface ApiRequest<T> extends WriteOptions, IdempotentOptions {
  /** Validates the response body: parsed JSON, or text where the body is not JSON. */
  readonly schema: Schema<T>;
  /** Sent as JSON, unless it is a `Blob`. */
  readonly body?: unknown;
  /** Whether `schema` gets the body of a success as a stream of bytes. */
  readonly isStreamed?: boolean;
  /** Whether the route honours an idempotency key. */
  readonly deduplicated?: boolean;
  /** Whether the answer may take as long as an invocation. */
  readonly isLong?: boolean;
}

/**
 * The first argument of every route function. Routes are functions, not methods, so that a bundler
 * keeps only those that a page calls. Wrap a client to add behaviour to all of its requests.
 */
export interface Client {
  readonly request: <T>(
    method: Method,
    path: string,
    request: ApiRequest<T>,
  ) => Promise<ApiResult<T>>;
}

export interface ClientOptions {
  /** The server's address, such as `http://localhost:4600` or `https://example.org/stormglass`. */
  readonly url: string;
  /** Sent as a bearer token. A page that has signed in uses its cookie instead. */
  readonly token?: string | undefined;
  /** The space of functions, DAGs, invocations, keys and events. By default the caller's own. */
  readonly space?: string | undefined;
}

/** The schema of a response that `isStreamed`. */
export const byteStream: Schema<ReadableStream<Uint8Array>> = {
  safeParse: (data) =>
    data instanceof ReadableStream
      ? { success: true, data }
      : { success: false, error: new Error('The answer has no body.') },
};

/** The schema of a response whose body is ignored. */
export const ignoredBody: Schema<undefined> = {
  safeParse: () => ({ success: true, data: undefined }),
};

const failure = (
  type: string,
  title: string,
  status: number,
  detail: string,
): ApiResult<never> => ({
  ok: false,
  problem: { type, title, status, detail },
});

const unreachable = () =>
  failure('unreachable', 'No connection', 0, 'The server does not answer. Is it running?');

const unexpected = (status: number, detail: string) =>
  failure('unexpected-answer', 'The server sent an unexpected response', status, detail);

export const parseJsonOrText = (text: string): unknown => {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
};

export const urlOf = (server: string, path: string): string => server.replace(/\/$/u, '') + path;

/**
 * A name as one segment of a path. No valid name is `.` or `..` or has a slash. These are escaped twice, so
 * that the server refuses them: `fetch` or a proxy would resolve them to the path of something else.
 */
export const segmentOf = (name: string): string =>
  encodeURIComponent(name.replaceAll(/^\.(?=\.?$)/gu, '%2E').replaceAll('/', '%2F'));

export const spacePath = (space: string): string => `/api/v1/spaces/${segmentOf(space)}`;

/** Matches the root of the paths that exist in every space. */
const SPACE_ROOT = new RegExp(
  '^/api/v1(?=/(?:functions|dags|triggers|traffic|api-keys|secrets|outbound-hosts|bundle|' +
    'usage|forget|holds|indexes|query|count|blob|projects|reach|replays|' +
    'deleted|invocations|key|examples|cluster(?:$|/workers/[^/]+/cache)))',
  'u',
);

const pathIn = (space: string | undefined, path: string): string =>
  space === undefined ? path : path.replace(SPACE_ROOT, spacePath(space));

/** The path of a server behind a reverse proxy; empty at the root. */
const basePathOf = (url: string): string =>
  URL.canParse(url) ? new URL(url).pathname.replace(/\/$/u, '') : '';

function headersOf(request: ApiRequest<unknown>, { url, token }: ClientOptions): Headers {
  const basePath = basePathOf(url);
  const { body, ifMatch, ifAbsent, idempotencyKey } = request;
  return new Headers({
    accept: 'application/json',
    ...(body !== undefined && {
      'content-type': body instanceof Blob ? 'application/octet-stream' : 'application/json',
    }),
    ...(token !== undefined && { authorization: `Bearer ${token}` }),
    // The server needs it for the cookie's path and for links, and not every proxy sends it.
    ...(basePath !== '' && { 'x-forwarded-prefix': basePath }),
    ...(ifMatch !== undefined && { 'if-match': ifMatch === '*' ? '*' : `"${ifMatch}"` }),
    ...(ifAbsent && { 'if-none-match': '*' }),
    ...(idempotencyKey !== undefined && { 'idempotency-key': idempotencyKey }),
    // `Headers` would join two names that differ only in case.
    ...Object.fromEntries(new Headers(request.headers)),
  });
}

/** `Retry-After` has seconds or, from some proxies, a date. `NaN` if it has neither. */
const delayMsOf = (header: string): number =>
  /^\d+$/u.test(header) ? Number(header) * 1_000 : Math.max(0, Date.parse(header) - Date.now());

function resultOf<T>(response: Response, body: unknown, schema: Schema<T>): ApiResult<T> {
  const { ok, status, headers } = response;
  // No route answers with a page. A proxy does, for example with its sign-in form.
  if (ok && headers.get('content-type')?.startsWith('text/html'))
    return { ok: false, problem: proxyProblem(status) };
  if (ok) {
    const parsed = parseWithUnknownValues(schema, body);
    return parsed.success ? { ok, value: parsed.data } : unexpected(status, parsed.error.message);
  }
  const parsed = problemSchema.safeParse(body);
  const problem = parsed.data ?? proxyProblem(status);
  const retryAfterMs = delayMsOf(headers.get('retry-after') ?? '');
  return Number.isNaN(retryAfterMs) ? { ok, problem } : { ok, problem, retryAfterMs };
}

/** Sends each request once. A request rejects only if its headers or body cannot be encoded. */
export const createClient = ({ url, token, space }: ClientOptions): Client => ({
  async request(method, path, request) {
    const { signal = null, body, schema } = request;
    const headers = headersOf(request, { url, token });
    const init: RequestInit = {
      method,
      signal,
      headers,
      ...(request.isLong && withoutTimeLimit()),
    };
    // By default a page of another origin neither keeps nor sends the cookie.
    if (token === undefined) init.credentials = 'include';
    if (body !== undefined) init.body = body instanceof Blob ? body : JSON.stringify(body);
    try {
      const response = await fetch(urlOf(url, pathIn(space, path)), init);
      if (request.isStreamed && response.ok) return resultOf(response, response.body, schema);
      return resultOf(response, parseJsonOrText(await response.text()), schema);
    } catch {
      return signal?.aborted
        ? failure('aborted', 'No answer', 0, 'The request was aborted before the server answered.')
        : unreachable();
    }
  },
});
