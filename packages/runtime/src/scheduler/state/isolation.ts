/**
 * The record of a run's time slices and moves (docs/internals/adr/0022-one-isolation-policy.md). Each
 * function returns the same record if nothing changes, so a short run allocates none.
 */
import { ATTEMPTS_MAX, CONFLICTS_MAX } from '../../limits.ts';

export interface Isolation {
  /** Restarts that do not count against the attempt limit, such as moves off a blocked worker. */
  readonly moves: number;
  /** The number of attempts whose worker crashed, possibly because of a function. */
  readonly crashes: number;
  /** The latest attempt that was placed had a time slice. */
  readonly isSliced: boolean;
  /** An attempt has exceeded its time slice, so later attempts get none. */
  readonly wasCutOff: boolean;
  /** A call of one of its attempts has blocked a worker's thread. */
  readonly hasComputed: boolean;
}

const UNSLICED: Isolation = {
  moves: 0,
  crashes: 0,
  isSliced: false,
  wasCutOff: false,
  hasComputed: false,
};
const SLICED: Isolation = { ...UNSLICED, isSliced: true };

/**
 * @param earlierAttempts the attempts of an accepted run's earlier tries, which do not count toward the limit
 */
export const firstIsolation = (earlierAttempts = 0): Isolation =>
  earlierAttempts === 0 ? UNSLICED : { ...UNSLICED, moves: earlierAttempts };

export function afterPlacement(before: Isolation, isSliced: boolean): Isolation {
  if (before.isSliced === isSliced) return before;
  return before === UNSLICED ? SLICED : { ...before, isSliced };
}

/** @param isCutOff the attempt has exceeded its time slice */
export const afterMove = (before: Isolation, isCutOff = false): Isolation => ({
  ...before,
  moves: before.moves + 1,
  wasCutOff: before.wasCutOff || isCutOff,
});

export const afterCrash = (before: Isolation): Isolation => ({
  ...before,
  crashes: before.crashes + 1,
});

export const afterComputing = (before: Isolation): Isolation =>
  before.hasComputed ? before : { ...before, hasComputed: true };

/** @param conflictKeys how many keys its attempts have read in conflicting versions */
export const lastAttemptOf = ({ moves }: Isolation, conflictKeys: number): number =>
  ATTEMPTS_MAX + moves + Math.min(conflictKeys, CONFLICTS_MAX);
