/**
 * The filters `node`, `nodeHad` and `nodeMinMs`, which only the events of a run can answer.
 */
import type { RunFilter } from '@stormglass/control';
import type { InvocationId } from '@stormglass/core';
import type { BlockStore } from '../store/block-store.ts';
import { activitiesOf, judgeReads, type NodeActivity } from './node-activity.ts';
import type { LocatedRun } from '../store/stored-events.ts';

/** The runs in which the node, or without `node` any one, ran as the filter says. */
export function matchingNode(
  store: BlockStore,
  runs: readonly LocatedRun[],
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
  const kindOf = judgeReads(store, candidates);
  return candidates
    .filter(({ reads }) => reads.some((read) => kindOf(read) === nodeHad))
    .map(({ run }) => run.id);
}
