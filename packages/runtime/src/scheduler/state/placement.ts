/**
 * Where an attempt runs, and on which terms.
 */
import type { ExecutorId, Schedule, WorkerId } from '@stormglass/core';
import type { Cancel } from '../../ports/timers.ts';

export interface Placement {
  readonly schedule: Schedule;
  /** How long a function may compute without yielding; `undefined` means no time slice. */
  readonly sliceMs: number | undefined;
  /** Microseconds since the cluster started. */
  readonly placedUs: number;
  /** One of the functions is expected to compute for long. */
  readonly isLong: boolean;
  /** One of the functions has not yet succeeded in any invocation. */
  readonly isUntried: boolean;
  /** Workers on which the attempt runs without a time slice. */
  readonly holds: readonly WorkerId[];
  /** Cancels the timer that ends a long call's claim on those workers. */
  readonly cancelClaimTimer: Cancel | undefined;
}

/** Distinct values in schedule order. There are few, so a list is faster than a Set. */
function placesOf(schedule: Schedule, kind: 'executor' | 'worker'): readonly string[] {
  const places: string[] = [];
  for (const place of schedule.values()) {
    if (!places.includes(place[kind])) places.push(place[kind]);
  }
  return places;
}

export const executorsOf = (schedule: Schedule): readonly ExecutorId[] =>
  placesOf(schedule, 'executor');

export const workersOf = (schedule: Schedule): readonly WorkerId[] => placesOf(schedule, 'worker');
