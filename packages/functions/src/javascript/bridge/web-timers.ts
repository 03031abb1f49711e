/**
 * `setTimeout` and related globals. One `sleep` request serves all timers of a call. Timers still
 * pending when the function returns are dropped, as are timers set at the module's top level.
 */
import { currentSlot, readNothing, sendRequest } from './host.ts';
import { subscribe } from './primordials.ts';
import { provide } from './web-support.ts';

type Action = (...values: readonly unknown[]) => unknown;

interface Timer {
  readonly handle: Timeout;
  readonly callback: Action;
  readonly values: readonly unknown[];
  dueMs: number;
  readonly delayMs: number;
  readonly isRepeated: boolean;
}

const timers = new Map<number, Timer>();
let lastId = 0;
/** The call that the timers belong to. */
let slot = 0;
/** The next wake-up. Replies to superseded `sleep` requests are ignored. */
let wakeUp = { atMs: Number.POSITIVE_INFINITY };

/** Mimics Node's timer handle, because programs call `unref`. Converts to the timer's id. */
class Timeout {
  readonly #id: number;

  constructor(id: number) {
    this.#id = id;
  }

  ref(): this {
    return this;
  }

  unref(): this {
    return this;
  }

  hasRef(): boolean {
    return true;
  }

  refresh(): this {
    const timer = timers.get(this.#id);
    if (timer !== undefined) timer.dueMs = Date.now() + timer.delayMs;
    return this;
  }

  close(): this {
    timers.delete(this.#id);
    return this;
  }

  [Symbol.toPrimitive](): number {
    return this.#id;
  }
}

/** Fails the call with an unhandled rejection. */
export function report(error: unknown): void {
  void Promise.reject(error);
}

function wakeAt(atMs: number): void {
  if (atMs >= wakeUp.atMs) return;
  const mine = { atMs };
  wakeUp = mine;
  const sleeping = sendRequest(slot, 'sleep', [Math.max(0, atMs - Date.now())], readNothing);
  void subscribe(
    sleeping,
    () => {
      if (wakeUp === mine) runDue();
    },
    () => {},
  );
}

function runDue(): void {
  wakeUp = { atMs: Number.POSITIVE_INFINITY };
  const nowMs = Date.now();
  const due = [...timers].filter(([, { dueMs }]) => dueMs <= nowMs);
  for (const [id, timer] of due.toSorted(([, a], [, b]) => a.dueMs - b.dueMs)) {
    // An earlier callback may have cleared this timer.
    if (timers.get(id) !== timer) continue;
    if (timer.isRepeated) timer.dueMs = nowMs + timer.delayMs;
    else timers.delete(id);
    try {
      timer.callback(...timer.values);
    } catch (error) {
      report(error);
    }
  }
  let nextMs = Number.POSITIVE_INFINITY;
  for (const { dueMs } of timers.values()) nextMs = Math.min(nextMs, dueMs);
  wakeAt(nextMs);
}

const DELAY_MS_MAX = 2 ** 31 - 1;

function add(callback: unknown, delayMs: number, isRepeated: boolean, values: readonly unknown[]) {
  if (typeof callback !== 'function') {
    throw new TypeError('A timer calls a function; this is no function.');
  }
  const now = currentSlot();
  if (now !== slot) {
    slot = now;
    timers.clear();
    wakeUp = { atMs: Number.POSITIVE_INFINITY };
  }
  lastId += 1;
  const handle = new Timeout(lastId);
  const dueMs = Date.now() + delayMs;
  if (slot === 0) return handle;
  timers.set(lastId, { handle, callback: callback as Action, values, dueMs, delayMs, isRepeated });
  wakeAt(dueMs);
  return handle;
}

function toDelay(input: unknown): number {
  const delayMs = Math.trunc(Number(input));
  return delayMs >= 1 && delayMs <= DELAY_MS_MAX ? delayMs : 1;
}

function clear(input: unknown): void {
  if (input !== undefined && input !== null) timers.delete(Number(input));
}

export const setTimeout = (callback: unknown, delayMs?: unknown, ...values: readonly unknown[]) =>
  add(callback, toDelay(delayMs), false, values);

provide({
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
});
