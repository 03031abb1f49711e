/**
 * Lists the causes of a restart, and what each costs the run (docs/internals/scheduling.md#failures).
 */
import type { CacheId } from '@stormglass/core';
import type { RestartReason } from '../../protocol/values/restart-reason.ts';

export interface RestartRule {
  /** Whether the attempt counts towards the run's limit of attempts. */
  readonly isCounted: boolean;
  /**
   * How the attempt's time is accounted for.
   *
   * - `spent`: it counts against the run's timeout.
   * - `lost`: an accepted run gets the time back. For other runs it counts, but is attributed to the
   *   platform.
   * - `excused`: the run gets the time back, which uses up one of its `EXCUSES_MAX` excuses.
   * - `paused`: the run waits for the compaction to end, and then gets the time back.
   */
  readonly time: 'spent' | 'lost' | 'excused' | 'paused';
  /** `taken`: the next attempt first waits for the locks of all the keys that the run has validated. */
  readonly locks: 'kept' | 'released' | 'taken';
  /**
   * The run's timer must be restarted. It may have fired already, or lapsed when the attempt reached its
   * commit.
   */
  readonly needsTimer?: true;
}

export const RESTART_RULES = {
  /** A lost worker or message, or an executor's request. */
  loss: { isCounted: true, time: 'lost', locks: 'kept' },
  /** Conflicting versions, found at a pin or a merge. */
  conflict: { isCounted: true, time: 'spent', locks: 'kept' },
  /** A timeout that the platform caused. `EXCUSES_MAX` limits these restarts. */
  excuse: { isCounted: false, time: 'excused', locks: 'kept', needsTimer: true },
  /**
   * Parallel writes to one key, an early read of a write that was lost, a key that was deleted in the
   * meantime, a response that went to the wrong call, or a stale read in an attempt that writes nothing or
   * polls.
   */
  interference: { isCounted: false, time: 'spent', locks: 'kept', needsTimer: true },
  /** A lost validation, at the commit or at the gate. `LOST_VALIDATIONS_MAX` limits these. */
  validation: { isCounted: false, time: 'spent', locks: 'taken' },
  /** The run waited for a lock after it had sent a message, and was chosen to break a deadlock. */
  deadlock: { isCounted: true, time: 'spent', locks: 'released' },
  /** A move to another worker. */
  move: { isCounted: false, time: 'spent', locks: 'kept' },
  /** Locks are released, because a lock grant carries versions, which are not valid across a compaction. */
  compaction: { isCounted: false, time: 'paused', locks: 'released' },
} as const satisfies Record<string, RestartRule>;

export interface Restart {
  readonly cause: keyof typeof RESTART_RULES;
  readonly reason: RestartReason;
  /** Caches that may hold state for the attempt, in addition to its workers' caches. */
  readonly participants?: readonly CacheId[] | undefined;
  /** The moved attempt has exceeded its time slice. */
  readonly isCutOff?: boolean | undefined;
  /** The run keeps its locks after a lost validation, so that it makes the same requests again. */
  readonly keepsLocks?: boolean;
}
