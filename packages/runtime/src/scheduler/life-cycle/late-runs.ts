/**
 * Decides whose fault it is that a run's time is over. Only a run that has used its time itself ends as
 * `timeout`, which is recorded under its idempotency key. One whose time went into the platform's waiting ends
 * with a failure that a retry may overcome.
 */
import type { Failure } from '@stormglass/core';
import { deadlineUsOf, type Invocation, requestedDeadlineUs } from '../state/invocation.ts';
import { overloaded } from './admission.ts';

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

interface Circumstances {
  readonly nowUs: number;
  /** The engine or a machine has been unreachable during the run. */
  readonly hadOutage: boolean;
  /** How long its attempt has stood behind a call that blocks its worker. */
  readonly heldUpUs: number;
  /** All functions of the run have succeeded before. */
  readonly isTried: boolean;
}

/** The platform's failure that takes the place of a time-out; `undefined` if the time-out stands. */
export function platformFailureOf(
  invocation: Invocation,
  { nowUs, hadOutage, heldUpUs, isTried }: Circumstances,
): Failure | undefined {
  const { attempt, request, timeoutMs, wasCutOff } = invocation;
  if (attempt.state.status === 'waiting')
    return forWantOfWorkers(invocation, `No worker was free for it within ${timeoutMs} ms.`);
  if (hadOutage) return IN_OUTAGE;
  const waitedUs = heldUpUs + (request.isAccepted === true ? 0 : invocation.waitedUs);
  // A function that may loop would have used up any time, so it is excused only if it has lost half of it.
  const share = isTried && !wasCutOff ? 1 / 10 : 1 / 2;
  const isRunOver = nowUs >= requestedDeadlineUs(invocation) - EARLY_US;
  if (!isRunOver) return undefined;
  if (waitedUs > share * timeoutMs * 1_000) {
    const waited = `It waited ${Math.round(waitedUs / 1_000)} of its ${timeoutMs} ms for a worker.`;
    return forWantOfWorkers(invocation, waited);
  }
  return waitedUs + attempt.stalledUs > (timeoutMs * 1_000) / 2 ? STALLED : undefined;
}

/** `overloaded` promises that the call has had no effect. */
function forWantOfWorkers({ request, hasHadEffects }: Invocation, cause: string): Failure {
  const failure = overloaded(request, cause);
  return hasHadEffects ? { ...failure, type: 'unavailable' } : failure;
}

/** Says what the invocation was waiting for at its deadline. */
export function timeoutDetail(invocation: Invocation): string {
  const { timeoutMs, plan } = invocation;
  const { state, results } = invocation.attempt;
  const awaited =
    state.status === 'merging' ? 'Merging what its sinks had seen' : results.awaited().join(', ');
  const late = `${awaited} did not finish within`;
  return deadlineUsOf(invocation) < requestedDeadlineUs(invocation)
    ? `${late} ${plan.limits.runningMs} ms, the limit in this space. Look for a loop that does not end.`
    : `${late} ${timeoutMs} ms. Raise "timeoutMs", or look for a function that waits.`;
}
