/**
 * `setTimeout` and related globals. One `sleep` request serves all timers of a call. Timers still
 * pending when the function returns are dropped, as are timers set at the module's top level.
 */
import { currentSlot } from './log.ts';
import { subscribe } from './primordials.ts';
import { ask, readNothing } from './requests.ts';
import { provide } from './web-door.ts';

type Action = (...values: readonly unknown[]) => unknown;

interface Timer {
  readonly handle: Timeout;
  readonly act: Action;
  readonly values: readonly unknown[];
  dueMs: number;
  /** The period of a `setInterval` timer. */
  readonly everyMs: number | undefined;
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
    if (timer !== undefined) timer.dueMs = Date.now() + (timer.everyMs ?? 1);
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
  const sleeping = ask(slot, 'sleep', [Math.max(0, atMs - Date.now())], readNothing);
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
    if (timer.everyMs === undefined) timers.delete(id);
    else timer.dueMs = nowMs + timer.everyMs;
    try {
      timer.act(...timer.values);
    } catch (error) {
      report(error);
    }
  }
  let nextMs = Number.POSITIVE_INFINITY;
  for (const { dueMs } of timers.values()) nextMs = Math.min(nextMs, dueMs);
  wakeAt(nextMs);
}

const DELAY_MS_MAX = 2 ** 31 - 1;

function add(act: unknown, delayMs: number, isRepeated: boolean, values: readonly unknown[]) {
  if (typeof act !== 'function') {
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
  const everyMs = isRepeated ? delayMs : undefined;
  if (slot === 0) return handle;
  timers.set(lastId, { handle, act: act as Action, values, dueMs, everyMs });
  wakeAt(dueMs);
  return handle;
}

function toDelay(given: unknown): number {
  const delayMs = Math.trunc(Number(given));
  return delayMs >= 1 && delayMs <= DELAY_MS_MAX ? delayMs : 1;
}

function clear(given: unknown): void {
  if (given !== undefined && given !== null) timers.delete(Number(given));
}

export const setTimeout = (act: unknown, delayMs?: unknown, ...values: readonly unknown[]) =>
  add(act, toDelay(delayMs), false, values);

provide({
  setTimeout,
  setInterval: (act: unknown, delayMs?: unknown, ...values: readonly unknown[]) =>
    add(act, toDelay(delayMs), true, values),
  setImmediate: (act: unknown, ...values: readonly unknown[]) => add(act, 0, false, values),
  clearTimeout: clear,
  clearInterval: clear,
  clearImmediate: clear,
  queueMicrotask: (act: unknown) => {
    if (typeof act !== 'function') throw new TypeError('queueMicrotask takes a function.');
    void Promise.resolve().then(() => (act as Action)());
  },
});
