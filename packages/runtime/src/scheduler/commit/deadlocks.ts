/**
 * Finds runs that wait for each other's locks. Each waiting run leaves at its locks the path of the runs
 * that it waits for, and learns that of the run in its way. A path that leads back to it is a deadlock.
 */
import { compareTexts } from '@stormglass/core';
import type { LockWaiters } from '../../protocol/values/lock-waiters.ts';

type Waiter = LockWaiters[number];

/** A longer path tells of no deadlock that would be found in time. */
const PATH_LENGTH_MAX = 32;

/** Every run of a deadlock chooses the same victim: one that can yield, if there is any. */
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
