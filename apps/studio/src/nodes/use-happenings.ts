/** The changes of the machines that the controller's log has, and those that this page saw before it. */
import { useEffect, useMemo } from 'react';
import { createStore, useStore } from 'zustand';
import { type DatedEvent, perBackend, useBackend } from '../backend/backend.ts';
import { type Happening, happeningsOf, isHappening } from './happenings.ts';

const EVENTS_MAX = 2_000;

const storeOf = perBackend(() => createStore<readonly DatedEvent[]>(() => []));

export function useHappenings(): readonly Happening[] {
  const backend = useBackend();
  const store = storeOf(backend);
  useEffect(
    () =>
      backend.replay?.(['cluster.changed'], (events) => {
        const known = new Set(store.getState().map(({ id }) => id));
        const fresh = events.filter((event) => isHappening(event) && !known.has(event.id));
        if (fresh.length > 0)
          store.setState([...store.getState(), ...fresh].slice(-EVENTS_MAX), true);
      }),
    [backend, store],
  );
  const events = useStore(store);
  return useMemo(() => happeningsOf(events), [events]);
}
