/** The live state for components, throttled to ten renders a second. */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { perBackend, useBackend } from './backend.ts';
import type { LiveState } from './live-store.ts';
import { throttle } from './throttle.ts';

const DRAW_INTERVAL_MS = 100;
/** After this many events between two renders, rendering pauses for `FLOOD_INTERVAL_MS`. */
const FLOOD_EVENTS = 500;
const FLOOD_INTERVAL_MS = 1_000;

/** One throttled copy for all components, so that they update in the same frame. */
const throttledStoreOf = perBackend(({ live }) => {
  const drawnStore = createStore(() => live.getState());
  let restsUntilMs = 0;

  const drawSoon = throttle(DRAW_INTERVAL_MS, () => {
    if (performance.now() < restsUntilMs) {
      drawSoon();
      return;
    }
    const state = live.getState();
    if (state.seq - drawnStore.getState().seq > FLOOD_EVENTS)
      restsUntilMs = performance.now() + FLOOD_INTERVAL_MS;
    drawnStore.setState(state, true);
  });
  live.subscribe(drawSoon);
  return drawnStore;
});

/** `select` must return the same reference for the same state. */
export const useLive = <T>(select: (state: LiveState) => T): T =>
  useStore(throttledStoreOf(useBackend()), select);
