/**
 * Virtual time in the Lab. Messages and disks move the clock, but timers stand still until a step lets
 * time pass, so waiting for a choice never causes a timeout, a retry or a lease renewal.
 */
import { assert } from '@stormglass/core';
import type { Clock, Timers } from '@stormglass/runtime';
import { EventQueue, settlePromises, type SimLifetime, simTimers } from '@stormglass/simulator';

const TURNS_PER_STEP_MAX = 1_000_000;

export class LabTime {
  /** Everything that happens without a choice. */
  readonly turns = new EventQueue();
  readonly clock: Clock;
  readonly #timers = new EventQueue();
  readonly #runCode: () => Promise<void>;
  #isCodeReady = false;
  /** The timers' time when the last one fired. */
  #firedUs = 0;
  #skippedMs = 0;

  constructor(startMs: number, runCode: () => Promise<void>) {
    this.#runCode = runCode;
    this.clock = {
      nowUs: () => this.turns.nowUs,
      wallMs: () => Math.floor(startMs + this.#skippedMs + this.turns.nowUs / 1_000),
    };
  }

  timersOf(lifetime: SimLifetime): Timers {
    const immediate = simTimers(this.turns, lifetime);
    const delayed = simTimers(this.#timers, lifetime);
    return {
      after: (delayMs, wake) =>
        delayMs <= 0 ? immediate.after(0, wake) : delayed.after(delayMs, () => this.#fire(wake)),
      inLaterTurn: immediate.inLaterTurn,
      atTurnEnd: immediate.atTurnEnd,
    };
  }

  /** Notes that a function was started or answered, so that users' code can continue. */
  noteCode(): void {
    this.#isCodeReady = true;
  }

  /** Runs `action` after a delay, and then everything that follows from it without a choice. */
  async run(delayUs: number, action: () => void): Promise<void> {
    this.turns.after(delayUs, action);
    await this.settle();
  }

  async settle(): Promise<void> {
    for (let turn = 0; ; turn += 1) {
      assert(turn < TURNS_PER_STEP_MAX, 'The cluster does not become idle');
      // Any turn may start a chain of promises, also one that never reaches a store.
      await settlePromises();
      if (this.turns.runNext()) continue;
      if (!this.#isCodeReady) return;
      this.#isCodeReady = false;
      await this.#runCode();
    }
  }

  /** Fires timers in order, until `isDone` or for `durationMs`. */
  async pass(durationMs: number, isDone: () => boolean = () => false): Promise<void> {
    const end = { isReached: false };
    const cancel = this.#timers.after(durationMs * 1_000, () =>
      this.#fire(() => {
        end.isReached = true;
      }),
    );
    while (!end.isReached && !isDone() && this.#timers.runNext()) await this.settle();
    cancel();
  }

  /** Sets the wall clock ahead. A wait may last a year, which has too many timers to fire. */
  skipTo(wallMs: number): void {
    this.#skippedMs += Math.max(0, Math.ceil(wallMs - this.clock.wallMs()));
  }

  #fire(wake: () => void): void {
    this.turns.after(this.#timers.nowUs - this.#firedUs, wake);
    this.#firedUs = this.#timers.nowUs;
  }
}
