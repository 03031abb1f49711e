/**
 * Makes runs that were started together overlap, by letting each commit only when the others have finished
 * their work. Without this, a run on a warm worker would end before another run had loaded its code.
 */
import type { InvocationId } from '@stormglass/core';
import { RecentSet } from '../../messaging/recent-set.ts';
import type { Cancel, Timers } from '../../ports/timers.ts';

/** The wait is limited, because the other runs may themselves be waiting for this commit. */
const WAIT_MS_MAX = 5_000;
/**
 * How long to wait for a run that has not reached the scheduler. It may be in transit, but it may also have
 * been refused or answered from an earlier result.
 */
const ARRIVAL_MS_MAX = 500;
const ABSENT_MAX = 1_000;

interface Waiting {
  readonly others: readonly InvocationId[];
  readonly commit: () => void;
  readonly cancel: Cancel;
  awaitsUnknown: boolean;
}

export class Rendezvous {
  readonly #timers: Timers;
  readonly #isWorking: (id: InvocationId) => boolean;
  readonly #isKnown: (id: InvocationId) => boolean;
  readonly #waiting = new Set<Waiting>();
  readonly #absent = new RecentSet(ABSENT_MAX);

  /**
   * @param isWorking whether the run is on this scheduler and has neither ended nor reached its commit
   * @param isKnown whether the run is on this scheduler or has ended
   */
  constructor(
    timers: Timers,
    isWorking: (id: InvocationId) => boolean,
    isKnown: (id: InvocationId) => boolean,
  ) {
    this.#timers = timers;
    this.#isWorking = isWorking;
    this.#isKnown = isKnown;
  }

  /** Calls `commit` once, as soon as none of the other runs is still working. */
  arrive(others: readonly InvocationId[], commit: () => void): void {
    const cancelWait = this.#timers.after(WAIT_MS_MAX, () => this.#release(waiting));
    const cancelArrival = this.#timers.after(ARRIVAL_MS_MAX, () => {
      waiting.awaitsUnknown = false;
      this.check();
    });
    const cancel = (): void => {
      cancelWait();
      cancelArrival();
    };
    const waiting: Waiting = { others, commit, cancel, awaitsUnknown: true };
    this.#waiting.add(waiting);
    this.check();
  }

  /** Call for a run that was refused before it could arrive. Nobody waits for it from now on. */
  onAbsent(id: InvocationId): void {
    this.#absent.add(id);
    this.check();
  }

  /** Call when a run has ended. */
  check(): void {
    if (this.#waiting.size === 0) return;
    for (const waiter of this.#waiting) {
      const isAwaited = (id: InvocationId): boolean =>
        this.#isWorking(id) ||
        (waiter.awaitsUnknown && !this.#isKnown(id) && !this.#absent.has(id));
      if (!waiter.others.some(isAwaited)) this.#release(waiter);
    }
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
