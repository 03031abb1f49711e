/**
 * The Clock and Timers ports over virtual time. Durations are exact; each machine's wall clock has its
 * own error.
 */
import { type Clock, CLOCK_OFF_MS_MIN, type SavedTime, type Timers } from '@stormglass/runtime';
import type { EventQueue } from './event-queue.ts';
import type { SimLifetime } from './sim-lifetime.ts';

/** Wall time at the start of every simulation: 2026-01-01T00:00:00Z. */
export const WALL_START_MS = 1_767_225_600_000;

/** The virtual time at which an exact clock shows this, in milliseconds since 1970. */
export const virtualUsOf = (wallMs: number): number => (wallMs - WALL_START_MS) * 1000;

export interface ClockError {
  /** How far the wall clock is ahead of virtual time at the start; negative when it is behind. */
  readonly skewMs: number;
  /** How much faster it runs, in parts per million; negative when it runs slower. */
  readonly driftPpm: number;
}

export const EXACT_CLOCK: ClockError = { skewMs: 0, driftPpm: 0 };

/** The wall clock of one machine. */
export class WallClock {
  readonly #queue: EventQueue;
  readonly #rate: number;
  #aheadMs: number;

  constructor(queue: EventQueue, { skewMs, driftPpm }: ClockError) {
    this.#queue = queue;
    this.#rate = 1 + driftPpm / 1e6;
    this.#aheadMs = skewMs;
  }

  nowMs(): number {
    return Math.floor(WALL_START_MS + this.#aheadMs + (this.#queue.nowUs * this.#rate) / 1000);
  }

  /** Backwards with a negative number. */
  jump(byMs: number): void {
    this.#aheadMs += byMs;
  }
}

/** The time that a clock has gained on virtual time by running fast or slow. */
export class ClockGain {
  /** Its gain in each millisecond from now on. */
  #gain = 0;
  #since = { atUs: 0, gainedMs: 0 };
  readonly #queue: EventQueue;

  constructor(queue: EventQueue) {
    this.#queue = queue;
  }

  get rate(): number {
    return 1 + this.#gain;
  }

  gainedMs(): number {
    return this.#since.gainedMs + (this.#gain * (this.#queue.nowUs - this.#since.atUs)) / 1000;
  }

  set(gain: number): void {
    this.#since = { atUs: this.#queue.nowUs, gainedMs: this.gainedMs() };
    this.#gain = gain;
  }
}

export const simClock = (queue: EventQueue, wall: WallClock): Clock => ({
  nowUs: () => queue.nowUs,
  wallMs: () => wall.nowMs(),
});

/** The time that the stores of a server have if it ends now. */
export const savedTimeOf = (clock: Clock): SavedTime => ({
  watermarkMs: clock.wallMs(),
  wasWaiting: (clock.jumpedAheadMs?.() ?? 0) > CLOCK_OFF_MS_MIN,
});

/** @param clock the one that the delays are measured with, if it may run fast or slow */
export function simTimers(queue: EventQueue, lifetime: SimLifetime, clock?: ClockGain): Timers {
  const after: Timers['after'] = (delayMs, wake) => {
    // A timer that falls due during a pause can still be cancelled by an earlier turn.
    let isCancelled = false;
    const due = (): void => {
      if (!isCancelled) wake();
    };
    const cancel = queue.after((delayMs * 1000) / (clock?.rate ?? 1), () =>
      lifetime.run(queue, due),
    );
    return () => {
      isCancelled = true;
      cancel();
    };
  };
  const soon = (step: () => void): void => void after(0, step);
  return { after, inLaterTurn: soon, atTurnEnd: soon };
}
