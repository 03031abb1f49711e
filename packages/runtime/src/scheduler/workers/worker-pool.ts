/**
 * Applies the pool policy (`pool-size.ts`). The policy is evaluated on every change, and
 * periodically while calls wait, a call has just begun to compute or extra workers exist.
 */
import type { WorkerId } from '@stormglass/core';
import type { Ports } from '../../ports/ports.ts';
import type { Cancel } from '../../ports/timers.ts';
import type { Fleet, WorkerState } from './fleet.ts';
import { planPoolSize, TAKEN_MS, type PoolPlan, type PoolSnapshot } from './pool-size.ts';

/** How long the pool stays at its peak need. */
const MEMORY_MS = 15_000;
const IDLE_EVALUATION_MS = 1_000;

/** Starts and stops worker processes for the pool. */
export interface PoolControl {
  /** The policy does not grow the pool beyond this size. */
  readonly workersMax: number;
  readonly cores: number;
  /** `over` is called when the worker has joined, or could not be started. */
  readonly add: (over: () => void) => void;
  readonly drain: (worker: WorkerId) => void;
  /** The number of workers that will join without a call of `add`, such as replacements. */
  readonly missing: () => number;
}

export interface WorkerPoolOptions {
  readonly ports: Ports;
  readonly fleet: Fleet;
  readonly control: PoolControl;
  /** Invocations that wait for a worker. */
  readonly waiting: () => Pick<PoolSnapshot, 'waiting' | 'waitingShort' | 'waitingPaced'>;
  /** Whether any invocation is waiting, even if it does not count in `waiting` yet. */
  readonly hasQueue?: () => boolean;
  /** See {@link PoolSnapshot.isIdleWanted}. */
  readonly isIdleWanted?: () => boolean;
}

/** A reserved worker counts as blocked even before a call computes there, since nothing else goes there. */
const takenSinceUs = ({ computing, reservation }: WorkerState) =>
  computing?.sinceUs ?? reservation?.sinceUs;

/**
 * The scheduler receives this factory instead of importing the class, which keeps the class out of the
 * lessons' browser bundle.
 */
export interface PoolOpener extends Pick<PoolControl, 'workersMax'> {
  readonly open: (parts: Omit<WorkerPoolOptions, 'control'>) => WorkerPool;
}

export const poolBy = (control: PoolControl): PoolOpener => ({
  workersMax: control.workersMax,
  open: (parts) => new WorkerPool({ ...parts, control }),
});

export class WorkerPool {
  readonly #options: WorkerPoolOptions;
  /** Sliding-window maximum of the need: oldest and highest first. */
  #needs: { readonly atUs: number; readonly needed: number }[] = [];
  #starting = 0;
  #changedAtUs = -Infinity;
  #isUnmet = false;
  #isClosed = false;
  #next: { readonly atUs: number; readonly cancel: Cancel } | undefined;

  constructor(options: WorkerPoolOptions) {
    this.#options = options;
  }

  /** Call when a worker joins, leaves, blocks or unblocks, and when an invocation has to wait. */
  evaluate(): void {
    if (this.#isClosed) return;
    const { ports, control } = this.#options;
    const nowUs = ports.clock.nowUs();
    const snapshot = this.#snapshot(nowUs);
    const plan = planPoolSize(snapshot, control.workersMax);
    this.#remember(plan.needed, nowUs);
    const isNewlyUnmet = plan.event.unmet.length > 0 && !this.#isUnmet;
    this.#isUnmet = plan.event.unmet.length > 0;
    if (plan.event.actions.length > 0 || isNewlyUnmet) {
      ports.events.emit({ kind: 'plan.made', ...plan.event });
    }
    if (plan.add > 0 || plan.release !== undefined) this.#changedAtUs = nowUs;
    this.#starting += plan.add;
    this.#scheduleEvaluation(snapshot);
    for (let count = 0; count < plan.add; count += 1) {
      control.add(() => {
        this.#starting -= 1;
        this.#evaluateAfter(IDLE_EVALUATION_MS);
      });
    }
    if (plan.release !== undefined) control.drain(plan.release);
  }

  /** The load as `plan.made` reports it. */
  load(): PoolPlan['event']['snapshot'] {
    const { ports, control } = this.#options;
    return planPoolSize(this.#snapshot(ports.clock.nowUs()), control.workersMax).event.snapshot;
  }

  close(): void {
    this.#isClosed = true;
    this.#next?.cancel();
  }

  #snapshot(nowUs: number): PoolSnapshot {
    const { fleet, control, waiting } = this.#options;
    const oldest = nowUs - MEMORY_MS * 1_000;
    this.#needs = this.#needs.filter(({ atUs }) => atUs >= oldest);
    return {
      workers: fleet.workers().flatMap((worker) => {
        const { id, isDraining, isExtra } = worker;
        if (isDraining || worker.lender !== undefined) return [];
        const sinceUs = takenSinceUs(worker);
        const computingMs = sinceUs === undefined ? 0 : (nowUs - sinceUs) / 1_000;
        return [{ id, isExtra, isIdle: fleet.isIdle(id), computingMs }];
      }),
      starting: this.#starting,
      missing: control.missing(),
      ...waiting(),
      isIdleWanted: this.#options.isIdleWanted?.(),
      cores: control.cores,
      recentNeed: this.#needs[0]?.needed ?? 0,
      sinceChangeMs: (nowUs - this.#changedAtUs) / 1_000,
    };
  }

  #remember(needed: number, atUs: number): void {
    this.#needs = [...this.#needs.filter((before) => before.needed > needed), { atUs, needed }];
  }

  #scheduleEvaluation({ workers }: PoolSnapshot): void {
    const isChanging =
      this.#options.hasQueue?.() === true ||
      workers.some(({ computingMs }) => computingMs > 0 && computingMs < 1_000);
    const isMore = workers.some(({ isExtra }) => isExtra);
    if (!isChanging && !isMore) return;
    this.#evaluateAfter(isChanging ? TAKEN_MS : IDLE_EVALUATION_MS);
  }

  #evaluateAfter(delayMs: number): void {
    const { clock, timers } = this.#options.ports;
    const atUs = clock.nowUs() + delayMs * 1_000;
    if (this.#isClosed || (this.#next !== undefined && this.#next.atUs <= atUs)) return;
    this.#next?.cancel();
    const cancel = timers.after(delayMs, () => {
      this.#next = undefined;
      this.evaluate();
    });
    this.#next = { atUs, cancel };
  }
}
