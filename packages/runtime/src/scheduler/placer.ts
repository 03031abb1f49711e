/**
 * Places a plan by the policy, and remembers the answer of a fleet that was idle: called again while
 * nothing runs and nothing changed, the same DAG lands on the same executors without another look.
 *
 * It keeps one worker answering: where no other worker is sure to be free, functions get time slices,
 * and what is known to compute for long waits for a worker of its own.
 */
import type { Key, NodeId, Schedule, WorkerId } from '@stormglass/core';
import { SLICE_MS } from '../limits.ts';
import type { Clock } from '../ports/clock.ts';
import { hasBulkWork, type Fleet, type WorkerBelief } from './fleet.ts';
import { workersOf } from './invocation.ts';
import type { Plan } from './plan.ts';
import { placeByLocality } from './policy/locality.ts';

interface Remembered {
  readonly revision: number;
  readonly schedule: Schedule;
}

export interface Placed {
  readonly schedule: Schedule;
  readonly sliceMs: number | undefined;
}

/**
 * A function that has these may have had an effect before it is cut off: a flush is durable, a message
 * is read.
 */
const hasEffects = /\b(?:flush|send)\b/u;

export class Placer {
  readonly #fleet: Fleet;
  readonly #clock: Clock;
  readonly #workersMax: number;
  readonly #idle = new WeakMap<Plan, Remembered>();
  readonly #sliceable = new WeakMap<Plan, boolean>();

  /** @param workersMax how many workers there may be at a time; 0 where nobody adds any */
  constructor(fleet: Fleet, clock: Clock, workersMax: number) {
    this.#fleet = fleet;
    this.#clock = clock;
    this.#workersMax = workersMax;
  }

  /** `undefined` while there is no executor for it. */
  place(
    plan: Plan,
    refs: ReadonlyMap<NodeId, readonly Key[]>,
    { isLong, isBulk }: { readonly isLong: boolean; readonly isBulk: boolean },
  ): Placed | undefined {
    const fleet = this.#fleet;
    const free = fleet.freeWorkers();
    const nowUs = this.#clock.nowUs();
    const preferred = preferredOf(free, isBulk, nowUs);
    const isIdle = fleet.load === 0 && refs.size === 0 && !isLong && preferred === undefined;
    const known = isIdle ? this.#idle.get(plan) : undefined;
    if (known?.revision === fleet.revision) {
      return { schedule: known.schedule, sliceMs: this.#sliceFor(plan, known.schedule) };
    }
    const needsAnother = isLong || !this.isSliceable(plan);
    if (needsAnother && fleet.untaken === 1 && this.#isShared) return undefined;
    const { nodes, edges } = plan.dag;
    const schedule = placeByLocality(
      {
        nodes,
        edges,
        order: plan.order,
        keysOf: (node) => refs.get(node) ?? [],
        nowUs,
        preferred,
        spared: isLong && free.length > 1 ? sparedOf(free, fleet, nowUs) : undefined,
      },
      fleet,
    );
    if (schedule === undefined) return undefined;
    if (isIdle) this.#idle.set(plan, { revision: fleet.revision, schedule });
    return { schedule, sliceMs: isLong ? undefined : this.#sliceFor(plan, schedule) };
  }

  /** Whether there is, or can be, a worker for others beside one that computes. */
  get #isShared(): boolean {
    return Math.max(this.#fleet.size, this.#workersMax) > 1 && this.#workersMax > 0;
  }

  #sliceFor(plan: Plan, schedule: Schedule): number | undefined {
    // While nothing else runs nobody waits, and for whoever comes a spare stands by.
    if (!this.#isShared || this.#fleet.load === 0) return undefined;
    const isOtherSure = this.#fleet
      .freeWorkers()
      .some(({ id, holders }) => holders === 0 && !workersOf(schedule).includes(id));
    return isOtherSure || !this.isSliceable(plan) ? undefined : SLICE_MS;
  }

  /** Whether an attempt can be cut off without having had an effect. */
  isSliceable(plan: Plan): boolean {
    const known = this.#sliceable.get(plan);
    if (known !== undefined) return known;
    const isSliceable = ![...plan.definitions.values()].some(({ source }) =>
      hasEffects.test(source),
    );
    this.#sliceable.set(plan, isSliceable);
    return isSliceable;
  }
}

/**
 * Small calls avoid workers with bulk work. A bulk call follows the last one, whose keys are cached there,
 * but does not queue behind one that still runs. `undefined` where no worker has bulk work.
 */
function preferredOf(
  free: readonly WorkerBelief[],
  isBulk: boolean,
  nowUs: number,
): ReadonlySet<WorkerId> | undefined {
  if (!free.some((worker) => hasBulkWork(worker, nowUs))) return undefined;
  const available = free.filter(({ bulkAttempts }) => bulkAttempts === 0);
  const fitting = available.filter((worker) => hasBulkWork(worker, nowUs) === isBulk);
  return new Set((fitting.length > 0 ? fitting : available).map(({ id }) => id));
}

/**
 * One that is sure to stay free, and has most to do already: the others are for calls that compute. Of
 * equals one that was there before the pool grew, the last of them, as the first is where a DAG lands on a
 * quiet cluster, and has its keys; else the one where most functions are warm, so that short calls do not
 * have to begin anew with every worker that joins.
 */
const sparedOf = (
  free: readonly WorkerBelief[],
  fleet: Fleet,
  nowUs: number,
): WorkerId | undefined => {
  const sure = free.filter((worker) => worker.holders === 0 && !hasBulkWork(worker, nowUs));
  const all = sure.length > 0 ? sure : free;
  return all
    .toReversed()
    .toSorted((a, b) => fleet.loadOf(b) - fleet.loadOf(a) || warmthOf(b) - warmthOf(a))[0]?.id;
};

const warmthOf = ({ isExtra, executors }: WorkerBelief): number =>
  isExtra ? executors.reduce((sum, { warm }) => sum + warm.size, 0) : Number.MAX_SAFE_INTEGER;
