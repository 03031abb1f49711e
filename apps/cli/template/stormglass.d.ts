// The types of Stormglass for your editor. `stormglass init` overwrites this file, so do not edit it.
//
//   TypeScript: export default async (id: string, cloud: Cloud) => …
//   JavaScript: /** @param {Cloud} cloud */

/** The state of the cluster: keys, lattices and messages. A parameter called `cloud` receives it. */
interface Cloud {
  /**
   * The value at this session’s consistency level, or undefined when absent. A list of keys is read
   * in one round trip. With shared, the run promises not to write the key, so runs that read it
   * before a request do not wait for each other.
   * @example await cloud.get(['price:tea', 'price:milk'])
   */
  get<T = Cloud.Value>(key: string, options?: { shared?: boolean }): Promise<T | undefined>;
  /**
   * The value at this session’s consistency level, or undefined when absent. A list of keys is read
   * in one round trip. With shared, the run promises not to write the key, so runs that read it
   * before a request do not wait for each other.
   * @example await cloud.get(['price:tea', 'price:milk'])
   */
  get<T = Cloud.Value>(
    keys: readonly string[], options?: { shared?: boolean },
  ): Promise<(T | undefined)[]>;
  /**
   * Every concurrent value of a key; one element when there is no conflict.
   * @example await cloud.siblings('cart:ann')
   */
  siblings<T = Cloud.Value>(key: string): Promise<T[]>;
  /**
   * The names of the keys with this prefix, in order: those in the store, with this session’s own
   * writes. Without options it gives all, and throws beyond 10,000. For pages, state a limit of at
   * most 1,000, and pass the last key as after.
   * @example await cloud.list('fruit:', { limit: 2 })
   */
  list(prefix?: string, options?: { after?: string, limit?: number }): Promise<string[]>;
  /**
   * Keys and their values in the order of an index, or of their names under a prefix. The where
   * option gives values for the leading fields, and gt, gte, lt or lte for the next field. Each row
   * counts as a read. Without limit and cursor it gives all rows, and throws beyond 10,000 or 8 MB. A
   * page has at most 1,000 rows, and a cursor if more follow.
   * @example await cloud.query({ prefix: 'log:', where: { $key: { gt: 'log:2026' } }, order: 'desc' })
   */
  query<T = Cloud.Value>(
    query: { index?: string, prefix?: string, where?: Record<string, Cloud.Value>,
    order?: 'asc' | 'desc', limit?: number, cursor?: string },
  ): Promise<{ rows: { key: string, value: T, expiresAt?: string }[], cursor?: string }>;
  /**
   * Counts the rows that a query would return, including this session’s own writes. It scans every
   * row that it counts, and stops at limit.
   * @example await cloud.count({ prefix: 'seat:' })
   */
  count(
    query: { index?: string, prefix?: string, where?: Record<string, Cloud.Value>, limit?: number },
  ): Promise<number>;
  /**
   * Writes a value. This session sees it immediately, and others see it when the invocation commits.
   * At the causal levels it replaces the version that this session read, or else the cached version;
   * concurrent writes are kept beside it. With ttlMs, this version is deleted after that many
   * milliseconds.
   * @example await cloud.put('user:ann', { city: 'Oslo' })
   */
  put(key: string, value: Cloud.Value, options?: { ttlMs?: number }): Promise<void>;
  /**
   * Puts change(value) and returns it. No update is lost, at any level: if the key has changed by the
   * commit, the run starts again. The new value expires when the old one would have, unless you pass
   * ttlMs, or keepTtl: false.
   * @example await cloud.update('visits', (count = 0) => count + 1)
   */
  update<T = Cloud.Value>(
    key: string, change: (value: T | undefined) => T | Promise<T>, options?: { ttlMs?: number,
    keepTtl?: boolean },
  ): Promise<T>;
  /**
   * Writes the value only if the key has no value. Exactly one of the callers gets true, at any
   * level.
   * @example await cloud.putIfAbsent('name:ann', { id: 7 })
   */
  putIfAbsent(key: string, value: Cloud.Value, options?: { ttlMs?: number }): Promise<boolean>;
  /**
   * The expiry time of the key’s value, in ISO 8601; undefined if it never expires or is absent. This
   * counts as a read of the key.
   * @example await cloud.expiresAt('session:ann')
   */
  expiresAt(key: string): Promise<string | undefined>;
  /**
   * Joins a lattice value into a key without reading it first. Create the value with cloud.lattice.
   * @example await cloud.merge('following:ann', cloud.lattice.set(['ben']))
   */
  merge(key: string, lattice: Cloud.Lattice): Promise<void>;
  /**
   * Writes a tombstone, ordered like any other write.
   * @example await cloud.delete('draft:ann')
   */
  delete(key: string): Promise<void>;
  /**
   * Commits what this session has written so far.
   * @example await cloud.flush()
   */
  flush(): Promise<void>;
  /**
   * Validates and commits everything the run has done so far, and releases its locks. After that the
   * run never restarts. Only for a function that is called alone, or the only sink of a DAG.
   * @example await cloud.commit()
   */
  commit(): Promise<void>;
  /**
   * Constructors for lattice values, which merge without conflicts.
   * @example await cloud.merge('likes', cloud.lattice.counter(1))
   */
  readonly lattice: Cloud.Lattices;
  /**
   * Calls the function of this name, or else the DAG, in this session, with values by parameter. If
   * it fails, its writes are dropped and its error is thrown here.
   * @example await cloud.invoke(name, { n: n - 1 })
   */
  invoke<T = Cloud.Value>(
    name: string, values?: Record<string, Cloud.Value | undefined>,
  ): Promise<T | undefined>;
  /**
   * Starts the function of this name, or else the DAG, as a separate run, and returns its id. The run
   * starts once, and only if this call’s writes commit. Set at to an ISO 8601 time to delay the
   * start.
   * @example await cloud.start(name, { reminder: true }, { at })
   */
  start(
    name: string, values?: Record<string, Cloud.Value | undefined>, options?: { at?: string },
  ): Promise<string>;
  /**
   * Resumes a wait of the run with this id or name. This happens once, and only if this call’s writes
   * commit. A value that arrives before the wait begins is kept. If the run does not exist or it is
   * too late, this run logs a warning.
   * @example await cloud.resume({ dag: 'orders', name: 1042 }, 'paid', { ok: true })
   */
  resume(
    id: string | { dag: string; name: string | number }, node: string, value?: Cloud.Value,
  ): Promise<void>;
  /**
   * Cancels the run with this id, or all runs with this name, only if this call’s writes commit. With
   * `failed`, it also cancels a failed run, so that its onFailure handler starts. If the run does not
   * exist or it is too late, this run logs a warning.
   * @example await cloud.cancel(reminder)
   */
  cancel(
    id: string | { dag: string; name: string | number }, options?: { failed?: boolean },
  ): Promise<void>;
  /**
   * A signed link to a wait of this function’s DAG, the same in every attempt. A GET shows the
   * question, and a POST resumes the run with its body.
   * @example await cloud.resumeUrl('approve')
   */
  resumeUrl(node: string): Promise<string>;
  /**
   * At an endpoint with stream, keeps the connection open after the run, and sends each key’s newest
   * value whenever it changes. The run must end without a result. At most 100 keys.
   * @example await cloud.watch([`room:${room}`])
   */
  watch(keys: string | string[]): Promise<void>;
  /**
   * This invocation’s address, unique for each call of a function.
   * @example await cloud.send(cloud.id, 'a note to myself')
   */
  readonly id: string;
  /**
   * The run and the node of this call. key is an idempotency key for other services: each node, item
   * and round has its own, which stays the same in every attempt and retry.
   * @example const { id, attempt } = cloud.invocation
   */
  readonly invocation: {
    id: string, node: string, attempt: number, retry: number, startedAt: string, key: string,
  };
  /**
   * Sends a message to another running function.
   * @example await cloud.send(address, 21)
   */
  send(id: string, message: Cloud.Value): Promise<void>;
  /**
   * The next message to this function, or undefined at the timeout.
   * @example const { from, message } = await cloud.recv()
   */
  recv<T = Cloud.Value>(
    options?: { timeoutMs: number },
  ): Promise<{ from: string, message: T } | undefined>;
  /**
   * Pauses the function. The pause counts towards its timeout.
   * @example await cloud.sleep(100)
   */
  sleep(ms: number): Promise<void>;
  /**
   * Aborts when the caller of an endpoint with stream hangs up, or the run is cancelled. Pass it to
   * fetch. If the abort is not caught, a run that has not sent a chunk yet is cancelled, and any
   * other run commits.
   * @example cloud.signal.aborted
   */
  readonly signal: AbortSignal;
  /**
   * The placeholder of a secret. The server puts the value in its place in a request to one of the
   * secret’s hosts. A readable secret gives its value.
   * @example cloud.secret('PAY')
   */
  secret(name: string): string;
  /**
   * An HMAC with the value of a secret as the key; by default SHA-256, in hex.
   * @example await cloud.hmac('HOOK', text)
   */
  hmac(
    name: string, data: string | ArrayBuffer | ArrayBufferView,
    options?: { algorithm?: string; keyEncoding?: string; encoding?: string },
  ): Promise<string>;
  /**
   * Appears in the trace and in the list of events. So does console.log.
   * @example cloud.log('order', { items: 2 })
   */
  log(...values: unknown[]): void;
}

declare namespace Cloud {
  /** JSON, or bytes. Say what you expect, as in `cloud.get<number>(key)`: nothing checks it at run time. */
  type Value = any;

  /** The argument of `cloud.merge`. Only `cloud.lattice` makes one. */
  class Lattice {
    private constructor();
    private readonly kind: unknown;
  }

  interface Lattices {
    /**
     * Adds to a counter; concurrent additions all count.
     * @example await cloud.merge('stock:tea', cloud.lattice.counter(-3))
     */
    counter(amount: number): Cloud.Lattice;
    /**
     * Adds items to a set; concurrent additions are all kept.
     * @example await cloud.merge('tags', cloud.lattice.set(['wind', 'rain']))
     */
    set(items: readonly Cloud.Value[]): Cloud.Lattice;
    /**
     * Sets fields of a map; different fields never conflict.
     * @example await cloud.merge('seats', cloud.lattice.map({ a1: 'ann', a2: 'ben' }))
     */
    map(fields: Record<string, Cloud.Value>): Cloud.Lattice;
    /**
     * Keeps the largest value ever joined.
     * @example await cloud.merge('high-score', cloud.lattice.max(120))
     */
    max(value: number): Cloud.Lattice;
  }
}

/** The second parameter of an exported `handler`. */
interface LambdaContext {
  readonly functionName: string;
  readonly functionVersion: string;
  /** The id of the run. */
  readonly awsRequestId: string;
  readonly memoryLimitInMB: string;
  readonly invokedFunctionArn: string;
  readonly logGroupName: string;
  readonly logStreamName: string;
  getRemainingTimeInMillis(): number;
  readonly cloud: Cloud;
}

/** The third parameter of `fetch` in `export default { fetch }`. */
interface FetchContext {
  /** The response is sent when the promise has settled. */
  waitUntil(promise: Promise<unknown>): void;
  readonly cloud: Cloud;
}

/** The value of a port called `request`, at an HTTP endpoint. */
interface EndpointRequest<Body = unknown> {
  readonly method: string;
  /** Still percent-encoded. */
  readonly path: string;
  readonly params: Readonly<Record<string, string>>;
  readonly query: Readonly<Record<string, string | string[] | undefined>>;
  /** By lower-case name. */
  readonly headers: Readonly<Record<string, string | undefined>>;
  /** Parsed JSON, a form's fields, other text, bytes, or `null` if it is empty. */
  readonly body: Body;
  /** A UTF-8 body as it came. */
  readonly text?: string;
}

// The web's globals come from "WebWorker" in tsconfig.json. A function has those of the minimum common
// API: timers, text, URLs, events, streams, `crypto`, `console` and `fetch`. Of Node's it has the following.

/** Has the `env` of stormglass.json. A secret is its placeholder. */
declare var process: { readonly env: Record<string, string | undefined> };
declare var Buffer: any;
declare function setImmediate(callback: () => void): number;
declare function clearImmediate(id: number): void;

declare module 'assert';
declare module 'node:assert';
declare module 'buffer';
declare module 'node:buffer';
declare module 'crypto';
declare module 'node:crypto';
declare module 'events';
declare module 'node:events';
declare module 'http';
declare module 'node:http';
declare module 'https';
declare module 'node:https';
declare module 'path';
declare module 'node:path';
declare module 'process';
declare module 'node:process';
declare module 'querystring';
declare module 'node:querystring';
declare module 'stream';
declare module 'node:stream';
declare module 'stream/consumers';
declare module 'node:stream/consumers';
declare module 'stream/promises';
declare module 'node:stream/promises';
declare module 'stream/web';
declare module 'node:stream/web';
declare module 'string_decoder';
declare module 'node:string_decoder';
declare module 'timers';
declare module 'node:timers';
declare module 'timers/promises';
declare module 'node:timers/promises';
declare module 'url';
declare module 'node:url';
declare module 'util';
declare module 'node:util';
declare module 'zlib';
declare module 'node:zlib';

// A deploy imports these files as their text.
declare module '*.html' {
  const text: string;
  export default text;
}
declare module '*.txt' {
  const text: string;
  export default text;
}
declare module '*.md' {
  const text: string;
  export default text;
}
declare module '*.css' {
  const text: string;
  export default text;
}
declare module '*.svg' {
  const text: string;
  export default text;
}
declare module '*.sql' {
  const text: string;
  export default text;
}
declare module '*?raw' {
  const text: string;
  export default text;
}
