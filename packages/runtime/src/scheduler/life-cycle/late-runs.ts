/**
 * Decides whose fault it is that a run's time is over. Only a run that has used its time itself ends as
 * `timeout`, which is recorded under its idempotency key. One whose time went into the platform's waiting
 * ends with a failure that a retry may overcome, or runs again at once.
 */
import type { Failure } from '@stormglass/core';
import { EXCUSED_SHARE, EXCUSES_MAX } from '../../limits.ts';
import type { Ports } from '../../ports/ports.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import type { FunctionHistory } from '../placement/function-history.ts';
import { placementUnderWay } from '../state/attempt.ts';
import { deadlineUsOf, type Invocation, requestedDeadlineUs } from '../state/invocation.ts';
import { workersOf } from '../state/placement.ts';
import type { Fleet } from '../workers/fleet.ts';
import { overloaded } from './admission.ts';
import { lateForLocks } from './lost-validations.ts';

/** A worker ends a call at the run's deadline too, by a timer that may fire this much earlier. */
const EARLY_US = 20_000;

const IN_OUTAGE: Failure = {
  type: 'unavailable',
  detail: "The run's time ran out while the engine or a machine could not be reached. Try again.",
};

const STALLED: Failure = {
  type: 'unavailable',
  detail: "Most of the run's time went into waiting for storage or for an instance. Try again.",
};

const LOST: Failure = {
  type: 'unavailable',
  detail: "Most of the run's time went into attempts that were lost. Try again.",
};

export interface Circumstances {
  readonly ports: Pick<Ports, 'clock'>;
  readonly fleet: Fleet;
  readonly history: FunctionHistory;
  /** Whether the engine or a machine has been unreachable since then. */
  readonly hadOutageSince?: ((sinceUs: number) => boolean) | undefined;
}

/** The platform's failure that takes the place of a time-out; `undefined` if the time-out stands. */
export function platformFailureOf(
  invocation: Invocation,
  { ports, fleet, history, hadOutageSince }: Circumstances,
): Failure | undefined {
  const { attempt, request, plan, startedUs, timeoutMs, isolation } = invocation;
  const { lost } = invocation.contention;
  if (lost !== undefined && attempt.state.status === 'locking')
    return lateForLocks(lost, timeoutMs);
  if (attempt.state.status === 'waiting')
    return overloaded(request, `No worker was free for it within ${timeoutMs} ms.`);
  // The queue has cost an accepted invocation no time, and nor has an outage while it was there.
  const freeUs = request.isAccepted === true ? invocation.waitedUs : 0;
  const late = { timedOutAfterMs: timeoutMs };
  if (hadOutageSince?.(startedUs + freeUs) === true) return { ...IN_OUTAGE, ...late };
  const nowUs = ports.clock.nowUs();
  // Before the run's deadline, the limit that was reached is the function's own or its space's.
  if (nowUs < requestedDeadlineUs(invocation) - EARLY_US) return undefined;
  if (lost !== undefined) return lateForLocks(lost, timeoutMs);
  const waitedUs = invocation.waitedUs - freeUs + heldUpUs(invocation, fleet, nowUs);
  // A function that may loop would have used up any time, so it is excused only if it has lost half of it.
  const share = isolation.wasCutOff || history.isUntried(plan) ? 1 / 2 : 1 / 10;
  if (waitedUs > share * timeoutMs * 1_000) {
    const waited = `It waited ${Math.round(waitedUs / 1_000)} of its ${timeoutMs} ms for a worker.`;
    return overloaded(request, waited);
  }
  const halfUs = (timeoutMs * 1_000) / 2;
  if (invocation.lostUs > halfUs) return { ...LOST, ...late };
  return waitedUs + attempt.stalledUs > halfUs ? { ...STALLED, ...late } : undefined;
}

type TimeOut = Pick<
  MessageOf<'scheduler.timed-out'>,
  'spanUs' | 'stalledUs' | 'cutShortUs' | 'workerStillUs'
>;

/**
 * Why the attempt is repeated in place of a time-out; `undefined` if the time-out stands.
 * @param timeOut an executor's report; absent at the scheduler's own deadline
 */
export function excuseOf(
  invocation: Invocation,
  nowUs: number,
  timeOut?: TimeOut,
): string | undefined {
  const { attempt, request, excuses, timeoutMs } = invocation;
  const {
    spanUs = timeoutMs * 1_000,
    stalledUs = 0,
    cutShortUs = 0,
    workerStillUs,
  } = timeOut ?? {};
  if (excuses >= EXCUSES_MAX) return undefined;
  // While the worker stood still too, so did the call's time.
  const serverUs = (attempt.standstills?.ofServerUs() ?? 0) - (workerStillUs ?? Infinity);
  const stillUs = cutShortUs + Math.max(0, serverUs);
  const isRunOver = nowUs >= requestedDeadlineUs(invocation) - EARLY_US;
  // A caller would rather have an answer than wait for slow storage again.
  const storageUs =
    request.isAccepted === true ? Math.max(stalledUs, isRunOver ? attempt.stalledUs : 0) : 0;
  const lostUs = Math.max(stillUs, storageUs);
  if (lostUs === 0 || lostUs < EXCUSED_SHARE * spanUs) return undefined;
  const what =
    lostUs === stillUs ? 'the platform had stood still' : 'it had waited for storage or its worker';
  return `Its time ran out after ${what} for ${Math.round(lostUs / 1_000)} ms.`;
}

/** How long another invocation's call has kept the attempt from its worker. */
function heldUpUs({ id, attempt }: Invocation, fleet: Fleet, nowUs: number): number {
  const placement = placementUnderWay(attempt);
  if (placement === undefined) return 0;
  const sinceUs = workersOf(placement.schedule).map((worker) => {
    const call = fleet.worker(worker)?.computing;
    return call === undefined || call.invocation === id ? nowUs : call.sinceUs;
  });
  return nowUs - Math.max(placement.placedUs, Math.min(...sinceUs));
}

/** Says what the invocation was waiting for at its deadline. */
export function timeoutDetail(invocation: Invocation): string {
  const { timeoutMs, plan } = invocation;
  const { state, results } = invocation.attempt;
  const sinks = results.awaited();
  // The scheduler hears only from sinks, so one of them may not even have begun.
  const isAfterOthers = plan.dag.edges.some(({ to }) => sinks.includes(to));
  const named = sinks.join(', ') + (isAfterOthers ? ', or an earlier node,' : '');
  const awaited = state.status === 'merging' ? 'Merging what its sinks had seen' : named;
  const late = `${awaited} did not finish within`;
  return deadlineUsOf(invocation) < requestedDeadlineUs(invocation)
    ? `${late} ${plan.limits.runningMs} ms, the limit in this space. Look for a loop that does not end.`
    : `${late} ${timeoutMs} ms. Raise "timeoutMs", or look for a function that waits.`;
}
