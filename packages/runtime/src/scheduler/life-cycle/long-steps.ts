/**
 * Runs slow steps, such as ending an invocation with a very large session, in separate turns so that other
 * requests run in between. Steps of one invocation stay in order.
 */
import type { InvocationId } from '@stormglass/core';
import type { Timers } from '../../ports/timers.ts';

export class LongSteps {
  readonly #timers: Timers;
  readonly #waiting = new Map<InvocationId, (() => void)[]>();
  #isClosed = false;

  constructor(timers: Timers) {
    this.#timers = timers;
  }

  /** Runs `step` synchronously, unless it is long or an earlier step is still queued. */
  take(invocation: InvocationId, isLong: boolean, step: () => void): void {
    const before = this.#waiting.get(invocation);
    if (before !== undefined) before.push(step);
    else if (isLong) {
      this.#waiting.set(invocation, [step]);
      this.#nextTurn(invocation);
    } else step();
  }

  close(): void {
    this.#isClosed = true;
  }

  #nextTurn(invocation: InvocationId): void {
    this.#timers.inLaterTurn(() => {
      const steps = this.#waiting.get(invocation);
      const step = steps?.shift();
      if (this.#isClosed || step === undefined) return;
      step();
      if (steps?.length === 0) this.#waiting.delete(invocation);
      else this.#nextTurn(invocation);
    });
  }
}
