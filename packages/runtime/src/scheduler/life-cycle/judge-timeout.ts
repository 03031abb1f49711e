/**
 * Decides whether the function or the platform is to blame when a run times out. Only a run that used up its
 * time itself ends as `timeout`, which is recorded under its idempotency key. A run that spent its time
 * waiting for the platform either fails with a retryable error or runs again immediately.
 */
import type { Failure } from '@stormglass/core';
import { EXCUSED_SHARE, EXCUSES_MAX } from '../../limits.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import type { AttemptState } from '../state/attempt.ts';
import type { LostValidations } from '../state/contention.ts';
import type { RunTime } from '../state/run-time.ts';
import { overloaded } from './admission.ts';
import { lateForLocks } from './lost-validations.ts';

/** A worker also ends a call at the run's deadline, and its timer may fire up to this much earlier. */
const EARLY_US = 20_000;
/** A run that has waited for a worker for more than this share of its time is refused as overloaded. */
const WAITED_SHARE_MAX = 1 / 10;
/** The same threshold for a function that may be in an endless loop, and would then have timed out anyway. */
const WAITED_SHARE_MAX_OF_LOOP = 1 / 2;
/** A run that has lost more than this share of its time to faults or stalls fails as unavailable. */
const LOST_SHARE_MAX = 1 / 2;

const IN_OUTAGE: Failure = {
  type: 'unavailable',
  detail: "The run's time ran out while the database or a machine could not be reached. Try again.",
};

const STALLED: Failure = {
  type: 'unavailable',
  detail: "Most of the run's time was spent waiting for storage or for an instance. Try again.",
};

const LOST: Failure = {
  type: 'unavailable',
  detail: "Most of the run's time was spent on attempts that were lost. Try again.",
};

type CallTimeOut = Pick<
  MessageOf<'scheduler.timed-out'>,
  'spanUs' | 'stalledUs' | 'ownStalledUs' | 'cutShortUs' | 'workerStillUs'
>;

export type Occasion =
  /**
   * A call or a sub-DAG has timed out, and its executor checks with the scheduler before the DAG sees the
   * timeout.
   */
  | { readonly kind: 'call'; readonly report: CallTimeOut }
  /** The scheduler's own timer has reached the run's deadline. */
  | { readonly kind: 'deadline' }
  /** The run is about to fail as `timeout`. */
  | { readonly kind: 'failure' };

export interface TimeFacts {
  readonly occasion: Occasion;
  readonly target: MessageOf<'scheduler.invoke'>['target'];
  readonly isAccepted: boolean;
  readonly timeoutMs: number;
  /** The time until the requested deadline. Negative once the deadline has passed. */
  readonly leftUs: number;
  readonly status: AttemptState['status'];
  readonly lost: LostValidations | undefined;
  /** Whether the database or a machine was unreachable while the run's timeout was counting. */
  readonly hadOutage: boolean;
  /** The function has exceeded a time slice, or has never finished. */
  readonly mayLoop: boolean;
  /** How long another run's call has blocked the attempt's worker. */
  readonly heldUpUs: number;
  /** The longest that a call of the attempt has waited for storage or for an instance. */
  readonly stalledUs: number;
  /** Like `stalledUs`, but with all of a call's long waits added up. */
  readonly totalStalledUs: number;
  /** How long the server has been paused during the attempt. */
  readonly serverPauseUs: number;
}

export type Judgement =
  | { readonly type: 'stands' }
  | { readonly type: 'run-again'; readonly cause: string }
  | { readonly type: 'fail'; readonly failure: Failure };

const STANDS: Judgement = { type: 'stands' };

export function judgeTimeout(time: RunTime, facts: TimeFacts): Judgement {
  const { occasion, status } = facts;
  const failure = occasion.kind === 'call' ? undefined : platformFailureOf(time, facts);
  if (failure !== undefined) return { type: 'fail', failure };
  const mayRunAgain = occasion.kind !== 'failure' && (status === 'running' || status === 'pinning');
  const cause = mayRunAgain ? excuseOf(time, facts) : undefined;
  if (cause !== undefined) return { type: 'run-again', cause };
  const stalled = stalledFailureOf(facts);
  return stalled === undefined ? STANDS : { type: 'fail', failure: stalled };
}

/**
 * The failure of a synchronous run whose time went mostly into several long waits, so that its caller may
 * repeat it. An accepted run is only excused for such waits, a limited number of times. A platform fault
 * would queue it again, and an endless loop of slow flushes would then run for days.
 */
function stalledFailureOf(facts: TimeFacts): Failure | undefined {
  const { occasion } = facts;
  if (facts.isAccepted || (occasion.kind !== 'call' && facts.leftUs > EARLY_US)) return undefined;
  const [spanUs, stalledUs] =
    occasion.kind === 'call'
      ? [occasion.report.spanUs, occasion.report.ownStalledUs]
      : [facts.timeoutMs * 1_000, facts.totalStalledUs];
  if (stalledUs <= LOST_SHARE_MAX * spanUs) return undefined;
  const [waitedMs, spanMs] = [Math.round(stalledUs / 1_000), Math.round(spanUs / 1_000)];
  const detail = `It waited ${waitedMs} of ${spanMs} ms for storage or its worker, and its time ran out. Try again.`;
  return { type: 'unavailable', detail, timedOutAfterMs: spanMs };
}

/**
 * The waiting time that does not count against the run. An accepted run is not charged for time in the queue,
 * or affected by an outage during that time.
 */
export const freeWaitUs = ({ waitedUs }: RunTime, isAccepted: boolean): number =>
  isAccepted ? waitedUs : 0;

function platformFailureOf(time: RunTime, facts: TimeFacts): Failure | undefined {
  const { status, lost, timeoutMs } = facts;
  if (lost !== undefined && status === 'locking') return lateForLocks(lost, timeoutMs);
  if (status === 'waiting')
    return overloaded(facts, `No worker was free for it within ${timeoutMs} ms.`);
  const late = { timedOutAfterMs: timeoutMs };
  if (facts.hadOutage) return { ...IN_OUTAGE, ...late };
  // If the run's deadline has not been reached, the timeout was the function's own limit or its space's
  // limit.
  if (facts.leftUs > EARLY_US) return undefined;
  if (lost !== undefined) return lateForLocks(lost, timeoutMs);
  const waitedUs = time.waitedUs - freeWaitUs(time, facts.isAccepted) + facts.heldUpUs;
  const share = facts.mayLoop ? WAITED_SHARE_MAX_OF_LOOP : WAITED_SHARE_MAX;
  if (waitedUs > share * timeoutMs * 1_000) {
    const waited = `It waited ${Math.round(waitedUs / 1_000)} of its ${timeoutMs} ms for a worker.`;
    return overloaded(facts, waited);
  }
  const lostUsMax = LOST_SHARE_MAX * timeoutMs * 1_000;
  if (time.lostUs > lostUsMax) return { ...LOST, ...late };
  return waitedUs + facts.stalledUs > lostUsMax ? { ...STALLED, ...late } : undefined;
}

function excuseOf(time: RunTime, facts: TimeFacts): string | undefined {
  if (time.excuses >= EXCUSES_MAX) return undefined;
  const {
    spanUs = facts.timeoutMs * 1_000,
    stalledUs = 0,
    cutShortUs = 0,
    workerStillUs = Infinity,
  } = facts.occasion.kind === 'call' ? facts.occasion.report : {};
  // Subtract the time in which the worker was paused too, because the call's timeout did not advance then.
  const pauseUs = cutShortUs + Math.max(0, facts.serverPauseUs - workerStillUs);
  const isRunOver = facts.leftUs <= EARLY_US;
  // Only an accepted run is rerun after slow storage. A waiting caller would rather have an answer than wait
  // again.
  const storageUs = facts.isAccepted ? Math.max(stalledUs, isRunOver ? facts.stalledUs : 0) : 0;
  const lostUs = Math.max(pauseUs, storageUs);
  if (lostUs === 0 || lostUs < EXCUSED_SHARE * spanUs) return undefined;
  const what =
    lostUs === pauseUs ? 'the platform had been paused' : 'it had waited for storage or its worker';
  return `Its time ran out after ${what} for ${Math.round(lostUs / 1_000)} ms.`;
}
