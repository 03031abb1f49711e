/**
 * `Response`. As a value that leaves the function it is `{statusCode, headers, body, isBase64Encoded}`.
 */
import { fromBase64, toBase64 } from './base64.ts';
import type { Content } from './fetch-blob.ts';
import { Body, bodyFrom, type BodyState, cloned, fill, stateOf } from './fetch-body.ts';
import { Headers, sealed } from './fetch-headers.ts';
import { label } from './web-support.ts';

const { URL } = globalThis;

const WITHOUT_BODY = new Set([101, 103, 204, 205, 304]);
const REDIRECTS = new Set([301, 302, 303, 307, 308]);
/** These describe how a body travelled, which says nothing about the next way that it takes. */
const OF_TRANSFER = ['connection', 'content-length', 'keep-alive', 'transfer-encoding'];
const UNREAD = 'A Response with a stream must be returned as the whole result. Read it first.';

/** For an error of `toJSON`, the received body that it lacked. A result that holds one waits for it. */
export const unreadBodies = new WeakMap<object, BodyState>();

interface ResponseOptions {
  readonly status?: unknown;
  readonly statusText?: unknown;
  readonly headers?: unknown;
}

interface Head {
  readonly type: 'default' | 'basic' | 'error';
  readonly status: number;
  readonly statusText: string;
  readonly url: string;
  readonly isRedirected: boolean;
}

/** The server's answer to a `fetch`, without the body. */
export interface Received extends Omit<Head, 'type'> {
  readonly headers: readonly (readonly [string, string])[];
  readonly isBase64Encoded: boolean;
  readonly isStreamed?: true;
}

function headOf({ status: input = 200, statusText = '' }: ResponseOptions): Head {
  const status = Math.trunc(Number(input));
  if (!(status >= 200 && status <= 599))
    throw new RangeError('The status of a Response must be in the range of 200 to 599.');
  if (!/^[\t -~\u0080-\u00FF]*$/u.test(String(statusText)))
    throw new TypeError('statusText must be one line of characters up to U+00FF.');
  return { type: 'default', status, statusText: String(statusText), url: '', isRedirected: false };
}

let withHead: (head: Head) => Response;
/** The bodies that the server has received, and so decompressed. */
const received = new WeakSet<object>();

export class Response extends Body {
  #head: Head;

  static {
    withHead = (head) => {
      const response = new Response();
      response.#head = head;
      return response;
    };
  }

  static json(value: unknown, init?: ResponseOptions | null): Response {
    const text = JSON.stringify(value) as string | undefined;
    if (text === undefined) throw new TypeError('The value cannot be serialized as JSON.');
    const headers = new Headers(init?.headers);
    if (!headers.has('content-type')) headers.set('content-type', 'application/json');
    return new Response(text, { status: init?.status, statusText: init?.statusText, headers });
  }

  /** Unlike on the web a path is enough, since a function has no address to resolve it against. */
  static redirect(input: unknown, status: unknown = 302): Response {
    const url = String(input);
    const location = url.startsWith('/') ? url : new URL(url).href;
    if (!REDIRECTS.has(Number(status)))
      throw new RangeError('The status of a redirect must be 301, 302, 303, 307 or 308.');
    const response = new Response(null, { status, headers: { location } });
    sealed(response.headers);
    return response;
  }

  static error(): Response {
    const response = withHead({ ...headOf({}), type: 'error', status: 0 });
    sealed(response.headers);
    return response;
  }

  constructor(body?: unknown, init?: ResponseOptions | null) {
    const head = headOf(init ?? {});
    const headers = new Headers(init?.headers);
    const state = bodyFrom(body, headers);
    if (state !== undefined && WITHOUT_BODY.has(head.status))
      throw new TypeError(`A Response with the status ${String(head.status)} cannot have a body.`);
    super(headers, state);
    this.#head = head;
  }

  get type(): string {
    return this.#head.type;
  }

  get status(): number {
    return this.#head.status;
  }

  get ok(): boolean {
    return this.#head.status >= 200 && this.#head.status < 300;
  }

  get statusText(): string {
    return this.#head.statusText;
  }

  get url(): string {
    return this.#head.url;
  }

  get redirected(): boolean {
    return this.#head.isRedirected;
  }

  clone(): Response {
    const clone = withHead(this.#head);
    fill(clone, sealed(new Headers(this.headers), this.headers), cloned(this));
    if (received.has(stateOf(this) ?? this)) received.add(stateOf(clone) ?? clone);
    return clone;
  }

  /** Several cookies are a list. The body is there even if it has been read. */
  toJSON() {
    const state = stateOf(this);
    const content = state === undefined ? '' : state.content;
    if (content === undefined) {
      const error = new TypeError(UNREAD);
      if (state?.whole !== undefined && !state.isUsed) unreadBodies.set(error, state);
      throw error;
    }
    return {
      ...describeHead(this),
      body: typeof content === 'string' ? content : toBase64(content),
      isBase64Encoded: typeof content !== 'string',
    };
  }
}

label(Response, 'Response');

export function describeHead(response: Response) {
  const headers = new Headers(response.headers);
  if (received.has(stateOf(response) ?? response))
    for (const name of [...OF_TRANSFER, 'content-encoding']) headers.delete(name);
  const cookies = headers.getSetCookie();
  return {
    statusCode: response.status,
    headers: {
      ...Object.fromEntries(headers),
      ...(cookies.length > 1 && { 'set-cookie': cookies }),
    },
  };
}

export function receivedContent({ isBase64Encoded }: Received, body: string): Content {
  const content = isBase64Encoded ? fromBase64(body) : body;
  // The server's base64 is sound, so only memory can be missing.
  if (content === undefined) throw new RangeError('Array buffer allocation failed');
  return content;
}

export function receivedResponse(method: string, head: Received, state: BodyState): Response {
  const response = withHead({ ...head, type: 'basic' });
  const hasBody = method !== 'HEAD' && !WITHOUT_BODY.has(head.status);
  fill(response, sealed(new Headers(head.headers)), hasBody ? state : undefined);
  received.add(stateOf(response) ?? response);
  return response;
}
