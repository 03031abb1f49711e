/**
 * Spreads each `each` node over more workers. The node gets one executor on every other worker that is not
 * busy, up to its `concurrency`.
 */
import { type DagNode, FLOW_LIMITS, must, type Schedule, type WorkerId } from '@stormglass/core';
import { shareIdOf } from '../../protocol/values/shares.ts';
import { hasRoom, type WorkerState } from '../workers/fleet.ts';
import { isBusy } from './locality.ts';

export interface ShareCandidates {
  /** The workers that may run the node. */
  readonly workersFor: (node: DagNode, home: WorkerId) => readonly WorkerState[];
  /** A worker that stays free for short calls. */
  readonly spared: WorkerId | undefined;
  /** Microseconds since the cluster started. */
  readonly nowUs: number;
}

export function withShares(
  schedule: Schedule,
  lists: readonly DagNode[],
  { workersFor, spared, nowUs }: ShareCandidates,
): Schedule {
  const places = new Map(schedule);
  for (const node of lists) {
    const { id, concurrency = FLOW_LIMITS.concurrencyDefault } = node;
    const home = must(schedule.get(id), `${id} is placed`).worker;
    workersFor(node, home)
      .filter((worker) => worker.id !== home && worker.id !== spared && hasRoom(worker))
      .filter(({ executors }) => !executors.some((executor) => isBusy(executor, nowUs)))
      .flatMap(({ executors }) => executors.toSorted((a, b) => a.load - b.load).slice(0, 1))
      .toSorted((a, b) => a.load - b.load)
      .slice(0, concurrency - 1)
      .forEach(({ id: executor, worker }, at) =>
        places.set(shareIdOf(id, at + 1), { worker, executor }),
      );
  }
  return places;
}
