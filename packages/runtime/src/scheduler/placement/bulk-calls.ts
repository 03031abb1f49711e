/**
 * Tracks the workers that run bulk calls, which access very many keys or bytes. Some of their steps cannot
 * be split (copying a value into an isolate, admitting a commit to the causal cut), so placement keeps
 * small calls away from these workers and sends the next bulk call there.
 */
import type { Schedule, WorkerId } from '@stormglass/core';
import { BULK_AFTERMATH_MS, BULK_BYTES_MIN, BULK_KEYS_MIN } from '../../limits.ts';
import type { Clock } from '../../ports/clock.ts';
import type { Fleet, WorkerState } from '../workers/fleet.ts';
import type { Invocation } from '../state/invocation.ts';
import { workersOf } from '../state/placement.ts';
import type { Plan } from '../registry/plan.ts';

interface BulkAttempt {
  readonly workers: Set<WorkerState>;
  /** A worker has reported the bulk call; until then it is only expected. */
  isConfirmed: boolean;
}

/** Whether a bulk call is running on the worker or has just ended there. */
export const hasBulkWork = ({ bulkAttempts, bulkUntilUs }: WorkerState, nowUs: number): boolean =>
  bulkAttempts > 0 || nowUs < bulkUntilUs;

export class BulkCalls {
  readonly #fleet: Fleet;
  readonly #clock: Clock;
  readonly #attempts = new Map<Invocation, BulkAttempt>();
  /** Plans whose last attempt made a bulk call. */
  readonly #plans = new WeakSet<Plan>();
  /** When the last attempt without a bulk call ended, and its plan. */
  #smallAtUs = -Infinity;
  #smallPlan: Plan | undefined;

  constructor(fleet: Fleet, clock: Clock) {
    this.#fleet = fleet;
    this.#clock = clock;
  }

  isExpected(invocation: Invocation): boolean {
    return this.#plans.has(invocation.plan) || hasLargeInput(invocation);
  }

  /** Marks the workers of an attempt that is expected to make a bulk call. */
  onPlaced(invocation: Invocation, schedule: Schedule): void {
    this.#mark(invocation, workersOf(schedule));
  }

  onReported(invocation: Invocation, worker: WorkerId): void {
    this.#mark(invocation, [worker]).isConfirmed = true;
    this.#plans.add(invocation.plan);
  }

  /** Whether the invocation's attempt has made a bulk call, or is expected to. */
  has(invocation: Invocation): boolean {
    return this.#attempts.has(invocation);
  }

  /**
   * Small calls avoid workers with bulk work. A bulk call prefers the worker of the previous bulk call, which
   * has its keys cached, unless that call is still running. Returns `undefined` if no worker has bulk work.
   */
  preferredWorkers(isBulk: boolean): ReadonlySet<WorkerId> | undefined {
    const free = this.#fleet.freeWorkers();
    const nowUs = this.#clock.nowUs();
    if (!free.some((worker) => hasBulkWork(worker, nowUs))) return undefined;
    const available = free.filter(({ bulkAttempts }) => bulkAttempts === 0);
    const fitting = available.filter((worker) => hasBulkWork(worker, nowUs) === isBulk);
    return new Set((fitting.length > 0 ? fitting : available).map(({ id }) => id));
  }

  /**
   * The free worker that bulk calls must leave for small calls. No worker is set aside if several have no
   * bulk work, or if no small call has ended recently. A small call of the same plan does not count, since
   * this call may be small too.
   */
  sparedWorker(plan: Plan): WorkerId | undefined {
    const nowUs = this.#clock.nowUs();
    if (this.#smallPlan === plan || nowUs - this.#smallAtUs > BULK_AFTERMATH_MS * 1_000)
      return undefined;
    const [first, second] = this.#fleet
      .freeWorkers()
      .toSorted((a, b) => a.bulkAttempts - b.bulkAttempts || a.bulkUntilUs - b.bulkUntilUs);
    return second !== undefined && !hasBulkWork(second, nowUs) ? undefined : first?.id;
  }

  /** Treats a large result as bulk work, because it costs the worker as much as a large value. */
  onResult(invocation: Invocation, worker: WorkerId, value: string | undefined): void {
    if ((value?.length ?? 0) >= BULK_BYTES_MIN) this.onReported(invocation, worker);
  }

  onEnded(invocation: Invocation): void {
    const attempt = this.#attempts.get(invocation);
    if (attempt === undefined) {
      this.#smallPlan = invocation.plan;
      this.#smallAtUs = this.#clock.nowUs();
      return;
    }
    this.#attempts.delete(invocation);
    if (!attempt.isConfirmed) this.#plans.delete(invocation.plan);
    for (const worker of attempt.workers) {
      worker.bulkAttempts -= 1;
      if (attempt.isConfirmed) worker.bulkUntilUs = this.#clock.nowUs() + BULK_AFTERMATH_MS * 1_000;
    }
  }

  #mark(invocation: Invocation, workers: readonly WorkerId[]): BulkAttempt {
    const attempt = this.#attempts.get(invocation) ?? { workers: new Set(), isConfirmed: false };
    this.#attempts.set(invocation, attempt);
    for (const id of workers) {
      const worker = this.#fleet.worker(id);
      if (worker === undefined || attempt.workers.has(worker)) continue;
      attempt.workers.add(worker);
      worker.bulkAttempts += 1;
    }
    return attempt;
  }
}

/** Characters that a session token takes for a key with a short name and one writer. */
const TOKEN_LENGTH_PER_KEY = 30;

function hasLargeInput({ request }: Invocation): boolean {
  let bytes = 0;
  for (const parameters of request.arguments.values()) {
    for (const argument of parameters.values()) {
      if (!('ref' in argument)) bytes += argument.value.length;
    }
  }
  return (
    bytes >= BULK_BYTES_MIN ||
    (request.sessionToken?.length ?? 0) >= BULK_KEYS_MIN * TOKEN_LENGTH_PER_KEY
  );
}
