/**
 * Simulated user functions are generators: they yield `cloud` requests and are resumed with the
 * replies, so no promises are involved. Use `get`, `put` and the other helpers with `yield*`.
 */
import {
  type EncodedValue,
  type Failure,
  type Key,
  type MergeOperand,
  must,
} from '@stormglass/core';
import type { CloudReply, CloudRequest } from '@stormglass/runtime';
import type { EventQueue } from './event-queue.ts';

/** Takes virtual time. */
export interface Work {
  readonly type: 'work';
  readonly durationMs: number;
}

/** Requests `cloud.id` or `cloud.invocation.key`. The host answers synchronously, without the executor. */
type OwnId = { readonly type: 'id' } | { readonly type: 'key' };

/** Reads the clock. The host answers synchronously. */
interface Now {
  readonly type: 'now';
}

/** `Date.now()`, which a restart repeats. The host answers synchronously. */
interface DateNow {
  readonly type: 'date';
}

/** Suspends the script until `resume` is called. */
interface Pause {
  readonly type: 'pause';
  readonly until: (resume: () => void) => void;
}

/**
 * Reaches the simulated world beside the platform, which its queue stands for. The host acts synchronously.
 */
interface InWorld {
  readonly type: 'world';
  readonly act: (world: EventQueue) => void;
}

/**
 * Makes the requests side by side. The script continues with the first reply that is an error, or the last.
 */
interface All {
  readonly type: 'all';
  readonly requests: readonly CloudRequest[];
}

export type ScriptStep = CloudRequest | Work | Pause | OwnId | Now | DateNow | InWorld | All;
export type ScriptRun<Result = unknown> = Generator<ScriptStep, Result, CloudReply>;

/** Arguments in the order of the parameters, decoded; the result is JSON data. */
export type Script = (...parameters: readonly unknown[]) => ScriptRun;

/** Thrown into a script when the platform refuses its request. */
export class RefusedRequest extends Error {
  override readonly name = 'RefusedRequest';
  readonly failure: Failure;

  constructor(failure: Failure) {
    super(failure.detail);
    this.failure = failure;
  }

  get code(): string {
    return this.failure.type;
  }
}

const decode = (value: EncodedValue | undefined): unknown =>
  value === undefined ? undefined : JSON.parse(value);

function* valuesOf(request: CloudRequest | OwnId | Now | DateNow): ScriptRun<readonly unknown[]> {
  const reply = yield request;
  return reply.status === 'values' ? reply.values.map(decode) : [];
}

export function* get(key: Key): ScriptRun {
  const [value] = yield* valuesOf({ type: 'get', keys: [key] });
  return value;
}

/** As `cloud.get` with `{ shared: true }`. */
export function* getShared(key: Key): ScriptRun {
  const [value] = yield* valuesOf({ type: 'get', keys: [key], isShared: true });
  return value;
}

/** The address of the call. */
export function* callId(): ScriptRun<string> {
  const [id] = yield* valuesOf({ type: 'id' });
  return String(id);
}

/** As `cloud.invocation.key`. */
export function* callKey(): ScriptRun<string> {
  const [key] = yield* valuesOf({ type: 'key' });
  return String(key);
}

/** Microseconds of virtual time. */
export function* nowUs(): ScriptRun<number> {
  const [now] = yield* valuesOf({ type: 'now' });
  return Number(now);
}

export function* dateMs(): ScriptRun<number> {
  const [now] = yield* valuesOf({ type: 'date' });
  return Number(now);
}

/** Several keys in one round trip, in their order. */
export function* getAll(keys: readonly Key[]): ScriptRun<readonly unknown[]> {
  return yield* valuesOf({ type: 'get', keys });
}

export function* siblings(key: Key): ScriptRun<readonly unknown[]> {
  return yield* valuesOf({ type: 'siblings', key });
}

export function* list(prefix: string, limit: number, after?: Key): ScriptRun<readonly unknown[]> {
  return yield* valuesOf({ type: 'list', prefix, after, limit });
}

/** The function ignores the answer, which the history records, and continues if the index is not ready. */
export function* query(type: 'query' | 'count', options: string): ScriptRun<void> {
  try {
    yield { type, options };
  } catch (error) {
    if (!(error instanceof RefusedRequest) || !error.code.startsWith('index-')) throw error;
  }
}

export function* put(key: Key, value: unknown, ttlMs?: number): ScriptRun<void> {
  yield { type: 'put', key, value: JSON.stringify(value), ...(ttlMs !== undefined && { ttlMs }) };
}

/** As `cloud.update`. */
export function* update(key: Key, change: (value: unknown) => unknown, ttlMs?: number): ScriptRun {
  const [before] = yield* valuesOf({ type: 'get', keys: [key], isValidated: true });
  const after = change(before);
  yield validatedPut(key, after, ttlMs);
  return after;
}

/** As `cloud.putIfAbsent`. */
export function* putIfAbsent(key: Key, value: unknown, ttlMs?: number): ScriptRun<boolean> {
  const [before] = yield* valuesOf({ type: 'get', keys: [key], isValidated: true });
  if (before === undefined) yield validatedPut(key, value, ttlMs);
  return before === undefined;
}

const validatedPut = (key: Key, value: unknown, ttlMs: number | undefined): CloudRequest => ({
  type: 'put',
  key,
  value: JSON.stringify(value),
  isValidated: true,
  ...(ttlMs !== undefined && { ttlMs }),
});

export function* remove(key: Key): ScriptRun<void> {
  yield { type: 'delete', key };
}

export function* merge(key: Key, operand: MergeOperand): ScriptRun<void> {
  yield { type: 'merge', key, operand };
}

/** Sends a request without a body. The function ignores the response, which the history records. */
export function* fetchUrl(id: number, method: string, url: string): ScriptRun<void> {
  const request = { method, url, headers: [], isBase64Encoded: false, redirect: 'follow' as const };
  yield { type: 'fetch', id, request };
}

/** Returns the callee's result, or throws its error. */
export function* invoke(name: string, values: Readonly<Record<string, unknown>>): ScriptRun {
  return yield* resultOf({ type: 'invoke', name, values: textsOf(values) });
}

/** As `Promise.all` of one `cloud.invoke` for each of these arguments. */
export function* invokeAll(
  name: string,
  calls: readonly Readonly<Record<string, unknown>>[],
): ScriptRun<void> {
  const requests = calls.map((call) => ({ type: 'invoke', name, values: textsOf(call) }) as const);
  if (requests.length > 0) yield* resultOf({ type: 'all', requests });
}

export function* inWorld<Result>(act: (world: EventQueue) => Result): ScriptRun<Result> {
  const results: { readonly value: Result }[] = [];
  yield { type: 'world', act: (world) => void results.push({ value: act(world) }) };
  return must(results[0], 'The host has acted').value;
}

/** Returns the id of the new run. */
export function* start(
  name: string,
  values: Readonly<Record<string, unknown>>,
  at?: string,
): ScriptRun {
  return yield* resultOf({ type: 'start', name, values: textsOf(values), ...(at && { at }) });
}

function textsOf(values: Readonly<Record<string, unknown>>): Map<string, EncodedValue> {
  const given = Object.entries(values).filter(([, value]) => value !== undefined);
  return new Map(given.map(([parameter, value]) => [parameter, JSON.stringify(value)]));
}

function* resultOf(request: CloudRequest | All): ScriptRun {
  const reply = yield request;
  if (reply.status === 'threw') {
    throw Object.assign(new Error(reply.error.message), { name: reply.error.name });
  }
  return reply.status === 'values' ? decode(reply.values[0]) : undefined;
}

/** Commits what the session has written so far. */
export function* flush(): ScriptRun<void> {
  yield { type: 'flush' };
}

/** As `cloud.commit`. */
export function* commit(): ScriptRun<void> {
  yield { type: 'commit' };
}

/** Yields the values as a generator does, with work between them. */
export function* stream(values: readonly unknown[], workMs: number): ScriptRun<void> {
  const [isLive] = yield* valuesOf({ type: 'chunk', chunk: { kind: 'open' } });
  for (const [index, value] of isLive === true ? values.entries() : []) {
    if (index > 0) yield* work(workMs);
    yield { type: 'chunk', chunk: { kind: 'event', value: JSON.stringify(value) } };
  }
}

/** @param to the recipient's `callAddress` */
export function* send(to: string, message: unknown): ScriptRun<void> {
  yield { type: 'send', to, message: JSON.stringify(message) };
}

/** The message, or `undefined` when none came in this time. */
export function* receive(timeoutMs: number): ScriptRun {
  const reply = yield { type: 'recv', timeoutMs };
  return reply.status === 'message' ? decode(reply.message) : undefined;
}

export function* work(durationMs: number): ScriptRun<void> {
  yield { type: 'work', durationMs };
}
