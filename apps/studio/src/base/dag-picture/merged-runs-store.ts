/** The last pair of overlapping runs that the editor started, if they have merged into one key. */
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

/** The node in which both runs have merged, if it is the same one. */
export function mergingNodeOf(merged: MergedRuns | undefined): string | undefined {
  const [a, b] = merged?.runs ?? [];
  return a?.node === b?.node ? a?.node : undefined;
}
