/**
 * The account of a run's time, and the deadlines that follow from it
 * (docs/internals/scheduling.md#process-pauses).
 */
import type { Plan } from '../registry/plan.ts';
import { type Attempt, placementInProgress, processPauseUsOf } from './attempt.ts';
import type { RestartRule } from './restarts.ts';

export interface RunTime {
  readonly startedUs: number;
  /** The time that compactions and faults have cost the run, which its timeout does not count. */
  readonly pausedUs: number;
  /** The time of lost attempts that its timeout does count, because a caller waits. */
  readonly lostUs: number;
  /** Attempts that were repeated because their timeout was the platform's. */
  readonly excuses: number;
  /** How long its attempts have waited before they were placed, and since when the current one has. */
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

/** A run that was placed as it arrived keeps its record. */
export const afterPlaced = (time: RunTime, placedUs: number): RunTime =>
  placedUs === time.waitingSinceUs
    ? time
    : { ...time, waitedUs: time.waitedUs + placedUs - time.waitingSinceUs };

/** @param processPauseUs the pauses of the attempt before, if the run has just left that */
export const afterQueued = (time: RunTime, nowUs: number, processPauseUs = 0): RunTime => ({
  ...time,
  pausedUs: time.pausedUs + processPauseUs,
  waitingSinceUs: nowUs,
});

/** A compaction has held the run since `sinceUs`. */
export const afterPause = (time: RunTime, sinceUs: number, nowUs: number): RunTime => ({
  ...time,
  pausedUs: time.pausedUs + nowUs - sinceUs,
  waitingSinceUs: Math.min(nowUs, time.waitingSinceUs + nowUs - sinceUs),
});

/** Books the time since the current attempt was placed, without its pauses. */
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

/** The time of an accepted invocation stands still while it waits. */
export function requestedDeadlineUs({ request, attempt, time, timeoutMs }: Timed): number {
  const deadlineUs = time.startedUs + time.pausedUs + processPauseUsOf(attempt) + timeoutMs * 1_000;
  if (request.isAccepted !== true) return deadlineUs;
  return attempt.state.status === 'waiting' ? Infinity : deadlineUs + time.waitedUs;
}

/** The running time that a space allows counts from the placement of each attempt. */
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
