/** The two runs that *Run two at once* has last started, if they have merged into one key. */
import { createStore, useStore } from 'zustand';
import { useRun } from '../backend/run-store.ts';
import type { MergedRuns } from './merged-runs.ts';

export const mergedRunsStore = createStore<MergedRuns | undefined>(() => undefined);

/** `undefined` unless the shown run is one of the two. */
export function useMergedRuns(): MergedRuns | undefined {
  const merged = useStore(mergedRunsStore);
  const shown = useRun(({ invocation }) => invocation);
  return merged?.runs.some(({ invocation }) => invocation === shown) ? merged : undefined;
}
