/**
 * Collects the facts that `judgeTimeout` needs about a run that has timed out, and builds the timeout's
 * message.
 */
import type { Ports } from '../../ports/ports.ts';
import type { FunctionHistory } from '../placement/function-history.ts';
import { placementInProgress } from '../state/attempt.ts';
import type { Invocation } from '../state/invocation.ts';
import { workersOf } from '../state/placement.ts';
import { deadlineUsOf, requestedDeadlineUs } from '../state/run-time.ts';
import type { Fleet } from '../workers/fleet.ts';
import { freeWaitUs, type Occasion, type TimeFacts } from './judge-timeout.ts';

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
export function timeoutDetail(invocation: Invocation): string {
  const { timeoutMs, plan } = invocation;
  const { state, results } = invocation.attempt;
  const sinks = results.awaited();
  // Only sinks report to the scheduler, so an awaited sink may not even have started.
  const isAfterOthers = plan.dag.edges.some(({ to }) => sinks.includes(to));
  const named = sinks.join(', ') + (isAfterOthers ? ', or an earlier node,' : '');
  const awaited = state.status === 'merging' ? 'Merging what its sinks had seen' : named;
  const late = `${awaited} did not finish within`;
  return deadlineUsOf(invocation) < requestedDeadlineUs(invocation)
    ? `${late} ${plan.limits.runningMs} ms, the limit in this space. Look for a loop that does not end.`
    : `${late} ${timeoutMs} ms. Raise "timeoutMs", or look for a function that waits.`;
}
