// Spinning for an expected message, and its back-off.
import { expect, test } from 'vitest';
import { BusyWait } from './busy-wait.ts';

/** A simulated thread that polls every 0.1 ms while it spins. */
class Thread {
  readonly #wait: BusyWait;
  #nowMs = 100;
  #turns: (() => void)[] = [];

  constructor(cores = 2) {
    this.#wait = new BusyWait({
      cores,
      nowMs: () => this.#nowMs,
      afterTurn: (callback) => {
        this.#turns.push(callback);
      },
    });
  }

  get isAwake(): boolean {
    return this.#turns.length > 0;
  }

  /** Starts a wait of 1 ms. Returns whether the thread was spinning when the message arrived. */
  waitsAwake(comesAfterMs: number): boolean {
    this.#wait.start(1);
    const comesAtMs = this.#nowMs + comesAfterMs;
    while (this.isAwake && this.#nowMs < comesAtMs) this.#turn();
    const wasAwake = this.isAwake;
    this.#nowMs = Math.max(this.#nowMs, comesAtMs);
    this.#wait.stop();
    while (this.isAwake) this.#turn();
    return wasAwake;
  }

  /** Reports concurrent callers and advances the clock. */
  contend(agoMs: number): void {
    this.#wait.noteContention();
    this.#nowMs += agoMs;
  }

  #turn(): void {
    this.#nowMs += 0.1;
    for (const callback of this.#turns.splice(0)) callback();
  }
}

/** Counts the waits for prompt messages that are slept through before spinning resumes. */
function sleepsOf(thread: Thread): number {
  let sleeps = 0;
  while (!thread.waitsAwake(0.5)) sleeps += 1;
  return sleeps;
}

test('spins until a timely message arrives, and no longer than requested', () => {
  const thread = new Thread();
  expect(thread.waitsAwake(0.5)).toBe(true);
  expect(thread.waitsAwake(0.5)).toBe(true);
  expect(thread.waitsAwake(5)).toBe(false);
});

test('each fruitless spin increases the number of skipped spins', () => {
  const thread = new Thread();
  const sleeps: number[] = [];
  for (let waits = 0; waits < 9; waits += 1) {
    expect(thread.waitsAwake(5)).toBe(false);
    let slept = 0;
    // A late message does not shorten the back-off.
    while (slept < 2 ** waits && slept < 64) {
      expect(thread.waitsAwake(5)).toBe(false);
      slept += 1;
    }
    sleeps.push(slept);
  }
  expect(sleeps).toEqual([1, 2, 4, 8, 16, 32, 64, 64, 64]);
  expect(thread.waitsAwake(0.5)).toBe(true);
});

test('a timely message during a skipped spin halves the remaining back-off', () => {
  const thread = new Thread();
  // 1 + 2 + 4 + 8 + 16 + 32 skips, each after a fruitless spin; the last spin raises it to 64.
  for (let waits = 0; waits < 63 + 7; waits += 1) expect(thread.waitsAwake(5)).toBe(false);
  expect(sleepsOf(thread)).toBe(6);
});

test('successful spins reduce the back-off', () => {
  const thread = new Thread();
  for (let waits = 0; waits < 3; waits += 1) {
    thread.waitsAwake(5);
    sleepsOf(thread);
  }
  for (let waits = 0; waits < 9; waits += 1) expect(thread.waitsAwake(0.5)).toBe(true);
  thread.waitsAwake(5);
  expect(sleepsOf(thread)).toBe(1);
});

test('never spins on a single core', () => {
  const thread = new Thread(1);
  expect(thread.waitsAwake(0.1)).toBe(false);
  expect(thread.isAwake).toBe(false);
});

test('concurrent callers suspend spinning without changing the back-off', () => {
  const thread = new Thread();
  thread.contend(1);
  expect(thread.waitsAwake(0.5)).toBe(false);
  expect(thread.waitsAwake(5)).toBe(false);
  thread.contend(20);
  expect(thread.waitsAwake(0.5)).toBe(true);
});
