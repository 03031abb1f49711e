/** The place in the open lesson. The address mirrors it, and a presenter's lead sets it. */
import type { ConsistencyLevel } from '@stormglass/core';
import { createStore, useStore } from 'zustand';

export interface Place {
  /** Counts from 1. The reveal comes after the last step. */
  readonly step: number;
  /** The number of events that have been played. Absent: all that the step may show. */
  readonly event?: number | undefined;
  /** Absent: the story's own level. */
  readonly level?: ConsistencyLevel | undefined;
  /** The level beside it. Absent: the step's choice. Equal to `level`: none. */
  readonly against?: ConsistencyLevel | undefined;
  /** The presenter plays the step at its own level, and will replay it at the second one. */
  readonly isOwnLevelFirst?: boolean | undefined;
  /** The presenter's view, such as `question`. */
  readonly show?: string | undefined;
  /** Whether the session and the read rule are open. Absent: as the step says. */
  readonly why?: boolean | undefined;
}

export const placeStore = createStore<Place>(() => ({ step: 1 }));

export const usePlace = (): Place => useStore(placeStore);

export const goTo = (place: Place): void => placeStore.setState(place, true);

export const changePlace = (change: Partial<Place>): void => placeStore.setState(change);

/** The value of a place's `show` while the introduction of a lecture's item is on the slide. */
export const INTRO = 'intro';
