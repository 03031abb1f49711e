/**
 * `Request`. The options that only a browser acts on are accepted and have no effect.
 */
import { Body, bodyFrom, type BodyState, cloned, fill, moved, stateOf } from './fetch-body.ts';
import { Headers, TOKEN } from './fetch-headers.ts';
import { label } from './web-support.ts';

const { AbortController, URL } = globalThis;

const STANDARD_METHODS = new Set(['DELETE', 'GET', 'HEAD', 'OPTIONS', 'PATCH', 'POST', 'PUT']);
const FORBIDDEN_METHODS = new Set(['CONNECT', 'TRACE', 'TRACK']);
const REDIRECTS = new Set(['follow', 'manual', 'error']);
const BROWSER_OPTIONS = {
  cache: 'default',
  credentials: 'same-origin',
  destination: '',
  duplex: 'half',
  integrity: '',
  keepalive: false,
  mode: 'cors',
  referrer: 'about:client',
  referrerPolicy: '',
};

type RequestOptions = Readonly<Partial<Record<string, unknown>>>;

function urlOf(input: unknown): string {
  const text = String(input);
  // The server knows whether the secret of this placeholder is a URL.
  if (/^secret-[\w-]+--[\da-f]{32}/u.test(text)) return text;
  const url = URL.canParse(text) ? new URL(text) : undefined;
  if (url === undefined) {
    const shown = JSON.stringify(text.slice(0, 200));
    throw new TypeError(`${shown} is not an absolute URL, such as https://example.com/path.`);
  }
  if (url.username === '' && url.password === '') return url.href;
  throw new TypeError('A URL cannot include credentials. Send them in the header Authorization.');
}

function methodOf(input: unknown): string {
  const method = String(input);
  const upper = method.toUpperCase();
  if (!TOKEN.test(method) || FORBIDDEN_METHODS.has(upper))
    throw new TypeError(`${JSON.stringify(method)} is not a method that fetch can send.`);
  return STANDARD_METHODS.has(upper) ? upper : method;
}

function redirectOf(input: unknown): string {
  if (typeof input === 'string' && REDIRECTS.has(input)) return input;
  throw new TypeError("redirect must be 'follow', 'manual' or 'error'.");
}

function signalOf(input: unknown): AbortSignal | undefined {
  if (input === undefined || input === null) return undefined;
  if (typeof input === 'object' && 'aborted' in input) return input as AbortSignal;
  throw new TypeError('signal must be an AbortSignal.');
}

/** The new request takes over the body of the one that it is made from. */
function bodyOf(method: string, own: BodyState | undefined, source: Request | undefined) {
  const inherited = own === undefined && source !== undefined ? stateOf(source) : undefined;
  if ((own ?? inherited) !== undefined && (method === 'GET' || method === 'HEAD'))
    throw new TypeError(`A ${method} request cannot have a body.`);
  return inherited === undefined ? own : moved(inherited);
}

type LazySignal = () => AbortSignal | undefined;

let setSignal: (request: Request, signal: LazySignal) => void;

export class Request extends Body {
  readonly #url: string;
  readonly #method: string;
  readonly #redirect: string;
  readonly #options: RequestOptions;
  #signal: AbortSignal | LazySignal | undefined;

  static {
    setSignal = (request, signal) => {
      request.#signal = signal;
    };
    for (const [name, otherwise] of Object.entries(BROWSER_OPTIONS)) {
      Object.defineProperty(this.prototype, name, {
        configurable: true,
        get(this: Request) {
          return this.#options[name] ?? otherwise;
        },
      });
    }
  }

  constructor(input: unknown, init?: RequestOptions | null) {
    const source = input instanceof Request ? input : undefined;
    const { method: named, headers: listed, body, redirect, signal } = init ?? {};
    const url = source?.url ?? urlOf(input);
    const method = methodOf(named ?? source?.method ?? 'GET');
    const headers = new Headers(listed ?? source?.headers);
    super(headers, bodyOf(method, bodyFrom(body, headers), source));
    this.#url = url;
    this.#method = method;
    this.#redirect = redirectOf(redirect ?? source?.redirect ?? 'follow');
    this.#signal = signal === undefined && source ? source.#signal : signalOf(signal);
    this.#options = Object.fromEntries(
      Object.keys(BROWSER_OPTIONS).map((name) => [
        name,
        init?.[name] ?? (source && source.#options[name]),
      ]),
    );
  }

  get url(): string {
    return this.#url;
  }

  get method(): string {
    return this.#method;
  }

  get redirect(): string {
    return this.#redirect;
  }

  get signal(): AbortSignal {
    const given = typeof this.#signal === 'function' ? this.#signal() : this.#signal;
    this.#signal = given ?? new AbortController().signal;
    return this.#signal;
  }

  clone(): Request {
    const options = { method: this.#method, redirect: this.#redirect };
    const clone = new Request(this.#url, { ...this.#options, ...options });
    clone.#signal = this.#signal;
    fill(clone, new Headers(this.headers), cloned(this));
    return clone;
  }
}

label(Request, 'Request');

/** Gives the request and its copies a signal that is made when it is first read. */
export const followSignal = (request: Request, signal: LazySignal): void =>
  setSignal(request, signal);
