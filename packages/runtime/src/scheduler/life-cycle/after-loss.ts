/**
 * Decides whether an attempt survives the loss of a worker. It does if its nodes on that worker have finished
 * and their results have arrived. Versions pinned on the worker are gone, but that only affects reads that
 * need them (docs/internals/scheduling.md#failures).
 */
import {
  type ConsistencyLevel,
  type Failure,
  levelTraits,
  type NodeId,
  type Schedule,
  type WorkerId,
} from '@stormglass/core';
import { ATTEMPTS_MAX } from '../../limits.ts';
import { executorAddress } from '../../protocol/address.ts';
import { isShareId } from '../../protocol/values/shares.ts';
import type { Ports } from '../../ports/ports.ts';
import { isSequential } from '../state/contention.ts';
import type { Invocation } from '../state/invocation.ts';

/**
 * A pinned version keeps dependencies on newer versions from being dropped. Without the pin, a later read
 * could miss a conflict with that version.
 */
const needsItsPins = (level: ConsistencyLevel): boolean => levelTraits[level].readsFormCut;

export interface Remainder {
  /** The attempt's nodes that were placed on the lost worker. */
  readonly lost: ReadonlySet<NodeId>;
  readonly schedule: Schedule;
}

/** The attempt's schedule without the worker; `undefined` if the attempt must restart. */
export const remainderWithout = (
  { plan, level, contention, attempt: { state, results } }: Invocation,
  worker: WorkerId,
): Remainder | undefined => {
  if (state.status !== 'running' || needsItsPins(level) || isSequential(contention))
    return undefined;
  const { schedule } = state.placement;
  const lost = new Set(schedule.keys().filter((node) => schedule.get(node)?.worker === worker));
  const isUnfinished = plan.sinks.some((sink) => lost.has(sink) && !results.has(sink));
  // There is no way to know here whether a share of a list has returned its results.
  if (isUnfinished || lost.values().some(isShareId)) return undefined;
  return { lost, schedule: new Map([...schedule].filter(([node]) => !lost.has(node))) };
};

/**
 * Notifies the executors downstream of the lost nodes. An executor that is still missing an input replies
 * with `scheduler.restart`.
 */
export const sendLost = (
  { id, attempt, plan }: Invocation,
  { lost, schedule }: Remainder,
  { cause, ports }: { readonly cause: string; readonly ports: Ports },
): void => {
  const waiting = plan.dag.edges.flatMap(({ from, to }) => {
    const place = lost.has(from) ? schedule.get(to) : undefined;
    return place === undefined ? [] : [place.executor];
  });
  for (const executor of new Set(waiting)) {
    ports.transport.send(executorAddress(executor), {
      type: 'executor.lost',
      invocation: id,
      attempt: attempt.number,
      nodes: [...lost],
      cause,
    });
  }
};

/**
 * A run is blamed for worker crashes only after this many attempts. Innocent runs on the same worker restart
 * with it and may share its next workers too, until the random retry delays of accepted invocations separate
 * them.
 */
const BLAMED_ATTEMPTS_MIN = 3 * ATTEMPTS_MAX;

/** The failure of an invocation that has reached the attempt limit. */
export function failureOfLastAttempt({ attempt, isolation }: Invocation, cause: string): Failure {
  const { crashes } = isolation;
  const detail = `${attempt.number} attempts did not complete; the last one stopped because: ${cause}`;
  if (crashes < ATTEMPTS_MAX || attempt.number < BLAMED_ATTEMPTS_MIN)
    return { type: 'unavailable', detail };
  const blame = `Its worker crashed in each of the last ${crashes}, so the function is assumed to be the cause.`;
  return { type: 'function-failed', detail: `${detail} ${blame}` };
}
