/**
 * Finds the newest run of each of many DAGs in one pass over the search terms.
 */
import { isTrial, keepIfLater, type LatestRuns, type RunRecord } from '@stormglass/control';
import { BLOCKS_PER_SEGMENT, type BlockStore } from '../store/block-store.ts';
import { pinnedIds, pinnedRun } from '../traces/pins.ts';

/** @param dags the ids of DAGs */
export function latestRuns(store: BlockStore, dags: readonly string[]): LatestRuns {
  const latest: LatestRuns = new Map();
  const recorded = store.programs().flatMap(({ kind, id }) => (kind === 'dag' ? [id] : []));
  /** The DAGs that may have a later run in the blocks that are left. */
  const open = new Set(dags).intersection(new Set(recorded));
  const offer = (run: RunRecord | undefined): void => {
    if (run?.program.kind === 'dag' && open.has(run.program.id) && !isTrial(run))
      keepIfLater(latest, run.program.id, run);
  };
  const { oldest } = store;
  for (let last = store.newest; last >= oldest && open.size > 0;) {
    const first = last - (last % BLOCKS_PER_SEGMENT);
    for (const block of store.withAnyTerm(Array.from(open, (term) => ({ term, first, last }))))
      for (const run of store.runsOf(block).toReversed()) offer(run);
    // A run that began later and ended sooner is in an earlier block.
    const ordinalLeft = store.lastOrdinalAt(first - 1);
    for (const dag of open) if ((latest.get(dag)?.ordinal ?? -1) >= ordinalLeft) open.delete(dag);
    last = first - 1;
  }
  if (open.size > 0)
    for (const id of pinnedIds(store, Infinity, oldest)) offer(pinnedRun(store, id));
  return latest;
}
