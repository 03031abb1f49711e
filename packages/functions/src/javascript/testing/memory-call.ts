/** Answers the requests of a `cloud` in memory, as an executor does for a real one. */
import { createHmac, randomUUID } from 'node:crypto';
import { type EncodedValue, type Failure, hmacSettings, msOfIsoTime } from '@stormglass/core';
import type { CloudReply, CloudRequest } from '@stormglass/runtime';
import { decode } from '../bridge/decode.ts';
import { encode } from '../bridge/encode.ts';
import type { MemoryKeys } from './memory-keys.ts';

type Callee = (values: Record<string, unknown>, cloud: unknown) => unknown;

interface StartedRun {
  readonly id: string;
  readonly name: string;
  readonly values: Record<string, unknown>;
  readonly at?: string;
}

/** The lists of the calls whose effect on a server waits for the commit. */
export interface Deferred {
  readonly started: StartedRun[];
  readonly resumed: { readonly id: string; readonly node: string; readonly value: unknown }[];
  readonly cancelled: string[];
}

export interface TestCloudOptions extends Partial<Deferred> {
  readonly keys?: Readonly<Record<string, unknown>>;
  readonly secrets?: Readonly<Record<string, string>>;
  readonly functions?: Readonly<Record<string, Callee>>;
  readonly log?: (level: string, text: string) => void;
}

type RequestOf<Type> = Extract<CloudRequest, { type: Type }>;

interface MemoryCallOptions {
  readonly id: string;
  readonly keys: MemoryKeys;
  readonly given: TestCloudOptions;
  readonly cloudOf: (keys: MemoryKeys, deferred: Deferred) => unknown;
}

const doneOr = (failure: Failure | undefined): CloudReply =>
  failure === undefined ? { status: 'done' } : { status: 'refused', failure };

const decoded = (values: ReadonlyMap<string, EncodedValue>): Record<string, unknown> =>
  Object.fromEntries(Array.from(values, ([port, text]) => [port, decode(text)]));

export class MemoryCall {
  readonly #options: MemoryCallOptions;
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
    const { keys } = this.#options;
    switch (request.type) {
      case 'get':
        return { status: 'values', values: request.keys.map((key) => keys.get(key)) };
      case 'siblings':
        return { status: 'values', values: [keys.get(request.key)].filter((value) => value) };
      case 'list': {
        const names = keys.list(request.prefix, request.after, request.limit);
        return { status: 'values', values: names.map((name) => JSON.stringify(name)) };
      }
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
      case 'flush':
      case 'fetch':
      case 'abort':
        // Writes are in place at once, and a test has Node's own `fetch`.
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
    const { keys, keep } = this.#options.keys.fork();
    const deferred: Deferred = { started: [], resumed: [], cancelled: [] };
    try {
      const result = encode('The result', await callee(decoded(values), cloudOf(keys, deferred)));
      const failure = keep();
      if (failure !== undefined) return doneOr(failure);
      given.started?.push(...deferred.started);
      given.resumed?.push(...deferred.resumed);
      given.cancelled?.push(...deferred.cancelled);
      return { status: 'values', values: [result] };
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
    if (at !== undefined && msOfIsoTime(at) === undefined)
      return doneOr({ type: 'invalid-request', detail: 'cloud.start: at is a time in ISO 8601.' });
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

  #sign({ secret, text, isBase64Encoded, options }: RequestOf<'hmac'>): CloudReply {
    const value = new Map(Object.entries(this.#options.given.secrets ?? {})).get(secret);
    if (value === undefined) {
      const message = `This test has no secret ${secret}. Pass it as testCloud({ secrets: { ${secret} } }).`;
      return { status: 'signed', outcome: { type: 'error', code: 'secret-not-found', message } };
    }
    const settings = hmacSettings(secret, value, options);
    if (typeof settings === 'string')
      return {
        status: 'signed',
        outcome: { type: 'error', code: 'fetch-failed', message: settings },
      };
    const { algorithm, key, keyEncoding, encoding } = settings;
    const hex = createHmac(algorithm, Buffer.from(key, keyEncoding))
      .update(text, isBase64Encoded === true ? 'base64' : 'utf8')
      .digest(encoding);
    return { status: 'signed', outcome: { type: 'hmac', hex } };
  }
}
