/**
 * The summaries of the runs in a list. They are read from the events on request, so recording costs no more.
 */
import { SUMMARY_KINDS, summaryOf, type TraceSummary } from '@stormglass/contract';
import type { RunRecord } from '@stormglass/control';
import type { InvocationId } from '@stormglass/core';
import { LRUCache } from 'lru-cache';
import type { BlockStore } from '../store/block-store.ts';
import { eventsOfRun, searchDeadline } from '../store/stored-events.ts';
import { pinnedTrace } from './pins.ts';

/** Lists are polled, and an ended run's summary does not change. */
const rememberedByStore = new WeakMap<object, LRUCache<InvocationId, TraceSummary>>();

/** In the order of the runs. `undefined` for one without events, or that the search had no time for. */
export function summariesOfRuns(
  store: BlockStore,
  runs: readonly Pick<RunRecord, 'id' | 'firstBlock'>[],
): readonly (TraceSummary | undefined)[] {
  const remembered = rememberedByStore.get(store.edition) ?? new LRUCache({ max: 1_000 });
  rememberedByStore.set(store.edition, remembered);
  const isLate = searchDeadline();
  return runs.map((run) => {
    const known = remembered.get(run.id);
    if (known !== undefined || isLate()) return known;
    if (run.firstBlock < store.oldest) {
      const own = pinnedTrace(store, run.id)?.events.filter(({ of }) => of === undefined);
      return own && summaryOf(own);
    }
    const events = eventsOfRun(store, run);
    if (events.length === 0) return undefined;
    const records = events.flatMap(({ kind, record }) => (SUMMARY_KINDS.has(kind) ? record() : []));
    // A slice would keep its whole block in memory.
    const summary = structuredClone(summaryOf(records));
    if (events.some(({ kind }) => kind === 'invocation.finished')) remembered.set(run.id, summary);
    return summary;
  });
}
