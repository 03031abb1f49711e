/** The one clock of the studio: the server's. This computer's may be wrong by any amount. */
import type { Down } from '@stormglass/contract';
import { createStore } from 'zustand/vanilla';

interface ServerClock {
  /** The server's time minus `performance.now()`; this computer's until the server has told its own. */
  readonly offsetMs: number;
  /** The server's time when `at` of events was 0. */
  readonly epochMs: number | undefined;
}

export const serverClock = createStore<ServerClock>(() => ({
  offsetMs: Date.now() - performance.now(),
  epochMs: undefined,
}));

/** The server read its clock between `sentAtMs` and now. An offset that fits stays, so clocks do not jitter. */
export function setServerClock(
  { nowMs, at }: Extract<Down, { type: 'pong' }>,
  sentAtMs: number,
): void {
  serverClock.setState(({ offsetMs }) => ({
    offsetMs: Math.min(Math.max(offsetMs, nowMs - performance.now()), nowMs - sentAtMs),
    epochMs: Math.round(nowMs - at / 1_000),
  }));
}

/** Milliseconds since 1970. */
export const serverNowMs = (): number => performance.now() + serverClock.getState().offsetMs;
