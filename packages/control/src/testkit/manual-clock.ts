/**
 * A clock that only its test moves. Unlike the kit's `TestClock`, it can jump, go back and list its timers,
 * and work between timers runs without the clock's help.
 */
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { MemoryClock } from '../memory/memory-server.ts';

/** Resolves when this thread has no work queued for a later turn. Timers and sockets may still bring some. */
export async function untilIdle(): Promise<void> {
  do await nextTurn();
  while (process.getActiveResourcesInfo().includes('Immediate'));
}

export class ManualClock implements MemoryClock {
  readonly #baseMs: () => number;
  readonly #timers = new Map<() => void, { readonly atMs: number; readonly delayMs: number }>();
  #aheadMs = 0;

  /** @param baseMs the time without the test's moves: a moment, or a clock that runs */
  constructor(baseMs: number | (() => number) = Date.UTC(2030, 0)) {
    this.#baseMs = typeof baseMs === 'number' ? () => baseMs : baseMs;
  }

  readonly nowMs = (): number => this.#baseMs() + this.#aheadMs;

  readonly nowUs = (): number => Math.round(this.#aheadMs * 1_000);

  readonly after = (delayMs: number, wake: () => void): (() => void) => {
    const timer = (): void => wake();
    this.#timers.set(timer, { atMs: this.nowMs() + delayMs, delayMs });
    return () => void this.#timers.delete(timer);
  };

  readonly inLaterTurn = (step: () => void): void => void setImmediate(step);

  readonly atTurnEnd = this.inLaterTurn;

  readonly fail = (error: unknown): never => {
    throw error;
  };

  /** The delays with which the waiting timers were set. */
  get delaysMs(): readonly number[] {
    return Array.from(this.#timers.values(), ({ delayMs }) => delayMs);
  }

  /** Jumps ahead, fires the timers that are due, and lets the work that waited for them start. */
  readonly advance = async (ms: number): Promise<void> => {
    await untilIdle();
    this.#aheadMs += ms;
    this.#wake((atMs) => atMs <= this.nowMs());
    await untilIdle();
  };

  /** Sets the time, forwards or backwards, without firing any timer. */
  set(nowMs: number): void {
    this.#aheadMs = nowMs - this.#baseMs();
  }

  /** Wakes every timer, due or not. */
  wakeAll(): void {
    this.#wake(() => true);
  }

  #wake(isDue: (atMs: number) => boolean): void {
    const timers = [...this.#timers];
    for (const [wake, { atMs }] of timers) if (isDue(atMs) && this.#timers.delete(wake)) wake();
  }
}
