/**
 * Compaction, which provides the same barrier as a cluster start without a restart
 * (docs/internals/machines.md#compaction). This file pauses one server's calls, and runs the entire
 * compaction on a single server.
 */
import { fail, type Failure, type Result, succeed } from '@stormglass/core';
import type { Gateway } from '../gateway/gateway.ts';
import { COMPACTION_WAIT_MS_MAX } from '../limits.ts';
import type { Clock } from '../ports/clock.ts';
import type { Timers } from '../ports/timers.ts';
import type { Scheduler } from '../scheduler/scheduler.ts';
import type { Term } from '../storage/terms/term.ts';

export interface Compacted {
  readonly generation: number;
  readonly pausedMs: number;
}

/** A cluster's compactions, as one of its servers sees them. */
export interface Compactor {
  /** Begins a compaction, or joins the one that is in progress. */
  readonly compact: () => Promise<Result<Compacted>>;
  readonly generation: () => number;
  /** The duration of the longest-running attempt on this server's scheduler. */
  readonly longestAttemptMs: Scheduler['pause']['longestAttemptMs'];
}

export const GIVEN_UP: Failure = {
  type: 'unavailable',
  detail:
    'The compaction was abandoned, because the cluster did not become idle within ' +
    `${COMPACTION_WAIT_MS_MAX / 1_000} s. Nothing has changed. Look at the conditions in GET ` +
    '/api/v1/cluster, and try again.',
};

export const compactedEvent = (generation: number) =>
  ({ kind: 'cluster.changed', change: 'compacted', id: 'cluster', generation }) as const;

export interface CallPauseOptions {
  readonly clock: Pick<Clock, 'nowUs'>;
  readonly scheduler: {
    readonly pause: Pick<Scheduler['pause'], 'begin' | 'whenCommitted' | 'end'>;
    clusterStart: number | undefined;
  };
  readonly client: Pick<Gateway, 'pauseWrites' | 'resumeWrites'>;
  /** Resolves when every worker has been replaced by one with an empty cache. */
  readonly renewWorkers: () => Promise<void>;
}

export class CallPause {
  readonly #options: CallPauseOptions;
  #current:
    | { readonly sinceUs: number; readonly rest: Promise<void>; isRenewing?: true }
    | undefined;

  constructor(options: CallPauseOptions) {
    this.#options = options;
  }

  /** True from when the old workers are stopped until the pause ends. */
  get hasEmptyCaches(): boolean {
    return this.#current?.isRenewing === true;
  }

  /**
   * Resolves when this server holds no versions and has no write in progress. A second call returns the same
   * promise.
   */
  begin(): Promise<void> {
    this.#current ??= { sinceUs: this.#options.clock.nowUs(), rest: this.#comeToRest() };
    return this.#current.rest;
  }

  /** Ends the pause and returns its duration in milliseconds. */
  end(generation: number): number {
    const { clock, scheduler, client } = this.#options;
    const sinceUs = this.#current?.sinceUs;
    if (sinceUs === undefined) return 0;
    this.#current = undefined;
    scheduler.clusterStart = generation;
    client.resumeWrites();
    scheduler.pause.end();
    return Math.ceil((clock.nowUs() - sinceUs) / 1_000);
  }

  async #comeToRest(): Promise<void> {
    const { scheduler, client, renewWorkers } = this.#options;
    const written = client.pauseWrites();
    await scheduler.pause.begin();
    // Wait for commits first, because a commit forwards its writes to the caches, and they would reach the
    // new, empty caches.
    await scheduler.pause.whenCommitted();
    if (this.#current !== undefined) this.#current.isRenewing = true;
    await Promise.all([written, renewWorkers()]);
  }
}

export interface ServerCompaction extends CallPauseOptions {
  readonly timers: Pick<Timers, 'after'>;
  readonly storages: readonly Pick<Term, 'settle' | 'compact' | 'resume'>[];
}

/**
 * Compacts a single server, where all storage nodes are in this process, from `generation` to the next
 * generation.
 */
export async function compactServer(
  parts: ServerCompaction,
  generation: number,
): Promise<Result<Compacted>> {
  const { timers, storages } = parts;
  const calls = new CallPause(parts);
  const rest = Promise.withResolvers<boolean>();
  let isLate = false;
  const cancel = timers.after(COMPACTION_WAIT_MS_MAX, () => {
    isLate = true;
    rest.resolve(false);
  });
  const comeToRest = async (): Promise<void> => {
    await calls.begin();
    if (!isLate) await Promise.all(storages.map((storage) => storage.settle()));
  };
  comeToRest().then(() => rest.resolve(true), rest.reject);
  const isAtRest = await rest.promise;
  cancel();
  const next = isAtRest ? generation + 1 : generation;
  if (isAtRest) await Promise.all(storages.map((storage) => storage.compact(next)));
  for (const storage of storages) storage.resume();
  const pausedMs = calls.end(next);
  return isAtRest ? succeed({ generation: next, pausedMs }) : fail(GIVEN_UP);
}
