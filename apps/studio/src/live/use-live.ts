/** A part of what the stream told, drawn again at most ten times a second however much arrives. */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { LiveState } from './live-store.ts';
import { paced } from './pace.ts';
import { liveStore } from './stream.ts';

const DRAW_INTERVAL_MS = 100;
/** With so many events since the last drawing, the page needs its time to take them in. */
const FLOOD_EVENTS = 500;
const FLOOD_INTERVAL_MS = 1_000;

/** One copy for all readers, so that they change in the same frame. */
const drawnStore = createStore(() => liveStore.getState());
let restsUntilMs = 0;

const drawSoon = paced(DRAW_INTERVAL_MS, () => {
  if (performance.now() < restsUntilMs) {
    drawSoon();
    return;
  }
  const state = liveStore.getState();
  if (state.seq - drawnStore.getState().seq > FLOOD_EVENTS)
    restsUntilMs = performance.now() + FLOOD_INTERVAL_MS;
  drawnStore.setState(state, true);
});
liveStore.subscribe(drawSoon);

/** `select` answers with the same value while nothing changed. */
export const useLive = <T>(select: (state: LiveState) => T): T => useStore(drawnStore, select);
