/**
 * Tracks how a run's time was spent, and computes its deadlines
 * (docs/internals/scheduling.md#process-pauses).
 */
import type { Plan } from '../registry/plan.ts';
import { type Attempt, placementInProgress, processPauseUsOf } from './attempt.ts';
import type { RestartRule } from './restarts.ts';

export interface RunTime {
  readonly startedUs: number;
  /** The time that compactions and faults have cost the run, which its timeout does not count. */
  readonly pausedUs: number;
  /** The time of lost attempts that still counts against the timeout, because a caller is waiting. */
  readonly lostUs: number;
  /** The number of attempts that were repeated because the platform caused their timeout. */
  readonly excuses: number;
  /** The total time that attempts have waited to be placed, and when the current attempt began to wait. */
  readonly waitedUs: number;
  readonly waitingSinceUs: number;
}

/** The parts of an invocation that its deadlines depend on. */
interface Timed {
  readonly request: { readonly isAccepted?: boolean | undefined };
  readonly plan: Plan;
  readonly timeoutMs: number;
  readonly attempt: Attempt;
  readonly time: RunTime;
}

export const firstTime = (startedUs: number): RunTime => ({
  startedUs,
  pausedUs: 0,
  lostUs: 0,
  excuses: 0,
  waitedUs: 0,
  waitingSinceUs: startedUs,
});

/** Adds the attempt's wait for placement. Returns the same object if the run was placed on arrival. */
export const afterPlaced = (time: RunTime, placedUs: number): RunTime =>
  placedUs === time.waitingSinceUs
    ? time
    : { ...time, waitedUs: time.waitedUs + placedUs - time.waitingSinceUs };

/** @param processPauseUs the process pauses of the previous attempt, if that has just ended */
export const afterQueued = (time: RunTime, nowUs: number, processPauseUs = 0): RunTime => ({
  ...time,
  pausedUs: time.pausedUs + processPauseUs,
  waitingSinceUs: nowUs,
});

/** Credits the run with the time that a compaction has held it, starting at `sinceUs`. */
export const afterPause = (time: RunTime, sinceUs: number, nowUs: number): RunTime => ({
  ...time,
  pausedUs: time.pausedUs + nowUs - sinceUs,
  waitingSinceUs: Math.min(nowUs, time.waitingSinceUs + nowUs - sinceUs),
});

/** Accounts for the time since the current attempt was placed, excluding process pauses. */
export function afterRestart(run: Timed, rule: RestartRule, nowUs: number): RunTime {
  const { time, attempt, request } = run;
  if (rule.time === 'spent' || rule.time === 'paused') return time;
  const placedUs = placementInProgress(attempt)?.placedUs ?? nowUs;
  const ranUs = Math.max(0, nowUs - placedUs - processPauseUsOf(attempt));
  if (rule.time === 'excused')
    return { ...time, pausedUs: time.pausedUs + ranUs, excuses: time.excuses + 1 };
  return request.isAccepted === true
    ? { ...time, pausedUs: time.pausedUs + ranUs }
    : { ...time, lostUs: time.lostUs + ranUs };
}

/**
 * The deadline that follows from the request's timeout. For an accepted invocation, time in the queue does
 * not count.
 */
export function requestedDeadlineUs({ request, attempt, time, timeoutMs }: Timed): number {
  const deadlineUs = time.startedUs + time.pausedUs + processPauseUsOf(attempt) + timeoutMs * 1_000;
  if (request.isAccepted !== true) return deadlineUs;
  return attempt.state.status === 'waiting' ? Infinity : deadlineUs + time.waitedUs;
}

/**
 * The effective deadline: the requested deadline, or the space's running time limit if that is earlier. The
 * limit counts from the placement of each attempt.
 */
export function deadlineUsOf(run: Timed): number {
  const { state } = run.attempt;
  const requestedUs = requestedDeadlineUs(run);
  if (!('placement' in state)) return requestedUs;
  const { runningMs } = run.plan.limits;
  if (runningMs === Infinity) return requestedUs;
  return Math.min(
    requestedUs,
    state.placement.placedUs + processPauseUsOf(run.attempt) + runningMs * 1_000,
  );
}

/** Whether the run's timeout leaves time for two more attempts that take as long as the current one. */
export function hasTimeForTwoAttempts(run: Timed, nowUs: number): boolean {
  const ranUs = nowUs - run.time.waitingSinceUs;
  return nowUs + 2 * ranUs < requestedDeadlineUs(run);
}
