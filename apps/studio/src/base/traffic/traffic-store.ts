/** The traffic that this tab sends or last sent. It lives outside the screens, so it outlasts them. */
import type { DagName } from '@stormglass/core';
import { createStore, useStore } from 'zustand';
import { perBackend, useBackend } from '../backend/backend.ts';

export interface Traffic {
  readonly dag: DagName;
  /** Absent if the calls go to what is published. */
  readonly draftId?: string | undefined;
  readonly status: 'sending' | 'ended';
  readonly callers: number;
  /** The cluster's time at the start. */
  readonly startedAtMs: number;
  readonly durationMs: number;
  readonly elapsedMs: number;
  /** Calls that succeeded. */
  readonly answered: number;
  /** Calls that ended with a problem, apart from those that the server put off for lack of capacity. */
  readonly failed: number;
  /** Pauses that a `Retry-After` asked for. */
  readonly pauses: number;
  /** The longest time that a call took to succeed or fail. */
  readonly longestMs: number;
  readonly lastFailure?: string;
  /** Ends the sending. Calls in progress are still counted. */
  readonly stop: () => void;
}

export const trafficStoreOf = perBackend(() => createStore<Traffic | undefined>(() => undefined));

export const useTraffic = (): Traffic | undefined => useStore(trafficStoreOf(useBackend()));
