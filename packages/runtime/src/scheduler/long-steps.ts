/**
 * To end an invocation whose session has met very many keys takes long. Each such step has a turn
 * of its own, so that others have theirs in between; what else comes for the invocation waits behind it.
 */
import type { InvocationId } from '@stormglass/core';
import type { Timers } from '../ports/timers.ts';

export class LongSteps {
  readonly #timers: Timers;
  readonly #waiting = new Map<InvocationId, (() => void)[]>();
  #isClosed = false;

  constructor(timers: Timers) {
    this.#timers = timers;
  }

  /** At once, unless it is long or follows one that has not had its turn. */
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
    this.#timers.after(0, () => {
      const steps = this.#waiting.get(invocation);
      const step = steps?.shift();
      if (this.#isClosed || step === undefined) return;
      step();
      if (steps?.length === 0) this.#waiting.delete(invocation);
      else this.#nextTurn(invocation);
    });
  }
}
