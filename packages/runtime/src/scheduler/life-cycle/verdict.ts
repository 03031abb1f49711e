/**
 * Decides what becomes of an attempt whose sessions have all been merged.
 */
import {
  type Failure,
  FLOW_LIMITS,
  groundsFailure,
  type InvocationId,
  type Key,
  type MergedSessions,
  type Session,
  sideBySideKeyOf,
  watchFailure,
} from '@stormglass/core';
import { lengthOfGiven } from '../../protocol/values/given.ts';
import { replayedChangesOf } from '../../protocol/values/replayed-changes.ts';
import { reasonOf, type RestartReason } from '../../protocol/values/restart-reason.ts';
import { checkStartLimits } from '../commit/start-notes.ts';
import { waitsForLocks } from '../state/external-effects.ts';
import type { Invocation } from '../state/invocation.ts';
import { updatedAfterFlush } from './lost-validations.ts';
import { changesOf, dropsWrites, failureOfMissingId, rollbackOf } from './error-responses.ts';

export type Verdict =
  | { readonly type: 'commit' }
  | { readonly type: 'restart'; readonly reason: RestartReason }
  | { readonly type: 'run-in-sequence'; readonly key: Key }
  | { readonly type: 'fail'; readonly failure: Failure }
  /** The failure may stem from a stale read. */
  | { readonly type: 'fail-if-valid'; readonly failure: Failure };

const COMMIT: Verdict = { type: 'commit' };

const CHECKPOINT_TOO_LARGE: Failure = {
  type: 'value-too-large',
  detail:
    `The results and questions that the run has to keep while it waits take more than ` +
    `${FLOW_LIMITS.checkpointLengthMax / 2 ** 20} MB as JSON. Keep large values in keys.`,
};

/** Returns a verdict if the session's updates cannot be committed, regardless of what storage holds. */
export function verdictOfUpdates(
  { attempt, request }: Invocation,
  session: Session,
): Verdict | undefined {
  // An update of a flushed key read the session's own write, which other runs may have replaced since the
  // flush.
  const flushed =
    request.replay !== undefined
      ? replayedChangesOf(session).flushedUpdate
      : attempt.commits.firstFlushedOf(session.validated?.keys());
  if (flushed !== undefined) return { type: 'fail', failure: updatedAfterFlush(flushed) };
  const key = sideBySideKeyOf(session);
  return key === undefined ? undefined : { type: 'run-in-sequence', key };
}

export function verdictOf(invocation: Invocation, merged: MergedSessions): Verdict {
  const { session, conflicts, mismatches } = merged;
  const { results } = invocation.attempt;
  const [conflict] = conflicts;
  if (conflict !== undefined) {
    const cause = `Two sinks read ${conflict} in incompatible versions.`;
    return { type: 'restart', reason: reasonOf(merged, cause) };
  }
  const unfit = verdictOfUpdates(invocation, session);
  if (unfit !== undefined) return unfit;
  const failure = results.unhandled ?? rollbackOf(invocation, session);
  if (failure !== undefined) return { type: 'fail-if-valid', failure };
  const missingId = failureOfMissingId(invocation);
  if (
    missingId &&
    (results.checkpoint || changesOf(invocation, session).hasChanges) &&
    !dropsWrites(invocation)
  )
    return { type: 'fail', failure: missingId };
  const [key] = mismatches;
  if (key !== undefined) {
    const detail = `Two branches wrote ${key} as lattices of different kinds.`;
    return { type: 'fail', failure: { type: 'lattice-mismatch', key, detail } };
  }
  const { checkpoint } = results;
  if (checkpoint && lengthOfGiven(checkpoint) > FLOW_LIMITS.checkpointLengthMax)
    return { type: 'fail', failure: CHECKPOINT_TOO_LARGE };
  const tooMany =
    checkStartLimits(session) ??
    (session.watched && (watchFailure(session.watched) ?? groundsFailure(session)));
  return tooMany === undefined ? COMMIT : { type: 'fail', failure: tooMany };
}

/** How an attempt with the verdict `commit` ends. */
export type CommitWay =
  | { readonly type: 'commit' | 'dry-run' }
  /** The run's endpoint responded with a 4xx status and is configured to drop the writes in that case. */
  | { readonly type: 'drop' }
  /** The run must not restart, so it locks its keys before committing. */
  | { readonly type: 'lock' }
  /** The run waits until the runs that were started with it have finished their work. */
  | { readonly type: 'together'; readonly others: readonly InvocationId[] };

const AT_ONCE: CommitWay = { type: 'commit' };

export function commitWayOf(invocation: Invocation, hasLocks: boolean): CommitWay {
  const { isDryRun, startedWith: others } = invocation.request;
  if (isDryRun === true) return { type: 'dry-run' };
  if (dropsWrites(invocation)) return { type: 'drop' };
  if (waitsForLocks(invocation.externalEffects)) return { type: 'lock' };
  // The others may be waiting for a lock that this run holds.
  return others === undefined || hasLocks ? AT_ONCE : { type: 'together', others };
}
