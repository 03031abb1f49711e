/**
 * The pool policy: a pure function from a snapshot to scaling actions and their reasons.
 *
 * A worker's functions share one thread, so each long call needs its own worker, and one more worker stays
 * free. Calls that are waiting or have only just begun to compute get at most as many workers as there are
 * cores.
 *
 * Calls that block no worker can use the free worker too, so for them it counts toward that limit: a worker
 * without a core would just be a cold process. Short calls get one worker fewer, since they also keep the
 * server's own thread busy.
 *
 * The policy adds workers immediately, removes them slowly, and removes only workers that it added.
 */
import type { RuntimeEvent } from '@stormglass/contract';
import type { WorkerId } from '@stormglass/core';

/** A worker counts as blocked once a call has held its thread this long. */
export const TAKEN_MS = 75;
/** A call that has computed this long is likely to continue for longer than other calls can wait. */
const LONG_MS = 250;
/** Minimum time from any change of the pool to the next removal. */
const RELEASE_INTERVAL_MS = 1_000;

export interface PoolWorker {
  readonly id: WorkerId;
  /** The policy added the worker, rather than a person or the settings. */
  readonly isExtra: boolean;
  /** No node is placed on the worker. */
  readonly isIdle: boolean;
  /** How long a call has blocked the worker's thread; 0 if none does. */
  readonly computingMs: number;
}

export interface PoolSnapshot {
  /** Excludes draining workers. */
  readonly workers: readonly PoolWorker[];
  /** Workers that the policy has requested and that have not joined yet. */
  readonly starting: number;
  /** Workers that will join without a request: replacements and configured workers. */
  readonly missing: number;
  /** Invocations that wait for a worker. */
  readonly waiting: number;
  /** The calls in `waiting` that take less than a worker's window, and only wait for others to begin. */
  readonly waitingShort: number;
  /** The calls in `waiting` that take longer but block no worker, and are delayed only by pacing. */
  readonly waitingPaced: number;
  /** Whether an invocation of a limited space is waiting and none of the existing workers can take it. */
  readonly isIdleWanted?: boolean | undefined;
  readonly cores: number;
  /** The most workers that were needed lately. */
  readonly recentNeed: number;
  /** Time since the policy last added or removed a worker. */
  readonly sinceChangeMs: number;
}

export interface PoolPlan {
  readonly needed: number;
  readonly add: number;
  readonly release: WorkerId | undefined;
  readonly event: Omit<Extract<RuntimeEvent, { kind: 'plan.made' }>, 'kind'>;
}

/**
 * The workers needed now, including the free one. While a worker is missing, waiting invocations add no
 * need, because that worker may be enough for them.
 */
const neededFor = (snapshot: PoolSnapshot): number => {
  const { workers, missing, waiting, waitingShort, waitingPaced, cores } = snapshot;
  const taken = workers.filter(({ computingMs }) => computingMs >= TAKEN_MS);
  const long = taken.filter(({ computingMs }) => computingMs >= LONG_MS).length;
  const [short, paced, others] =
    missing > 0 ? [0, 0, 0] : [waitingShort, waitingPaced, waiting - waitingShort - waitingPaced];
  const withFreeOne = Math.min(cores, taken.length - long + others) + 1;
  const forShort = Math.min(cores - 1, withFreeOne + short);
  return long + Math.max(withFreeOne, forShort, Math.min(cores, withFreeOne + paced));
};

const countText = (count: number, singular: string, plural: string): string =>
  `${count} ${count === 1 ? singular : plural}`;

/** Describes the load, such as `2 of 2 workers compute, 3 calls wait`. */
const describe = ({ workers, waiting }: PoolSnapshot): string => {
  const computing = workers.filter(({ computingMs }) => computingMs > 0).length;
  const waits = waiting === 0 ? '' : `, ${countText(waiting, 'call waits', 'calls wait')}`;
  return `${computing} of ${countText(workers.length, 'worker', 'workers')} compute${waits}`;
};

/** @param max limits the policy only; people may add more workers */
export const planPoolSize = (snapshot: PoolSnapshot, max: number): PoolPlan => {
  const { workers, starting, missing, waiting, recentNeed, sinceChangeMs } = snapshot;
  const needed = Math.max(
    neededFor(snapshot),
    snapshot.isIdleWanted === true ? workers.length + 1 : 0,
  );
  const have = workers.length + starting + missing;
  const add = Math.max(0, Math.min(needed, max) - have);
  const keep = Math.max(needed, recentNeed);
  const mayRelease =
    add === 0 && starting === 0 && keep < workers.length && sinceChangeMs >= RELEASE_INTERVAL_MS;
  const release = mayRelease
    ? workers.findLast(({ isExtra, isIdle }) => isExtra && isIdle)?.id
    : undefined;
  const seen = describe(snapshot);
  const added = {
    type: 'workers' as const,
    add,
    why: `${seen}; one worker stays free for short calls.`,
  };
  const released = {
    type: 'workers' as const,
    add: -1,
    why: `${countText(keep, 'worker was', 'workers were')} enough recently, and there are ${have}.`,
  };
  const isUnmet = needed > have && add < needed - have;
  return {
    needed,
    add,
    release,
    event: {
      actions: [...(add > 0 ? [added] : []), ...(release === undefined ? [] : [released])],
      unmet: isUnmet
        ? [`${seen}. ${needed} workers are needed, but WORKERS_MAX allows ${max}.`]
        : [],
      snapshot: {
        workers: have,
        computing: workers.filter(({ computingMs }) => computingMs > 0).length,
        waiting,
        needed,
      },
    },
  };
};
