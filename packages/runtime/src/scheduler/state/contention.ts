/**
 * The validations that a run has lost, against other runs or among its own calls
 * (docs/internals/commits.md#validation).
 */
import { type Key, lockOf, shownKeyOf } from '@stormglass/core';

export interface LostValidations {
  /**
   * The number of losses. A loss before a request is not counted if it added a key to lock, since such losses
   * cannot repeat forever.
   */
  readonly count: number;
  /** Whether an attempt was stopped at the gate, before an unsafe request or its first chunk. */
  readonly hasHeldRequest: boolean;
  /** The key of the most recent conflict. */
  readonly key: Key;
  /** The keys and ranges that the run locks: all that it has validated or lost on. */
  readonly keys: ReadonlySet<Key>;
  /**
   * The locks are only predicted: other runs have lost on these keys, but this run has not yet needed them.
   */
  readonly isPredicted?: boolean;
  /** The run only waits for its turn at the key, and releases the lock before its next attempt. */
  readonly isReleasedAtOnce?: true;
}

export interface Contention {
  /** Absent until an attempt has lost its validation, or the run's locks are predicted. */
  readonly lost?: LostValidations;
  /** A validated key that two parallel calls of an attempt have both put. */
  readonly sideBySideKey?: Key;
  /** An attempt with early values had to restart, so later attempts wait for durable values. */
  readonly waitsForSaves?: true;
  /** The number of restarts without locks, after attempts that wrote nothing and read stale versions. */
  readonly staleAttempts?: number;
  /** The number of restarts without locks, after a merge into an unread key was refused. */
  readonly refusedMerges?: number;
}

export const UNCONTENDED: Contention = {};

/** Whether the run's attempts make their calls one after another. */
export const isSequential = ({ sideBySideKey }: Contention): boolean => sideBySideKey !== undefined;

export const afterSideBySide = (before: Contention, sideBySideKey: Key): Contention => ({
  ...before,
  sideBySideKey,
});

export const afterStaleAttempt = (before: Contention): Contention => ({
  ...before,
  staleAttempts: (before.staleAttempts ?? 0) + 1,
});

export const afterRefusedMerge = (before: Contention, key: Key): Contention => ({
  ...before,
  lost: { ...afterLoss(before, key, []).lost, isReleasedAtOnce: true },
  refusedMerges: (before.refusedMerges ?? 0) + 1,
});

export const afterEarlyRestart = (before: Contention): Contention => ({
  ...before,
  waitsForSaves: true,
});

/**
 * Use when the run no longer needs its locks, because it has committed their keys or abandoned a prediction.
 */
export const withoutLocks = ({ lost: _lost, ...rest }: Contention): Contention => rest;

/**
 * Records a validation that was lost on `key`.
 * @param validated the other keys that the attempt validated
 */
export function afterLoss(
  before: Contention,
  key: Key,
  validated: Iterable<Key>,
  isBeforeRequest = false,
): Contention & { readonly lost: LostValidations } {
  const lost = before.lost?.isPredicted === true ? undefined : before.lost;
  const keys = new Set([...(lost?.keys ?? []), ...[...validated, key].map(lockOf)]);
  const isCounted = !isBeforeRequest || keys.size === lost?.keys.size;
  const count = (lost?.count ?? 0) + Number(isCounted);
  const hasHeldRequest = isBeforeRequest || lost?.hasHeldRequest === true;
  return { ...before, lost: { count, hasHeldRequest, key: shownKeyOf(key), keys } };
}
