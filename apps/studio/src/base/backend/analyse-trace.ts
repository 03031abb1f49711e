/** Finds the conflicts in a trace. A module of its own, so that the first screen does not load it. */
import {
  conflictKindsOf,
  conflictsOf,
  type InvocationTrace,
  timelineOf,
} from '@stormglass/contract';
import { preventedRaceOf } from './prevented-race.ts';

export function analyse(trace: InvocationTrace) {
  const timeline = timelineOf(trace);
  return {
    timeline,
    conflicts: conflictsOf(timeline),
    kinds: conflictKindsOf(timeline),
    race: preventedRaceOf(timeline),
  };
}
