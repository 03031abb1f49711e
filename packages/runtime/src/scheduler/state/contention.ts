/**
 * The validations that a run has lost, against other runs or among its own calls
 * (docs/internals/commits.md#validation).
 */
import { type Key, lockOf, shownKeyOf } from '@stormglass/core';

export interface LostValidations {
  /**
   * It leaves out the losses before a request that have added a key, since those cannot continue for ever.
   */
  readonly count: number;
  /** An attempt has ended before an unsafe request or its first chunk. */
  readonly hasHeldRequest: boolean;
  /** The key of the last refusal. */
  readonly key: Key;
  /** The keys and ranges that the run locks: all that it has validated or lost on. */
  readonly keys: ReadonlySet<Key>;
  /** Other runs have lost on these keys, and nothing shows yet that this one needs them. */
  readonly isPredicted?: boolean;
}

export interface Contention {
  /** Absent until an attempt has lost its validation, or the run's locks are predicted. */
  readonly lost?: LostValidations;
  /** A validated key that two calls of an attempt have put side by side. */
  readonly sideBySideKey?: Key;
  /** An attempt with early values has had to restart, so the next ones wait for durable values. */
  readonly waitsForSaves?: true;
}

export const UNCONTENDED: Contention = {};

/** Whether the run's attempts make their calls one after another. */
export const isSequential = ({ sideBySideKey }: Contention): boolean => sideBySideKey !== undefined;

export const afterSideBySide = (before: Contention, sideBySideKey: Key): Contention => ({
  ...before,
  sideBySideKey,
});

export const afterEarlyRestart = (before: Contention): Contention => ({
  ...before,
  waitsForSaves: true,
});

/** The run needs its locks no more: it has committed their keys, or has given up a prediction. */
export const withoutLocks = ({ lost: _lost, ...rest }: Contention): Contention => rest;

/** @param validated the keys that the attempt has validated beside `key`, on which it has lost */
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
