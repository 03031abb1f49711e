/**
 * `setTimeout` and related globals. One `sleep` request waits for the next timer of a call. Those of the
 * module's top level belong to the first call.
 */
import { connectTimers, currentSlot, readNothing, sendRequest } from './host.ts';
import { flagOfWait, noteWait, type Wait } from './left-work.ts';
import { now, subscribe } from './primordials.ts';

type Action = (...values: readonly unknown[]) => unknown;

interface Timer extends Wait {
  readonly handle: Timeout;
  readonly callback: Action;
  readonly values: readonly unknown[];
  dueMs: number;
  readonly delayMs: number;
  readonly isRepeated: boolean;
  /** The timer is no work of its call, which drops it silently. */
  isUnreferenced?: boolean;
}

export interface TimersState {
  /** The call that the timers belong to. */
  readonly slot: number;
  readonly nowMs: () => number;
  readonly timers: Map<number, Timer>;
  lastId: number;
  /** The next wake-up. Replies to superseded `sleep` requests are ignored. */
  wakeUp: { readonly atMs: number };
}

export function newTimersState(slot: number, nowMs: () => number, lastId = 0): TimersState {
  return { slot, nowMs, timers: new Map(), lastId, wakeUp: { atMs: Number.POSITIVE_INFINITY } };
}

const realNowMs = (): number => now();
let state = newTimersState(0, realNowMs);

connectTimers((slot, awaited) => {
  let flags = 0;
  for (const timer of state.slot === slot ? state.timers.values() : [])
    if (timer.isUnreferenced !== true) flags |= flagOfWait(timer, awaited);
  return flags;
});

/** For a host whose calls take turns in one realm. */
export function resumeTimers(saved: TimersState): void {
  state = saved;
}

/** Mimics Node's timer handle, because programs call `unref`. Converts to the timer's id. */
class Timeout {
  readonly #id: number;

  constructor(id: number) {
    this.#id = id;
  }

  ref(): this {
    return this.#setReferenced(true);
  }

  unref(): this {
    return this.#setReferenced(false);
  }

  hasRef(): boolean {
    return true;
  }

  refresh(): this {
    const timer = state.timers.get(this.#id);
    if (timer !== undefined) timer.dueMs = state.nowMs() + timer.delayMs;
    return this;
  }

  close(): this {
    state.timers.delete(this.#id);
    return this;
  }

  [Symbol.toPrimitive](): number {
    return this.#id;
  }

  #setReferenced(isReferenced: boolean): this {
    const timer = state.timers.get(this.#id);
    if (timer !== undefined) timer.isUnreferenced = !isReferenced;
    return this;
  }
}

/** Fails the call with an unhandled rejection. */
export function report(error: unknown): void {
  void Promise.reject(error);
}

function afterSleep(delayMs: number, action: () => void): void {
  void subscribe(
    sendRequest(state.slot, 'sleep', [delayMs], readNothing, 0, false),
    action,
    () => {},
  );
}

function wakeAt(atMs: number): void {
  if (atMs >= state.wakeUp.atMs) return;
  const mine = { atMs };
  state.wakeUp = mine;
  afterSleep(Math.max(0, atMs - state.nowMs()), () => {
    if (state.wakeUp === mine) runDue();
  });
}

function wakeForNext(): void {
  state.wakeUp = { atMs: Number.POSITIVE_INFINITY };
  let nextMs = Number.POSITIVE_INFINITY;
  for (const { dueMs } of state.timers.values()) nextMs = Math.min(nextMs, dueMs);
  wakeAt(nextMs);
}

function fire(id: number, timer: Timer, nowMs: number): void {
  // An earlier callback may have cleared or refreshed this timer.
  if (state.timers.get(id) !== timer || timer.dueMs > nowMs) return;
  if (timer.isRepeated) timer.dueMs = nowMs + timer.delayMs;
  else state.timers.delete(id);
  try {
    timer.callback(...timer.values);
  } catch (error) {
    report(error);
  }
}

/** Beyond this many timers that are due together, several share a reply. */
const REPLIES_MAX = 100;

/** Each timer after the first waits for a reply of its own, because microtasks run between replies. */
function runDue(): void {
  // Timers that are set meanwhile wait until these have run.
  state.wakeUp = { atMs: Number.NEGATIVE_INFINITY };
  const nowMs = state.nowMs();
  const due = [...state.timers]
    .filter(([, { dueMs }]) => dueMs <= nowMs)
    .toSorted(([, a], [, b]) => a.dueMs - b.dueMs);
  const perReply = Math.ceil(due.length / REPLIES_MAX);
  const runNext = (): void => {
    for (const [id, timer] of due.splice(0, perReply)) fire(id, timer, nowMs);
    if (due.length === 0) wakeForNext();
  };
  for (let taken = perReply; taken < due.length; taken += perReply) afterSleep(0, runNext);
  runNext();
}

const DELAY_MS_MAX = 2 ** 31 - 1;

function add(callback: unknown, delayMs: number, isRepeated: boolean, values: readonly unknown[]) {
  if (typeof callback !== 'function') {
    throw new TypeError('The callback of a timer must be a function.');
  }
  if (state.slot !== currentSlot()) state = newTimersState(currentSlot(), realNowMs, state.lastId);
  state.lastId += 1;
  const handle = new Timeout(state.lastId);
  const dueMs = state.nowMs() + delayMs;
  if (state.slot === 0) return handle;
  const timer: Timer = { handle, callback: callback as Action, values, dueMs, delayMs, isRepeated };
  state.timers.set(state.lastId, timer);
  noteWait(state.slot, timer);
  wakeAt(dueMs);
  return handle;
}

function toDelay(input: unknown): number {
  const delayMs = Math.trunc(Number(input));
  return delayMs >= 1 && delayMs <= DELAY_MS_MAX ? delayMs : 1;
}

function clear(input: unknown): void {
  if (input !== undefined && input !== null) state.timers.delete(Number(input));
}

export const setTimeout = (callback: unknown, delayMs?: unknown, ...values: readonly unknown[]) =>
  add(callback, toDelay(delayMs), false, values);

export const timerGlobals = {
  setTimeout,
  setInterval: (callback: unknown, delayMs?: unknown, ...values: readonly unknown[]) =>
    add(callback, toDelay(delayMs), true, values),
  setImmediate: (callback: unknown, ...values: readonly unknown[]) =>
    add(callback, 0, false, values),
  clearTimeout: clear,
  clearInterval: clear,
  clearImmediate: clear,
  queueMicrotask: (callback: unknown) => {
    if (typeof callback !== 'function') throw new TypeError('queueMicrotask takes a function.');
    void Promise.resolve().then(() => (callback as Action)());
  },
};
