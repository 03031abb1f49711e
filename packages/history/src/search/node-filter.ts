/**
 * The filters `node`, `nodeHad` and `nodeMinMs`, which only the events of a run can answer.
 */
import { partsAmong, type RunFilter, type TargetFilter } from '@stormglass/control';
import { type InvocationId, must } from '@stormglass/core';
import type { BlockStore, EndedRun } from '../store/block-store.ts';
import { activitiesOf, judgeReads, type NodeActivity } from './node-activity.ts';

/** Leaves out the runs whose whole trace shows that they have skipped all of these definitions. */
export function callingAny(
  store: BlockStore,
  runs: readonly EndedRun[],
  calls: readonly TargetFilter[],
): readonly InvocationId[] {
  const inner = runs.filter(
    ({ run }) =>
      run.isTraced && partsAmong(run.program, calls).every(({ id }) => id !== run.program.id),
  );
  const skipping = activitiesOf(store, inner).flatMap(
    ({ run, starts, hasEnd, isTruncated }, at) => {
      const parts = partsAmong(must(inner[at], 'each run has its activity').run.program, calls);
      const hasCalled = starts.some((start) => parts.some(({ name }) => name === start.function));
      return hasCalled || isTruncated || !hasEnd ? [] : run.id;
    },
  );
  return [...new Set(runs.map(({ run }) => run.id)).difference(new Set(skipping))];
}

/** The runs in which the node, or without `node` any one, ran as the filter says. */
export function matchingNode(
  store: BlockStore,
  runs: readonly EndedRun[],
  { node, nodeHad, nodeMinMs }: RunFilter,
): readonly InvocationId[] {
  const matches = ([id, { durationsUs, errors }]: [string, NodeActivity]): boolean =>
    id === (node ?? id) &&
    (nodeMinMs === undefined || durationsUs.some((us) => us / 1_000 >= nodeMinMs)) &&
    (nodeHad !== 'error' || errors > 0);
  const candidates = activitiesOf(store, runs).flatMap(({ run, nodes }) =>
    [...nodes].filter(matches).map(([, activity]) => ({ ...activity, run })),
  );
  if (nodeHad === undefined || nodeHad === 'error') return candidates.map(({ run }) => run.id);
  // As in a DAG's traffic, no read at `serializable` counts as stale.
  const validated = new Set(
    runs.flatMap(({ run }) => (run.consistency === 'serializable' ? run.id : [])),
  );
  const kindOf = judgeReads(
    store,
    candidates.filter(({ run }) => !validated.has(run.id)),
  );
  return candidates
    .filter(({ reads }) => reads.some((read) => kindOf(read) === nodeHad))
    .map(({ run }) => run.id);
}
