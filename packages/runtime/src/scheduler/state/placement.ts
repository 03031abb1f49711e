/**
 * Where an attempt runs, and on which terms.
 */
import type { ExecutorId, Schedule, WorkerId } from '@stormglass/core';

export interface Placement {
  readonly schedule: Schedule;
  /** How long a function may compute without yielding; `undefined` means no time slice. */
  readonly sliceMs: number | undefined;
  /** Microseconds since the cluster started. */
  readonly placedUs: number;
  /** The attempt is meant to have its workers to itself. */
  readonly isAlone: boolean;
  /** One of the functions has not yet succeeded in any invocation. */
  readonly isUntried: boolean;
  /** The attempt filled a worker's send window, so the worker must report when it starts the attempt. */
  readonly reportsStart: boolean;
  /**
   * The value of `Fleet.slicedStops` at placement. The cancellations counted so far reach the workers before
   * this attempt does.
   */
  readonly slicedStops: number;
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
