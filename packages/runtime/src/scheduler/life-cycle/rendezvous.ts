/**
 * Makes runs that were started together overlap: each commits only when the others have done their work.
 * Without it, a run on a warm worker ends before the other has loaded its code.
 */
import type { InvocationId } from '@stormglass/core';
import type { Cancel, Timers } from '../../ports/timers.ts';

/** The others may wait for something that only this commit brings. */
const WAIT_MS_MAX = 5_000;

interface Waiting {
  readonly others: readonly InvocationId[];
  readonly commit: () => void;
  readonly cancel: Cancel;
}

export class Rendezvous {
  readonly #timers: Timers;
  readonly #isWorking: (id: InvocationId) => boolean;
  readonly #waiting = new Set<Waiting>();

  /** @param isWorking whether the run is here, and has neither ended nor come to its commit */
  constructor(timers: Timers, isWorking: (id: InvocationId) => boolean) {
    this.#timers = timers;
    this.#isWorking = isWorking;
  }

  /** Calls `commit` once, when none of the others works. */
  arrive(others: readonly InvocationId[], commit: () => void): void {
    const cancel = this.#timers.after(WAIT_MS_MAX, () => this.#release(waiting));
    const waiting = { others, commit, cancel };
    this.#waiting.add(waiting);
    this.check();
  }

  /** Call when a run has ended. */
  check(): void {
    if (this.#waiting.size === 0) return;
    for (const one of this.#waiting) if (!one.others.some(this.#isWorking)) this.#release(one);
  }

  close(): void {
    for (const { cancel } of this.#waiting) cancel();
  }

  #release(waiting: Waiting): void {
    this.#waiting.delete(waiting);
    waiting.cancel();
    waiting.commit();
  }
}
