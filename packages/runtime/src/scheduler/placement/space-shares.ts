/**
 * Limits how much of the worker pool all limited spaces may take together, and decides which space is served
 * first. Each space runs one invocation at a time, but there may be hundreds of spaces.
 */
import type { Failure, SpaceId } from '@stormglass/core';
import type { Attempt } from '../state/attempt.ts';
import type { Invocation } from '../state/invocation.ts';

/** Workers that limited spaces cannot reserve: one for short calls, one for a long call of `main`. */
const UNRESERVED_WORKERS = 2;
/** The maximum number of workers for all "runaways" together: spaces whose last invocation timed out. */
const RUNAWAY_WORKERS_MAX = 2;

export class SpaceShares {
  readonly #workersMax: number;
  /** The invocations that have a worker of their own. */
  readonly #reserving = new Set<Invocation>();
  /** The attempts that have asked for their own worker. */
  readonly #asking = new WeakSet<Attempt>();
  readonly #runaways = new Set<SpaceId | undefined>();

  /** @param workersMax the maximum size of the worker pool */
  constructor(workersMax: number) {
    this.#workersMax = workersMax;
  }

  /** Records that the attempt wants its own worker, and returns whether there is room for that. */
  askToReserve(invocation: Invocation): boolean {
    this.#asking.add(invocation.attempt);
    return this.#mayReserve(invocation);
  }

  /** Whether one more worker would let a waiting invocation begin. */
  wantsWorker(invocation: Invocation): boolean {
    return this.#asking.has(invocation.attempt) && this.#mayReserve(invocation);
  }

  onReserved(invocation: Invocation): void {
    this.#reserving.add(invocation);
  }

  onEnded(invocation: Invocation): void {
    this.#reserving.delete(invocation);
  }

  /**
   * Updates whether the space is a runaway. An invocation that is cancelled, or that ends while waiting, says
   * nothing about the space's code and is ignored.
   */
  onOutcome({ plan, attempt }: Invocation, failure: Failure | undefined): void {
    if (!plan.limits.isLimited) return;
    if (attempt.state.status === 'waiting' || failure?.type === 'cancelled') return;
    if (failure?.type === 'timeout') this.#runaways.add(plan.space);
    else this.#runaways.delete(plan.space);
  }

  forget(space: SpaceId): void {
    this.#runaways.delete(space);
  }

  /** Waiting invocations of a lower rank get a worker first. */
  rankOf(invocation: Invocation, isUntried: boolean): number {
    if (!invocation.plan.limits.isLimited) return 0;
    if (this.#isRunaway(invocation)) return 4;
    if (!isUntried) return 1;
    return invocation.isolation.wasCutOff ? 3 : 2;
  }

  #mayReserve(invocation: Invocation): boolean {
    const isRunaway = this.#isRunaway(invocation);
    // If several reservations are allowed, a runaway never gets the last.
    const reservationsMax = this.#workersMax - UNRESERVED_WORKERS - (isRunaway ? 1 : 0);
    if (this.#reserving.size >= Math.max(1, reservationsMax)) return false;
    if (!isRunaway) return true;
    return [...this.#reserving].filter((one) => this.#isRunaway(one)).length < RUNAWAY_WORKERS_MAX;
  }

  #isRunaway({ plan }: Invocation): boolean {
    return this.#runaways.has(plan.space);
  }
}
