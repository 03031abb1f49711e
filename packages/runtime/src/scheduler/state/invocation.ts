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
import { type Contention, UNCONTENDED } from './contention.ts';
import { type Exits, NO_EXITS } from './exits.ts';
import { firstIsolation, type Isolation } from './isolation.ts';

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
  readonly isolation: Isolation;
  readonly contention: Contention;
  readonly exits: Exits;
  /** The workers on which any attempt was placed. */
  readonly workers: readonly WorkerId[];
  /** Keys that earlier attempts read in conflicting versions. */
  readonly conflictKeys: ReadonlySet<Key>;
  /** Clocks that reads must cover, accumulated from earlier attempts. */
  readonly minimumVersions: Dependencies;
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
  isolation: firstIsolation(request.earlier?.attempts),
  contention: UNCONTENDED,
  exits: request.shield === undefined ? NO_EXITS : { shield: { path: request.shield } },
  waitedUs: 0,
  waitingSinceUs: startedUs,
  workers: NO_WORKERS,
  conflictKeys: NO_KEYS,
  minimumVersions: NO_DEPENDENCIES,
});

/** The validations that an accepted run has lost in all its tries, once it has sent an unsafe request. */
export function lostWithRequests({ request, exits, contention }: Invocation): number | undefined {
  const before = request.earlier?.lostValidations;
  if (request.isAccepted !== true || (exits.senders ?? before) === undefined) return undefined;
  return (before ?? 0) + (contention.lost?.count ?? 0);
}

/** Whether an attempt of the run may have made an unsafe request, on this scheduler or before. */
export const mayHaveSent = ({ exits, request }: Invocation): boolean =>
  exits.senders !== undefined || request.hasResponses === true;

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
