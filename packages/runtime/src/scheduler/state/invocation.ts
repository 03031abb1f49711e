/**
 * An invocation and its current attempt, as all parts of the scheduler see them. Only
 * `life-cycle/invocations.ts` changes them. Messages are fenced by (invocation, attempt).
 */
import {
  type ConsistencyLevel,
  type Dependencies,
  type Failure,
  type InvocationId,
  type Key,
  NO_DEPENDENCIES,
  type WorkerId,
} from '@stormglass/core';
import type { MessageOf } from '../../protocol/role-message.ts';
import { isPlatformFault } from '../../protocol/values/failure.ts';
import type { Plan } from '../registry/plan.ts';
import { type Attempt, firstAttempt, stoodStillUsOf } from './attempt.ts';
import type { Senders } from './senders.ts';

export interface InvocationTerms {
  readonly plan: Plan;
  readonly level: ConsistencyLevel;
  readonly timeoutMs: number;
}

/** The request, and what one attempt leaves to the next. */
export interface Invocation extends InvocationTerms {
  readonly id: InvocationId;
  readonly request: MessageOf<'scheduler.invoke'>;
  readonly startedUs: number;
  /** The time that compactions and faults have cost it, which its time-out does not count. */
  readonly pausedUs: number;
  /** The time of lost attempts that its time-out does count, because a caller waits. */
  readonly lostUs: number;
  /** Attempts that were repeated because their time-out was the platform's. */
  readonly excuses: number;
  /** How long its attempts have waited before they were placed, and since when the current one has. */
  readonly waitedUs: number;
  readonly waitingSinceUs: number;
  /** A restart replaces it with a new object. */
  readonly attempt: Attempt;
  /** Restarts that do not count against the attempt limit, such as moves off a blocked worker. */
  readonly moves: number;
  /** Attempts whose worker a function may have brought down. */
  readonly crashes: number;
  /** The workers on which any attempt was placed. */
  readonly workers: readonly WorkerId[];
  /** The latest attempt that was placed had a time slice. */
  readonly isSliced: boolean;
  /** An attempt has exceeded its time slice, so later attempts get none. */
  readonly wasCutOff: boolean;
  /** A call of one of its attempts has blocked a worker's thread. */
  readonly hasComputed: boolean;
  /** One of its attempts has been allowed a flush, a message or a request that may change something. */
  readonly hasHadEffects: boolean;
  /** The gateway has had a `fetch` or `cloud.hmac` of it, and must hear of its end. */
  readonly hasOutbound: boolean;
  /** A part of the response, or the flush before it, has left, so this attempt is the last. */
  readonly hasStreamed: boolean;
  /** Keys that earlier attempts read in conflicting versions. */
  readonly conflictKeys: ReadonlySet<Key>;
  /** Clocks that reads must cover, accumulated from earlier attempts. */
  readonly minimumVersions: Dependencies;
  /** Absent until an attempt has lost its validation. */
  readonly lost: LostValidations | undefined;
  /** An attempt has put a validated key side by side, so the later ones run their calls one after another. */
  readonly isSequential: boolean;
  /** That key. */
  readonly sideBySideKey: Key | undefined;
  /** Absent until a call has sent an unsafe request. */
  readonly senders: Senders | undefined;
}

export interface LostValidations {
  /** It leaves out the losses before a request that have added a key, since those cannot go on for ever. */
  readonly count: number;
  /** An attempt has ended before an unsafe request. */
  readonly hasHeldRequest: boolean;
  /** The key of the last refusal. */
  readonly key: Key;
  /** The keys that the run locks: all that it has validated or lost on. */
  readonly keys: ReadonlySet<Key>;
}

const NO_WORKERS: readonly WorkerId[] = [];
const NO_KEYS: ReadonlySet<Key> = new Set();

export const openInvocation = (
  request: MessageOf<'scheduler.invoke'>,
  terms: InvocationTerms,
  startedUs: number,
): Invocation => ({
  // Not spread: V8 would copy the small object and then grow it field by field.
  plan: terms.plan,
  level: terms.level,
  timeoutMs: terms.timeoutMs,
  id: request.invocation,
  request,
  startedUs,
  pausedUs: 0,
  lostUs: 0,
  excuses: 0,
  attempt: firstAttempt(terms.plan, request.earlier),
  moves: request.earlier?.attempts ?? 0,
  crashes: 0,
  waitedUs: 0,
  waitingSinceUs: startedUs,
  workers: NO_WORKERS,
  isSliced: false,
  wasCutOff: false,
  hasComputed: false,
  hasHadEffects: false,
  hasOutbound: false,
  hasStreamed: false,
  conflictKeys: NO_KEYS,
  minimumVersions: NO_DEPENDENCIES,
  lost: undefined,
  isSequential: false,
  sideBySideKey: undefined,
  senders: undefined,
});

/** The validations that an accepted run has lost in all its tries, once it has sent an unsafe request. */
export function lostWithRequests({ request, senders, lost }: Invocation): number | undefined {
  const before = request.earlier?.lostValidations;
  if (request.isAccepted !== true || (senders ?? before) === undefined) return undefined;
  return (before ?? 0) + (lost?.count ?? 0);
}

/** Whether the server will send the invocation again, so that this failure is not its end. */
export const isSentAgain = ({ request }: Invocation, failure: Failure | undefined): boolean =>
  request.isAccepted === true && isPlatformFault(failure);

/** Whether storage is spared the answer, because the run has written nothing and its request allows that. */
export function isUnrecorded({ request, attempt }: Invocation, hasFailed: boolean): boolean {
  if (request.recordsOnlyWrites !== true) return false;
  return hasFailed ? !attempt.commits.anyMayHaveWritten : !attempt.commits.hasCommitted;
}

/** The name under which the run holds locks. All tries of one request have the same. */
export const lockHolderOf = ({ id, request: { identity } }: Invocation): string =>
  identity === undefined ? id : `key\n${identity.key}`;

/** Whether any of its attempts has been sent to a worker. */
export const hasBegun = ({ workers }: Invocation): boolean => workers.length > 0;

/** The time of an accepted invocation stands still while it waits. */
export function requestedDeadlineUs(invocation: Invocation): number {
  const { request, attempt, startedUs, pausedUs, waitedUs, timeoutMs } = invocation;
  const deadlineUs = startedUs + pausedUs + stoodStillUsOf(attempt) + timeoutMs * 1_000;
  if (request.isAccepted !== true) return deadlineUs;
  return attempt.state.status === 'waiting' ? Infinity : deadlineUs + waitedUs;
}

/** The running time that a space allows counts from the placement of each attempt. */
export function deadlineUsOf(invocation: Invocation): number {
  const { state } = invocation.attempt;
  const requestedUs = requestedDeadlineUs(invocation);
  if (!('placement' in state)) return requestedUs;
  const { runningMs } = invocation.plan.limits;
  if (runningMs === Infinity) return requestedUs;
  return Math.min(
    requestedUs,
    state.placement.placedUs + stoodStillUsOf(invocation.attempt) + runningMs * 1_000,
  );
}
