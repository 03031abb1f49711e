/**
 * The functions through which the host enters the realm: set up, start a call, deliver or drop replies.
 */
import { makeCloud } from './cloud.ts';
import { decode } from './decode.ts';
import { encode } from './encode.ts';
import { isGenerator, runGenerator } from './generators.ts';
import { endOfAbort } from './hang-up.ts';
import {
  answerTicket,
  connectHost,
  dropTicket,
  enterSlot,
  type HostCalls,
  settle,
  slotOf,
} from './host.ts';
import { forgetCall, noteReturn, noteSynchronousReturn } from './left-work.ts';
import {
  apply,
  defineProperty,
  ErrorConstructor,
  getPrototypeOf,
  indexOf,
  list,
  PromiseConstructor,
  promisePrototype,
  slice,
  subscribe,
  toNumber,
} from './primordials.ts';
import { refusalType } from './refusal.ts';
import { beginCall, replaceSources, reportClock } from './repeatable.ts';
import { thrownText } from './thrown.ts';
import { awaitsUpdates } from './updates.ts';
import { notePassed, spellResult, watchJson } from './data-objects.ts';

export { connectLeaves } from './decode.ts';
export { abortCancelled } from './hang-up.ts';
export { leftWork } from './host.ts';
export { connectLines } from './lines.ts';

/** More than V8's default of ten, because the bridge's frames are removed before users see a stack. */
const STACK_FRAMES = 20;

/**
 * WebAssembly and shared memory escape the isolate's limits. Garbage-collection callbacks would run
 * user code outside any entry, without a time limit.
 */
const REMOVED_GLOBALS = [
  'WebAssembly',
  'SharedArrayBuffer',
  'Atomics',
  'FinalizationRegistry',
  'WeakRef',
];

type UserFunction = (...values: readonly unknown[]) => unknown;

let userFunction: UserFunction = () => undefined;
let cloudPosition = -1;
/** The latest call of a realm that serves one at a time. */
let ownSlot: number | undefined;

/**
 * Prepares the realm; runs before any user code.
 *
 * @param slot the call that gets the log lines and timers of the module's top level
 */
export function connect(
  slot: number,
  request: HostCalls['request'],
  log: HostCalls['log'],
  settleCall: HostCalls['settle'],
  placeholder: HostCalls['placeholder'],
  repeatable: HostCalls['repeatable'],
): void {
  connectHost({ request, log, settle: settleCall, placeholder, repeatable });
  replaceSources();
  watchJson();
  enterSlot(slot);
  ownSlot = slot;
  ErrorConstructor.stackTraceLimit = STACK_FRAMES;
  for (const name of REMOVED_GLOBALS) Reflect.deleteProperty(globalThis, name);
}

/** @param position the index of `cloud` among the parameters, or -1 */
export function install(entry: UserFunction, position: number): void {
  userFunction = entry;
  cloudPosition = position;
}

/**
 * For a function whose result passes through further promises before it reaches the bridge. Those would make
 * the function seem to return later than it did.
 */
export function watchReturn(slot: number, result: unknown): void {
  if (typeof result === 'object' && result !== null && getPrototypeOf(result) === promisePrototype)
    void subscribe(
      result,
      (value) => {
        if (!isGenerator(value)) noteReturn(slot);
      },
      () => undefined,
    );
  else if (!isThenable(result) && !isGenerator(result)) noteSynchronousReturn(slot);
}

type Prepare = (result: unknown, slot: number) => Promise<unknown> | undefined;

let prepare: Prepare | undefined;

/** Makes a result wait for the promise that `how` gives for it, or for the error of its encoding. */
export function prepareResults(how: Prepare): void {
  prepare = how;
}

/** Whether the result is not ready. If so, the call is settled when it is. */
function isPutOff(slot: number, result: unknown): boolean {
  if (awaitsUpdates(slot, () => settleResult(slot, result))) return true;
  if (isGenerator(result)) {
    follow(slot, runGenerator(slot, result));
    return true;
  }
  return awaitsPrepared(slot, result, result);
}

/** @param subject the result, or the error with which its encoding has failed */
function awaitsPrepared(slot: number, result: unknown, subject: unknown): boolean {
  const prepared = prepare?.(subject, slot);
  if (prepared !== undefined)
    follow(
      slot,
      prepared.then(() => result),
    );
  return prepared !== undefined;
}

function settleThrown(slot: number, thrown: unknown): void {
  const end = endOfAbort(slot, thrown);
  if (end === 'commits') settleResult(slot, undefined);
  else settle(slot, 'threw', thrownText(end ?? thrown), refusalType(end ?? thrown));
}

function settleResult(slot: number, result: unknown): void {
  let text: string | undefined;
  try {
    if (isPutOff(slot, result)) return;
    text = spellResult(result, encode('The result', result));
  } catch (error) {
    if (!awaitsPrepared(slot, result, error)) settleThrown(slot, error);
    return;
  }
  settle(slot, 'returned', text);
}

function follow(slot: number, promise: Promise<unknown>): void {
  // `then` asks the promise for its constructor, which user code may have replaced on the
  // prototype.
  void defineProperty(promise, 'constructor', {
    __proto__: null,
    value: undefined,
    configurable: true,
  } as PropertyDescriptor);
  void subscribe(
    promise,
    (value) => {
      if (!isGenerator(value)) noteReturn(slot);
      settleResult(slot, value);
    },
    (error: unknown) => {
      settleThrown(slot, error);
    },
  );
}

function isThenable(value: unknown): boolean {
  if ((typeof value !== 'object' && typeof value !== 'function') || value === null) return false;
  return typeof (value as { then?: unknown }).then === 'function';
}

function callArguments(
  slot: number,
  id: string,
  callOrigin: string | undefined,
  texts: readonly (string | undefined)[],
) {
  const values = list<unknown>();
  let position = 0;
  for (let index = 0; index < texts.length; index += 1) {
    if (position === cloudPosition) position += 1;
    const text = texts[index];
    values[position] = text === undefined ? undefined : notePassed(decode(text), text);
    position += 1;
  }
  if (cloudPosition !== -1) values[cloudPosition] = makeCloud(slot, id, callOrigin);
  return values;
}

/**
 * Starts a call. Returns the JSON of a synchronous result, or `true` if that result is `undefined`.
 * Otherwise returns `undefined` and reports the outcome through `settle`.
 */
export function start(
  slot: number,
  id: string,
  callOrigin: string | undefined,
  ...texts: readonly (string | undefined)[]
): string | true | undefined {
  return call(slot, id, callOrigin, texts);
}

function call(
  slot: number,
  id: string,
  callOrigin: string | undefined,
  texts: readonly (string | undefined)[],
): string | true | undefined {
  if (ownSlot !== undefined) {
    forgetCall(ownSlot);
    ownSlot = slot;
  }
  enterSlot(slot);
  beginCall(slot);
  try {
    const result: unknown = apply(
      userFunction,
      undefined,
      callArguments(slot, id, callOrigin, texts),
    );
    if (typeof result === 'object' && result !== null) {
      if (getPrototypeOf(result) === promisePrototype) {
        follow(slot, result as Promise<unknown>);
        return undefined;
      }
    }
    if (isThenable(result)) {
      follow(slot, new PromiseConstructor((resolve) => resolve(result)));
      return undefined;
    }
    if (!isGenerator(result)) noteSynchronousReturn(slot);
    if (isPutOff(slot, result)) return undefined;
    const text = spellResult(result, encode('The result', result));
    reportClock();
    return text ?? true;
  } catch (error) {
    settleThrown(slot, error);
    return undefined;
  }
}

/**
 * Takes the JSON of a call's result. Returns the next call, if this entry has one: its slot and its
 * arguments, each followed by a vertical tab, which JSON never contains. An absent argument is empty.
 */
export type HandOver = (slot: number, result: string | undefined) => string | undefined;

let handOver: HandOver = () => undefined;

export function connectList(take: HandOver): void {
  handOver = take;
}

/**
 * Calls a function without `cloud` for as long as the host has a next call. A call that throws or waits ends
 * the entry, and reports through `settle`.
 */
export function startList(firstSlot: number, ...first: readonly (string | undefined)[]): void {
  let slot = firstSlot;
  let result = call(slot, '', undefined, first);
  while (result !== undefined) {
    const next = handOver(slot, result === true ? undefined : result);
    if (next === undefined) break;
    let end = indexOf(next, '\v');
    slot = toNumber(slice(next, 0, end));
    const texts = list<string | undefined>();
    while (end + 1 < next.length) {
      const from = end + 1;
      end = indexOf(next, '\v', from);
      texts[texts.length] = end === from ? undefined : slice(next, from, end);
    }
    result = call(slot, '', undefined, texts);
  }
  // The microtasks that run next may be those of any of the calls.
  if (slot !== firstSlot) enterSlot(0);
}

/** Delivers the deferred reply for a ticket. */
export function deliver(
  ticket: number,
  tag: string,
  ...texts: readonly (string | undefined)[]
): void {
  enterSlot(slotOf(ticket));
  answerTicket(ticket, tag, texts);
}

export function drop(...tickets: readonly number[]): void {
  for (let index = 0; index < tickets.length; index += 1) dropTicket(tickets[index] ?? 0);
}
