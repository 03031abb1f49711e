/**
 * How many workers there are: a pure function from what is seen to what is done, with reasons. It
 * knows no clock; what has to be remembered is part of the snapshot.
 *
 * The functions of a worker take turns on one thread. So a call that computes for long takes a worker
 * for itself, and one more has to be free for everybody else. Calls that wait, or have only begun to
 * compute, get as many workers as there are cores: more would not make them faster.
 *
 * It adds at once and takes away slowly, and only workers that it has added itself.
 */
import type { RuntimeEvent } from '@stormglass/contract';
import type { WorkerId } from '@stormglass/core';

/** A thread that one call has kept for so long is not free. */
export const TAKEN_MS = 75;
/** A call that computes for so long is likely to go on for longer than others can wait. */
const LONG_MS = 250;
/** Between two workers that are let go. */
const RELEASE_INTERVAL_MS = 1_000;

export interface PoolWorker {
  readonly id: WorkerId;
  /** The policy has added it; a person, or the settings, the others. */
  readonly isExtra: boolean;
  /** Nothing is placed on it. */
  readonly isIdle: boolean;
  /** How long one call has kept its thread; 0 while calls take turns. */
  readonly computingMs: number;
}

export interface PoolSnapshot {
  /** Without those that drain. */
  readonly workers: readonly PoolWorker[];
  /** Ordered, and not there yet. */
  readonly starting: number;
  /** They come without being ordered: each takes the place of one that was lost, or is one of the usual. */
  readonly missing: number;
  /** Invocations that wait for a worker. */
  readonly waiting: number;
  readonly cores: number;
  /** The most workers that were needed lately. */
  readonly recentNeed: number;
  /** Since a worker was ordered or let go. */
  readonly sinceChangeMs: number;
}

export interface PoolPlan {
  readonly needed: number;
  readonly add: number;
  readonly release: WorkerId | undefined;
  readonly event: Omit<Extract<RuntimeEvent, { kind: 'plan.made' }>, 'kind'>;
}

/**
 * The workers that the work of now takes, the free one included. What waits while one is missing waits
 * for that one: whether it needs another shows when that is back.
 */
const neededFor = ({ workers, missing, waiting, cores }: PoolSnapshot): number => {
  const taken = workers.filter(({ computingMs }) => computingMs >= TAKEN_MS);
  const long = taken.filter(({ computingMs }) => computingMs >= LONG_MS).length;
  return long + Math.min(cores, taken.length - long + (missing > 0 ? 0 : waiting)) + 1;
};

const countText = (count: number, one: string, many: string): string =>
  `${count} ${count === 1 ? one : many}`;

/** `2 of 2 workers compute, 3 calls wait`. */
const describe = ({ workers, waiting }: PoolSnapshot): string => {
  const computing = workers.filter(({ computingMs }) => computingMs > 0).length;
  const waits = waiting === 0 ? '' : `, ${countText(waiting, 'call waits', 'calls wait')}`;
  return `${computing} of ${countText(workers.length, 'worker', 'workers')} compute${waits}`;
};

/** @param max as many workers as the policy may make of it; people may add more */
export const planPoolSize = (snapshot: PoolSnapshot, max: number): PoolPlan => {
  const { workers, starting, missing, waiting, recentNeed, sinceChangeMs } = snapshot;
  const needed = neededFor(snapshot);
  const have = workers.length + starting + missing;
  const add = Math.max(0, Math.min(needed, max) - have);
  const keep = Math.max(needed, recentNeed);
  const mayRelease =
    add === 0 && starting === 0 && keep < workers.length && sinceChangeMs >= RELEASE_INTERVAL_MS;
  const release = mayRelease
    ? workers.findLast(({ isExtra, isIdle }) => isExtra && isIdle)?.id
    : undefined;
  const seen = describe(snapshot);
  const added = { type: 'workers' as const, add, why: `${seen}; one stays free for short calls.` };
  const released = {
    type: 'workers' as const,
    add: -1,
    why: `${countText(keep, 'worker was', 'workers were')} enough lately, ${have} are there.`,
  };
  const isUnmet = needed > have && add < needed - have;
  return {
    needed,
    add,
    release,
    event: {
      actions: [...(add > 0 ? [added] : []), ...(release === undefined ? [] : [released])],
      unmet: isUnmet ? [`${seen}. ${needed} workers would do, WORKERS_MAX allows ${max}.`] : [],
      snapshot: {
        workers: have,
        computing: workers.filter(({ computingMs }) => computingMs > 0).length,
        waiting,
        needed,
      },
    },
  };
};
