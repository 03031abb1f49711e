/**
 * Runs slow steps, such as ending an invocation with a very large session, in separate event-loop turns so
 * that other requests can run in between. The steps of each invocation stay in order.
 */
import type { InvocationId } from '@stormglass/core';
import type { Timers } from '../../ports/timers.ts';
import { Pieces } from '../../turns/pieces.ts';

export class LongSteps {
  readonly #pieces: Pieces;
  readonly #waiting = new Map<InvocationId, (() => void)[]>();

  constructor(timers: Timers) {
    this.#pieces = new Pieces(timers);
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
    this.#pieces.close();
  }

  #nextTurn(invocation: InvocationId): void {
    this.#pieces.later(() => {
      const steps = this.#waiting.get(invocation);
      const step = steps?.shift();
      if (step === undefined) return;
      step();
      if (steps?.length === 0) this.#waiting.delete(invocation);
      else this.#nextTurn(invocation);
    });
  }
}
