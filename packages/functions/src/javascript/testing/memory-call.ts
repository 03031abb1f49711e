/** Answers the requests of a `cloud` in memory, as an executor does for a real one. */
import { createHmac, randomUUID } from 'node:crypto';
import {
  type ConsistencyLevel,
  type EncodedValue,
  type Failure,
  hmacData,
  hmacSettings,
  type KeyIndex,
  type RunAddress,
  writeOfSharedKey,
} from '@stormglass/core';
import { type CloudReply, type CloudRequest, expiryText, NOT_THE_SINK } from '@stormglass/runtime';
import { decode } from '../bridge/decode.ts';
import { encode } from '../bridge/encode.ts';
import { type GivenSecrets, secretsOf } from './given.ts';
import type { MemoryKeys } from './memory-keys.ts';
import type { MemoryRun } from './memory-run.ts';
import { answerQuery } from './memory-queries.ts';

// A test may replace the global one.
const { setImmediate } = globalThis;

export type Callee = (values: Record<string, unknown>, cloud: unknown) => unknown;

interface StartedRun {
  readonly id: string;
  readonly name: string;
  readonly values: Record<string, unknown>;
  readonly at?: string;
}

/** The lists of the calls whose effect on a server waits for the commit. */
interface Deferred {
  readonly started: StartedRun[];
  readonly resumed: {
    readonly id: string | RunAddress;
    readonly node: string;
    readonly value: unknown;
  }[];
  readonly cancelled: (string | RunAddress)[];
  readonly watched: string[];
}

export interface TestCloudOptions extends Partial<Deferred> {
  readonly keys?: Readonly<Record<string, unknown>>;
  readonly indexes?: Readonly<Record<string, KeyIndex>>;
  readonly secrets?: GivenSecrets;
  readonly consistency?: ConsistencyLevel;
  readonly functions?: Readonly<Record<string, Callee>>;
  readonly signal?: AbortSignal;
  readonly log?: (level: string, text: string) => void;
}

type RequestOf<Type> = Extract<CloudRequest, { type: Type }>;

interface MemoryCallOptions {
  readonly id: string;
  readonly keys: MemoryKeys;
  readonly given: TestCloudOptions;
  readonly run: MemoryRun;
  /** The calls that wait for this one in `cloud.invoke`. */
  readonly depth: number;
  /** The `cloud` of a callee. `part` continues this call's path, as `/price[0]`. */
  readonly cloudOf: (keys: MemoryKeys, given: TestCloudOptions, part: string) => unknown;
}

const doneOr = (failure: Failure | undefined): CloudReply =>
  failure === undefined ? { status: 'done' } : { status: 'refused', failure };

const unsigned = (code: string, message: string): CloudReply => ({
  status: 'signed',
  outcome: { type: 'error', code, message },
});

const decoded = (values: ReadonlyMap<string, EncodedValue>): Record<string, unknown> =>
  Object.fromEntries(Array.from(values, ([port, text]) => [port, decode(text)]));

export class MemoryCall {
  readonly #options: MemoryCallOptions;
  /** The invokes so far, by name. */
  readonly #counts = new Map<string, number>();
  readonly #mail: EncodedValue[] = [];
  readonly #receivers = new Set<(message: EncodedValue) => void>();

  constructor(options: MemoryCallOptions) {
    this.#options = options;
  }

  log(level: string, text: string): void {
    const { log } = this.#options.given;
    if (log === undefined) process.stderr.write(`${text}\n`);
    else log(level, text);
  }

  answer(request: CloudRequest): CloudReply | Promise<CloudReply> {
    const { keys, run, depth } = this.#options;
    const isUpdate = 'isValidated' in request;
    const refusal =
      run.take(request, depth) ??
      (isUpdate && request.type === 'put' ? keys.refusalOfUpdate(request.key) : undefined);
    if (refusal !== undefined) return doneOr(refusal);
    const isWrite = request.type === 'put' || request.type === 'merge' || request.type === 'delete';
    if (isWrite && run.sharedKeys.has(request.key)) return doneOr(writeOfSharedKey(request.key));
    switch (request.type) {
      case 'get': {
        if (request.isShared === true) for (const key of request.keys) run.sharedKeys.add(key);
        if (request.isOfExpiry === true)
          return {
            status: 'values',
            values: request.keys.map((key) => expiryText(keys.expiryOf(key))),
          };
        const read = (key: string) => (isUpdate ? keys.getForUpdate(key) : keys.get(key));
        return { status: 'values', values: request.keys.map(read) };
      }
      case 'siblings':
        return { status: 'values', values: [keys.get(request.key)].filter((value) => value) };
      case 'list': {
        const names = keys.list(request.prefix, request.after, request.limit);
        return { status: 'values', values: names.map((name) => JSON.stringify(name)) };
      }
      case 'query':
      case 'count':
        return answerQuery(keys, this.#options.given.indexes, request);
      case 'put':
      case 'merge':
      case 'delete':
        return doneOr(keys.write(request));
      case 'invoke':
        return this.#invoke(request);
      case 'start':
        return this.#start(request);
      case 'resume': {
        const { run: id, node, value } = request;
        this.#options.given.resumed?.push({ id, node, value: decode(value) });
        return { status: 'done' };
      }
      case 'cancel':
        this.#options.given.cancelled?.push(request.run);
        return { status: 'done' };
      case 'watch':
        this.#options.given.watched?.push(...request.keys);
        return { status: 'done' };
      case 'send':
        return this.#send(request);
      case 'recv':
        return this.#receive(request.timeoutMs);
      case 'sleep':
        return new Promise((resolve) => setTimeout(resolve, request.delayMs, { status: 'done' }));
      case 'resumeUrl': {
        const url = `http://localhost/resume/${encodeURIComponent(request.node)}`;
        return { status: 'values', values: [JSON.stringify(url)] };
      }
      case 'hmac':
        return this.#sign(request);
      case 'chunk':
        return { status: 'values', values: ['false'] };
      case 'commit':
        return depth > 0 ? NOT_THE_SINK : { status: 'done' };
      case 'flush':
      case 'fetch':
      case 'read':
      case 'abort':
        // Writes are in place immediately, and a test has Node's own `fetch`.
        return { status: 'done' };
      default:
        return request satisfies never;
    }
  }

  async #invoke({ name, values }: RequestOf<'invoke'>): Promise<CloudReply> {
    const { given, cloudOf } = this.#options;
    const callee = new Map(Object.entries(given.functions ?? {})).get(name);
    if (callee === undefined) {
      const detail = `This test has no function ${name}. Pass it as testCloud({ functions: { ${name} } }).`;
      return doneOr({ type: 'function-not-found', detail });
    }
    const count = this.#counts.get(name) ?? 0;
    this.#counts.set(name, count + 1);
    try {
      for (;;) {
        const { keys, keep, isStale } = this.#options.keys.fork();
        const deferred: Deferred = { started: [], resumed: [], cancelled: [], watched: [] };
        const cloud = cloudOf(keys, { ...given, ...deferred }, `/${name}[${count}]`);
        // Off the caller's stack, or the bridge would take its updates for the caller's.
        await Promise.resolve();
        const result = encode('The result', await callee(decoded(values), cloud));
        // As on a server, reads and writes that the callee has not awaited are a part of its call.
        await new Promise((resolve) => setImmediate(resolve));
        // A server too runs callees again that have updated one key side by side.
        if (isStale()) continue;
        const failure = keep();
        if (failure !== undefined) return doneOr(failure);
        given.started?.push(...deferred.started);
        given.resumed?.push(...deferred.resumed);
        given.cancelled?.push(...deferred.cancelled);
        given.watched?.push(...deferred.watched);
        return { status: 'values', values: [result] };
      }
    } catch (thrown) {
      const error = thrown instanceof Error ? thrown : new Error(String(thrown));
      const code = 'code' in error && typeof error.code === 'string' ? error.code : undefined;
      return {
        status: 'threw',
        error: { name: error.name, message: error.message, stack: '', code },
      };
    }
  }

  #start({ name, values, at }: RequestOf<'start'>): CloudReply {
    const id = `s${randomUUID().replaceAll('-', '').slice(0, 18)}`;
    this.#options.given.started?.push({ id, name, values: decoded(values), ...(at && { at }) });
    return { status: 'values', values: [JSON.stringify(id)] };
  }

  #send({ to, message }: RequestOf<'send'>): CloudReply {
    if (to !== this.#options.id)
      return doneOr({
        type: 'receiver-gone',
        detail: 'In a test, only cloud.id receives messages.',
      });
    const [receiver] = this.#receivers;
    if (receiver === undefined) this.#mail.push(message);
    else receiver(message);
    return { status: 'done' };
  }

  #receive(timeoutMs: number | undefined): CloudReply | Promise<CloudReply> {
    const from = this.#options.id;
    const waiting = this.#mail.shift();
    if (waiting !== undefined) return { status: 'message', from, message: waiting };
    return new Promise((resolve) => {
      const end = (message?: EncodedValue): void => {
        clearTimeout(timer);
        this.#receivers.delete(end);
        resolve(message === undefined ? { status: 'none' } : { status: 'message', from, message });
      };
      const timer = timeoutMs === undefined ? undefined : setTimeout(() => end(), timeoutMs);
      this.#receivers.add(end);
    });
  }

  #sign({ secret, text, isBase64Encoded = false, options }: RequestOf<'hmac'>): CloudReply {
    const secrets = secretsOf(this.#options.given.secrets, true);
    const value = secrets.get(secret)?.value;
    if (value === undefined) {
      const message = `This test has no secret ${secret}. Pass it as testCloud({ secrets: { ${secret} } }).`;
      return unsigned('secret-not-found', message);
    }
    const settings = hmacSettings(secret, value, options);
    if (typeof settings === 'string') return unsigned('fetch-failed', settings);
    const given = isBase64Encoded ? Buffer.from(text, 'base64').toString('latin1') : text;
    const missing: string[] = [];
    const filled = hmacData(given, (_placeholder, name) => {
      if (!secrets.has(name)) missing.push(name);
      return secrets.get(name)?.value;
    });
    if (missing[0] !== undefined) return this.#sign({ type: 'hmac', secret: missing[0], text });
    if (typeof filled === 'string') return unsigned('fetch-failed', filled);
    const { algorithm, key, keyEncoding, encoding } = settings;
    const hex = createHmac(algorithm, Buffer.from(key, keyEncoding))
      .update(filled.data, isBase64Encoded ? 'latin1' : 'utf8')
      .digest(encoding);
    return { status: 'signed', outcome: { type: 'hmac', hex } };
  }
}
