/**
 * Detects deadlocks between runs. Each waiting run attaches its wait-for path (the runs that it is waiting
 * for) to its locks, and receives the path of the run that blocks it. A path that leads back to the run
 * itself is a deadlock.
 */
import { compareTexts } from '@stormglass/core';
import type { LockWaiters } from '../../protocol/values/lock-waiters.ts';

type Waiter = LockWaiters[number];

/** Paths are truncated to this length, because a longer cycle would not be detected in time anyway. */
const PATH_LENGTH_MAX = 32;

/**
 * Returns the wait-for path of `self`, and whether `self` must break a deadlock. All runs in a deadlock
 * choose the same victim, preferring a run that can give up its locks.
 */
export function pathBehind(
  self: Waiter,
  behind: LockWaiters,
): { readonly path: LockWaiters; readonly isVictim: boolean } {
  const at = behind.findIndex(({ holder }) => holder === self.holder);
  const path = [self, ...behind.slice(0, at === -1 ? PATH_LENGTH_MAX : at)];
  const [victim] = path.toSorted(
    (a, b) => Number(b.mayYield) - Number(a.mayYield) || compareTexts(b.holder, a.holder),
  );
  return { path, isVictim: at > 0 && victim === self };
}
