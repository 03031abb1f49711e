/**
 * The steps of a compaction in the cluster state (docs/internals/machines.md#compaction). Any member advances
 * to the next step when the reports allow it, so a compaction does not depend on the machine that began it.
 */
import { COMPACTION_WAIT_MS_MAX } from '../limits.ts';
import {
  type ClusterState,
  isServing,
  memberIdOf,
  type Reports,
  storageIdsOf,
  tenureOf,
} from './cluster-state.ts';

/**
 * Whether every serving member has completed the step, and every storage node has completed it in its current
 * term.
 */
function isStepDone(state: ClusterState, sinceEpoch: number, reports: Reports): boolean {
  const done = new Map(
    state.members
      .filter(isServing)
      .map((member) => [member.id, reports.get(memberIdOf(member))?.compactedEpoch ?? 0]),
  );
  return (
    done.values().every((epoch) => epoch >= sinceEpoch) &&
    storageIdsOf(state)
      .map((id) => tenureOf(state, id))
      .every((tenure) => (done.get(tenure.machine ?? '') ?? -1) >= tenure.sinceEpoch)
  );
}

/** Begins, advances, ends or abandons a compaction. Returns the same object if nothing changes. */
export function withCompaction(
  state: ClusterState,
  seen: { readonly isWanted: boolean; readonly reports: Reports; readonly engineMs: number },
): ClusterState {
  const { compaction } = state;
  const sinceEpoch = state.epoch + 1;
  if (compaction === undefined) {
    if (!seen.isWanted) return state;
    const untilMs = Math.ceil(seen.engineMs) + COMPACTION_WAIT_MS_MAX;
    return { ...state, compaction: { step: 'pausing', sinceEpoch, untilMs } };
  }
  if (!isStepDone(state, compaction.sinceEpoch, seen.reports)) {
    const isLate = compaction.step !== 'starting' && seen.engineMs >= compaction.untilMs;
    return isLate ? { ...state, compaction: undefined } : state;
  }
  if (compaction.step === 'starting') return { ...state, compaction: undefined };
  if (compaction.step === 'pausing')
    return { ...state, compaction: { ...compaction, step: 'settling', sinceEpoch } };
  const generation = state.generation + 1;
  return {
    ...state,
    generation,
    compactedTo: generation,
    compaction: { ...compaction, step: 'starting', sinceEpoch },
  };
}
