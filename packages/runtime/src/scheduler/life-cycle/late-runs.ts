/**
 * Collects the facts that `judgeTimeout` needs about a run that has timed out, and builds the timeout's
 * message.
 */
import { segmentOfId } from '@stormglass/core';
import type { Ports } from '../../ports/ports.ts';
import type { FunctionHistory } from '../placement/function-history.ts';
import { placementInProgress, scheduleOf } from '../state/attempt.ts';
import { type Invocation, mayHaveSent } from '../state/invocation.ts';
import { workersOf } from '../state/placement.ts';
import { deadlineUsOf, requestedDeadlineUs } from '../state/run-time.ts';
import type { Fleet } from '../workers/fleet.ts';
import { freeWaitUs, type Occasion, type TimeFacts } from './judge-timeout.ts';

/** A wait is named as a cause if it has taken more than this share of a space's time limit. */
const NAMED_WAIT_SHARE = 1 / 10;
/** A loop is suggested only if one call has blocked its worker for more than this share of that limit. */
const LOOP_SHARE = 1 / 2;
const EFFECTS_WARNING =
  'The run may already have committed or sent something, which a new request would repeat.';

export interface FaultContext {
  readonly ports: Pick<Ports, 'clock'>;
  readonly fleet: Fleet;
  readonly history: FunctionHistory;
  /** Whether the database or a machine has been unreachable at any point since `sinceUs`. */
  readonly hadOutageSince?: ((sinceUs: number) => boolean) | undefined;
}

export function timeFactsOf(
  invocation: Invocation,
  occasion: Occasion,
  { ports, fleet, history, hadOutageSince }: FaultContext,
): TimeFacts {
  const { attempt, request, time } = invocation;
  const nowUs = ports.clock.nowUs();
  const isAccepted = request.isAccepted === true;
  return {
    occasion,
    target: request.target,
    isAccepted,
    timeoutMs: invocation.timeoutMs,
    leftUs: requestedDeadlineUs(invocation) - nowUs,
    status: attempt.state.status,
    lost: invocation.contention.lost,
    hadOutage: hadOutageSince?.(time.startedUs + freeWaitUs(time, isAccepted)) === true,
    mayLoop: invocation.isolation.wasCutOff || history.isUntried(invocation.plan),
    heldUpUs: heldUpUs(invocation, fleet, nowUs),
    stalledUs: attempt.stalledUs,
    totalStalledUs: attempt.totalStalledUs,
    serverPauseUs: attempt.processPauses?.ofServerUs() ?? 0,
  };
}

/** How long another invocation's call has blocked the attempt's worker. */
function heldUpUs({ id, attempt }: Invocation, fleet: Fleet, nowUs: number): number {
  const placement = placementInProgress(attempt);
  if (placement === undefined) return 0;
  const sinceUs = workersOf(placement.schedule).map((worker) => {
    const call = fleet.worker(worker)?.computing;
    return call === undefined || call.invocation === id ? nowUs : call.sinceUs;
  });
  return nowUs - Math.max(placement.placedUs, Math.min(...sinceUs));
}

/** Says what the invocation was waiting for at its deadline. */
export function timeoutDetail(invocation: Invocation, context: FaultContext): string {
  const { timeoutMs, plan } = invocation;
  const { state, results } = invocation.attempt;
  const sinks = results.awaited();
  // Only sinks report to the scheduler, so an awaited sink may not even have started.
  const isAfterOthers = plan.dag.edges.some(({ to }) => sinks.includes(to));
  const named = sinks.join(', ') + (isAfterOthers ? ', or an earlier node,' : '');
  const awaited = state.status === 'merging' ? 'Merging what its sinks had seen' : named;
  const late = `${awaited} did not finish within`;
  if (deadlineUsOf(invocation) >= requestedDeadlineUs(invocation))
    return `${late} ${timeoutMs} ms. Raise "timeoutMs", or look for a function that waits.`;
  const { cause, retryAdvice } = causeAtLimit(invocation, context);
  const advice = mayHaveEffects(invocation) ? EFFECTS_WARNING : retryAdvice;
  return `${late} ${plan.limits.runningMs} ms, the limit in this space. ${cause} ${advice}`;
}

/** Includes the segments before a wait, which have committed, and the requests of earlier tries. */
const mayHaveEffects = (invocation: Invocation): boolean =>
  invocation.externalEffects.hasEffects === true ||
  mayHaveSent(invocation) ||
  segmentOfId(invocation.id).segment > 1;

interface CauseAtLimit {
  readonly cause: string;
  /** Only for a run without external effects, because a new request would repeat them. */
  readonly retryAdvice: string;
}

/**
 * The known cause of an attempt's reaching its space's time limit. The limit counts from the placement, so
 * reaching it does not show that a function has begun.
 */
function causeAtLimit(invocation: Invocation, { ports, fleet }: FaultContext): CauseAtLimit {
  const { id, attempt, plan } = invocation;
  const retryAdvice = 'Try again.';
  if (attempt.state.status === 'pinning')
    return { cause: 'It was waiting for storage, and no function had begun.', retryAdvice };
  const nowUs = ports.clock.nowUs();
  const limitMs = plan.limits.runningMs;
  for (const worker of workersOf(scheduleOf(attempt))) {
    const call = fleet.worker(worker)?.computing;
    if (call?.invocation !== id || call.attempt !== attempt.number) continue;
    const forMs = Math.round((nowUs - call.sinceUs) / 1_000);
    // The watchdog measures by the clock, so a loop looks the same as a load that is short of CPU time.
    if (forMs > LOOP_SHARE * limitMs)
      return {
        cause:
          `For the last ${forMs} ms, ${call.node} was computing or loading code. ` +
          'A cold start can take that long on a busy server. ' +
          'If it happens every time, look for a loop that does not end.',
        retryAdvice: 'Otherwise try again.',
      };
  }
  const heldUpMs = Math.round(heldUpUs(invocation, fleet, nowUs) / 1_000);
  const stalledMs = Math.round(Math.max(attempt.stalledUs, attempt.totalStalledUs) / 1_000);
  if (Math.max(heldUpMs, stalledMs) > NAMED_WAIT_SHARE * limitMs) {
    const cause =
      heldUpMs > stalledMs
        ? `Another run blocked its worker for ${heldUpMs} ms.`
        : `It waited at least ${stalledMs} ms for storage or for an instance of a function.`;
    return { cause, retryAdvice };
  }
  return {
    cause:
      'That time includes cold starts and all waits. Unless the server was busy, do less in one run.',
    retryAdvice: 'If it was busy, try again.',
  };
}
