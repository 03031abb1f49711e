/**
 * Decides whose fault it is that a run's time is over. Only a run that has used its time itself ends as
 * `timeout`, which is recorded under its idempotency key. One whose time went into the platform's waiting
 * ends with a failure that a retry may overcome, or runs again immediately.
 */
import type { Failure } from '@stormglass/core';
import { EXCUSED_SHARE, EXCUSES_MAX } from '../../limits.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import type { AttemptState } from '../state/attempt.ts';
import type { LostValidations } from '../state/contention.ts';
import type { RunTime } from '../state/run-time.ts';
import { overloaded } from './admission.ts';
import { lateForLocks } from './lost-validations.ts';

/** A worker ends a call at the run's deadline too, by a timer that may fire this much earlier. */
const EARLY_US = 20_000;
/** A run that has waited for a worker for more than this share of its time is refused as overloaded. */
const WAITED_SHARE_MAX = 1 / 10;
/** The same for a function that may loop, which would have used up any time. */
const WAITED_SHARE_MAX_OF_LOOP = 1 / 2;
/** A run that has lost more than this share of its time to faults or stalls fails as unavailable. */
const LOST_SHARE_MAX = 1 / 2;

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

type CallTimeOut = Pick<
  MessageOf<'scheduler.timed-out'>,
  'spanUs' | 'stalledUs' | 'cutShortUs' | 'workerStillUs'
>;

export type Occasion =
  /** A call's or a sub-DAG's time is over, and its executor asks before the DAG sees that. */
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
  /** The time to the deadline that the request has asked for; negative after it. */
  readonly leftUs: number;
  readonly status: AttemptState['status'];
  readonly lost: LostValidations | undefined;
  /** The engine or a machine was unreachable while the run's time ran. */
  readonly hadOutage: boolean;
  /** The function has exceeded a time slice, or has never finished. */
  readonly mayLoop: boolean;
  /** How long another run's call has kept the attempt from its worker. */
  readonly heldUpUs: number;
  /** The longest that a call of the attempt has waited for storage or for an instance. */
  readonly stalledUs: number;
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
  return cause === undefined ? STANDS : { type: 'run-again', cause };
}

/** The queue has cost an accepted run no time, and nor has an outage while it was there. */
export const freeWaitUs = ({ waitedUs }: RunTime, isAccepted: boolean): number =>
  isAccepted ? waitedUs : 0;

function platformFailureOf(time: RunTime, facts: TimeFacts): Failure | undefined {
  const { status, lost, timeoutMs } = facts;
  if (lost !== undefined && status === 'locking') return lateForLocks(lost, timeoutMs);
  if (status === 'waiting')
    return overloaded(facts, `No worker was free for it within ${timeoutMs} ms.`);
  const late = { timedOutAfterMs: timeoutMs };
  if (facts.hadOutage) return { ...IN_OUTAGE, ...late };
  // Before the run's deadline, the limit that was reached is the function's own or its space's.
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
  // While the worker was paused too, the call's time did not advance.
  const pauseUs = cutShortUs + Math.max(0, facts.serverPauseUs - workerStillUs);
  const isRunOver = facts.leftUs <= EARLY_US;
  // A caller would rather have an answer than wait for slow storage again.
  const storageUs = facts.isAccepted ? Math.max(stalledUs, isRunOver ? facts.stalledUs : 0) : 0;
  const lostUs = Math.max(pauseUs, storageUs);
  if (lostUs === 0 || lostUs < EXCUSED_SHARE * spanUs) return undefined;
  const what =
    lostUs === pauseUs ? 'the platform had been paused' : 'it had waited for storage or its worker';
  return `Its time ran out after ${what} for ${Math.round(lostUs / 1_000)} ms.`;
}
