/**
 * The causes for which an attempt is replaced by the next, and what each costs its run
 * (docs/internals/scheduling.md#failures).
 */
import type { CacheId } from '@stormglass/core';
import type { RestartReason } from '../../protocol/values/restart-reason.ts';

export interface RestartRule {
  /** Whether the attempt counts towards the run's limit of attempts. */
  readonly isCounted: boolean;
  /**
   * The booking of the attempt's time.
   * - `spent`: the run's timeout counts it.
   * - `lost`: an accepted run gets it back. For any other it is spent, and noted as the platform's.
   * - `excused`: the run gets it back, and has used one of its excuses.
   * - `paused`: the run waits for the end of the compaction, and then gets it back.
   */
  readonly time: 'spent' | 'lost' | 'excused' | 'paused';
  /** `taken`: the next attempt first waits for the locks of all the keys that the run has validated. */
  readonly locks: 'kept' | 'released' | 'taken';
  /** The run's timer may have fired already, or been let go when the attempt came to its commit. */
  readonly needsTimer?: true;
}

export const RESTART_RULES = {
  /** A lost worker or message, or an executor's request. */
  loss: { isCounted: true, time: 'lost', locks: 'kept' },
  /** Conflicting versions, found at a pin or a merge. */
  conflict: { isCounted: true, time: 'spent', locks: 'kept' },
  /** A timeout that was the platform's. `EXCUSES_MAX` limits these. */
  excuse: { isCounted: false, time: 'excused', locks: 'kept', needsTimer: true },
  /**
   * Writes side by side, an early read of a write that was lost, a key that was deleted meanwhile, or a
   * response that the wrong call has taken.
   */
  interference: { isCounted: false, time: 'spent', locks: 'kept', needsTimer: true },
  /** A lost validation, at the commit or at the gate. `LOST_VALIDATIONS_MAX` limits these. */
  validation: { isCounted: false, time: 'spent', locks: 'taken' },
  /** A move to another worker. */
  move: { isCounted: false, time: 'spent', locks: 'kept' },
  /** A lock's answer has versions, which must not cross a compaction. */
  compaction: { isCounted: false, time: 'paused', locks: 'released' },
} as const satisfies Record<string, RestartRule>;

export interface Restart {
  readonly cause: keyof typeof RESTART_RULES;
  readonly reason: RestartReason;
  /** The caches that may hold state of the attempt, beside those of its workers. */
  readonly participants?: readonly CacheId[] | undefined;
  /** The moved attempt has exceeded its time slice. */
  readonly isCutOff?: boolean | undefined;
  /** The run keeps its locks after a lost validation, so that it makes the same requests again. */
  readonly keepsLocks?: boolean;
}
