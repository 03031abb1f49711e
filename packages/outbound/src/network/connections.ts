/**
 * Makes one HTTP exchange with given addresses of a host, or through a proxy. It follows no redirect.
 * Functions get only a share of the process's sockets, so that the server can still take connections.
 */
import { readFileSync } from 'node:fs';
import { isIP, type LookupFunction } from 'node:net';
import { Limiter, orUndefined } from '@stormglass/core';
import type { HeaderList } from '@stormglass/runtime';
import { type Dispatcher, Pool, ProxyAgent } from 'undici';
import { partsOf, ResponseBodies } from './response-bodies.ts';
import type { Parts } from '../secrets/substitution.ts';

/** A pool without requests has no connections after a few seconds, so only its object is kept. */
const POOLS_MAX = 256;
const REQUESTS_MAX = 4_096;
/** One origin that hangs leaves the rest of the requests to others. */
const ORIGIN_SHARE = 0.75;
/** An idle connection is closed after this time, whatever its host offers. */
const IDLE_MS_MAX = 10_000;

/** With the idle connections, that leaves a quarter of the process's files to the server. */
function requestsMaxOfSystem(): number {
  const limits = orUndefined(() => readFileSync('/proc/self/limits', 'utf8')) ?? '';
  const files = Number(
    /^Max open files +(?<soft>\d+)/mu.exec(limits)?.groups?.['soft'] ?? Infinity,
  );
  return Math.min(REQUESTS_MAX, Math.floor(files / 2));
}

export interface Exchange extends Parts {
  readonly origin: string;
  readonly addresses: readonly string[];
  /** The URL of the proxy, which then finds the host's addresses itself. */
  readonly proxy: string | undefined;
  readonly method: string;
  readonly signal: AbortSignal;
  /** Called when the connection stands, just before the request's first byte is written to it. */
  readonly onSending: () => void;
}

/** `as-sent` leaves a compressed body as it is. */
type Form = 'decompressed' | 'as-sent';

/** Whoever has one must call `read` or `discard`, or get its `parts`. */
export interface Incoming {
  readonly status: number;
  readonly statusText: string;
  /** Names are in lower case. Values have one character for each byte. */
  readonly headers: HeaderList;
  /** The header `Content-Encoding`, or the empty text. */
  readonly encoding: string;
  readonly read: (bytesMax: number, form: Form) => Promise<Buffer>;
  /** The body as it arrives; `undefined` if only `read` can decompress it. The request's signal ends it. */
  readonly parts: (form: Form) => AsyncIterable<Buffer> | undefined;
  /** For the body that was read as it was sent. */
  readonly decompress: (sent: Buffer, bytesMax: number) => Promise<Buffer>;
  readonly discard: () => void;
}

const lookupOf =
  (addresses: readonly string[]): LookupFunction =>
  (_host, _options, found) =>
    found(
      null,
      addresses.map((address) => ({ address, family: isIP(address) })),
    );

/** The only form in which a `ProxyAgent` takes a header that repeats. */
function byName(headers: HeaderList): Record<string, string> {
  const joined = new Map<string, string>();
  for (const [name, value] of headers)
    joined.set(name, joined.has(name) ? `${joined.get(name)}, ${value}` : value);
  return Object.fromEntries(joined);
}

const POOL_OPTIONS = {
  allowH2: false,
  // The request's signal is its only timeout.
  headersTimeout: 0,
  bodyTimeout: 0,
  keepAliveMaxTimeout: IDLE_MS_MAX,
};

function openPool({ origin, addresses, proxy }: Exchange): Dispatcher {
  if (proxy !== undefined) {
    const factory = (to: string | URL, options: object): Pool =>
      new Pool(to, { ...options, ...POOL_OPTIONS });
    return new ProxyAgent({ ...POOL_OPTIONS, uri: proxy, factory, requestTls: { allowH2: false } });
  }
  // Asks `lookup` for all addresses, and takes the first that answers.
  const connect = { lookup: lookupOf(addresses), autoSelectFamily: true };
  return new Pool(origin, { ...POOL_OPTIONS, connect });
}

const tellingOfStart =
  (onStart: () => void): Dispatcher.DispatcherComposeInterceptor =>
  (dispatch) =>
  (options, handler) => {
    const start = handler.onRequestStart?.bind(handler);
    handler.onRequestStart = (...values) => {
      onStart();
      start?.(...values);
    };
    return dispatch(options, handler);
  };

export class Connections {
  /** By origin and addresses, so that no request takes a connection that only another was allowed. */
  readonly #pools = new Map<string, Dispatcher>();
  readonly #bodies = new ResponseBodies();
  readonly #requestsMax: number;
  readonly #slots: Limiter;
  readonly #slotsByOrigin: Limiter;
  #inProgress = 0;
  #sockets = 0;
  #isClosed = false;

  constructor(requestsMax = requestsMaxOfSystem()) {
    this.#requestsMax = requestsMax;
    this.#slots = new Limiter(requestsMax);
    this.#slotsByOrigin = new Limiter(Math.floor(requestsMax * ORIGIN_SHARE));
  }

  /** Waits while too many requests are in flight. */
  async send(exchange: Exchange): Promise<Incoming> {
    const { signal } = exchange;
    const release = await this.#acquire(exchange);
    const response = await this.#request(exchange).catch((error: unknown) => {
      release();
      throw error;
    });
    const encoding = String(response.headers['content-encoding'] ?? '');
    const toUndo = (form: Form): string => (form === 'as-sent' ? '' : encoding);
    return {
      status: response.statusCode,
      statusText: response.statusText,
      headers: Object.entries(response.headers).flatMap(([name, values = []]) =>
        [values].flat().map((value) => [name, value] as const),
      ),
      encoding,
      read: (bytesMax, form) =>
        this.#bodies.read(response.body, toUndo(form), { bytesMax, signal }).finally(release),
      decompress: (sent, bytesMax) => this.#bodies.decompress(sent, encoding, { bytesMax, signal }),
      parts: (form) => {
        const parts = partsOf(response.body, toUndo(form));
        // An error may come before the first read, which then throws it.
        return parts?.on('error', () => undefined).once('close', release);
      },
      // A short body is read to its end, which keeps the connection.
      discard: () =>
        void response.body
          .dump({ limit: 64 * 1024, signal })
          .catch(() => undefined)
          .finally(release),
    };
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    const pools = [...this.#pools.values()];
    this.#pools.clear();
    await Promise.all(pools.map((pool) => pool.destroy()));
  }

  /** Resolves with the function that gives the slots back. */
  async #acquire({ origin, signal }: Exchange): Promise<() => void> {
    await this.#slotsByOrigin.enter(origin, { signal });
    try {
      await this.#slots.enter(undefined, { signal });
    } catch (error) {
      this.#slotsByOrigin.leave(origin);
      throw error;
    }
    this.#inProgress += 1;
    return () => {
      this.#inProgress -= 1;
      this.#slotsByOrigin.leave(origin);
      this.#slots.leave();
    };
  }

  async #request(exchange: Exchange): Promise<Dispatcher.ResponseData> {
    if (this.#isClosed) throw new Error('The server is stopping');
    const { method, path, query, headers, body = null, signal } = exchange;
    // Idle connections are sockets too, so with many of them each is closed after its request.
    const isCrowded = Math.max(this.#sockets, this.#inProgress) > this.#requestsMax / 2;
    return this.#poolOf(exchange)
      .compose(tellingOfStart(exchange.onSending))
      .request({
        origin: exchange.origin,
        method,
        path: path + query,
        headers: exchange.proxy === undefined ? headers.flat() : byName(headers),
        body,
        signal,
        ...(isCrowded && { reset: true }),
      });
  }

  #poolOf(exchange: Exchange): Dispatcher {
    const key = [exchange.origin, ...exchange.addresses.toSorted()].join(' ');
    const pool =
      this.#pools.get(key) ??
      openPool(exchange)
        .on('connect', () => (this.#sockets += 1))
        .on('disconnect', () => (this.#sockets -= 1));
    this.#pools.delete(key);
    this.#pools.set(key, pool);
    const [oldest] = this.#pools;
    if (oldest !== undefined && this.#pools.size > POOLS_MAX) {
      this.#pools.delete(oldest[0]);
      oldest[1].close().catch(() => undefined);
    }
    return pool;
  }
}
