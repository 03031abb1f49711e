/**
 * Why an attempt cannot complete consistently, and what the next attempt needs.
 */
import * as z from 'zod';
import type { MergedSessions } from '@stormglass/core';
import { dependencies } from './capsule.ts';

export const restartReason = z.object({
  /** A human-readable sentence. */
  cause: z.string(),
  /** Keys read in conflicting versions. One version of each is pinned before the next attempt. */
  conflicts: z.array(z.string()),
  /** Clocks that the reads of the next attempt must cover. */
  minimumVersions: dependencies,
});
export type RestartReason = z.infer<typeof restartReason>;

/** The reason to restart after the sessions of two branches have conflicted. */
export const reasonOf = (merged: MergedSessions, cause: string): RestartReason => ({
  cause,
  conflicts: [...merged.conflicts],
  minimumVersions: new Map(merged.minimumVersions),
});

/** A reason that puts no constraint on the next attempt, such as a lost message or worker. */
export const lostReason = (cause: string): RestartReason => ({
  cause,
  conflicts: [],
  minimumVersions: new Map(),
});

/**
 * For an accepted invocation that is resent: the number of attempts so far, and the fault that ended the last
 * attempt.
 */
export const earlierAttempts = z.object({
  attempts: z.number(),
  cause: z.string(),
  /** As in `invocationAnswer`. */
  lostValidations: z.number().optional(),
});
export type EarlierAttempts = z.infer<typeof earlierAttempts>;
