/**
 * An invocation and its current attempt, as all parts of the scheduler see them. Only
 * `life-cycle/invocations.ts` changes them. Messages are fenced by (invocation, attempt).
 */
import {
  type ConsistencyLevel,
  type Dependencies,
  type Failure,
  hasChanges,
  type InvocationId,
  type Key,
  localName,
  NO_DEPENDENCIES,
  type Session,
  type WorkerId,
} from '@stormglass/core';
import type { MessageOf } from '../../protocol/role-message.ts';
import { isPlatformFault } from '../../protocol/values/failure.ts';
import type { JudgeTerms } from '../../protocol/values/keyed-requests.ts';
import type { Plan } from '../registry/plan.ts';
import { type Attempt, firstAttempt } from './attempt.ts';
import { type Contention, UNCONTENDED } from './contention.ts';
import { type ExternalEffects, NO_EXTERNAL_EFFECTS } from './external-effects.ts';
import { firstIsolation, type Isolation } from './isolation.ts';
import { firstTime, type RunTime } from './run-time.ts';

export interface InvocationTerms {
  readonly plan: Plan;
  readonly level: ConsistencyLevel;
  readonly timeoutMs: number;
}

/** A request, with the state that carries over from one attempt to the next. */
export interface Invocation extends InvocationTerms {
  readonly id: InvocationId;
  readonly request: MessageOf<'scheduler.invoke'>;
  readonly time: RunTime;
  /** A restart replaces it with a new object. */
  readonly attempt: Attempt;
  readonly isolation: Isolation;
  readonly contention: Contention;
  readonly externalEffects: ExternalEffects;
  /** A call has drawn from the run's seed. Only known for a traced run. */
  usedSeed?: true;
  /** The workers on which any attempt was placed. */
  readonly workers: readonly WorkerId[];
  /** Keys that earlier attempts read in conflicting versions. */
  readonly conflictKeys: ReadonlySet<Key>;
  /** Clocks that reads must cover, accumulated from earlier attempts. */
  readonly minimumVersions: Dependencies;
  /** An attempt has made all the run's calls, so a later one only repeats them. */
  readonly hasMadeCalls: boolean;
}

const NO_WORKERS: readonly WorkerId[] = [];
const NO_KEYS: ReadonlySet<Key> = new Set();

export const openInvocation = (
  request: MessageOf<'scheduler.invoke'>,
  terms: InvocationTerms,
  startedUs: number,
): Invocation => ({
  // Do not spread `terms`: V8 would copy the small object and then grow it field by field.
  plan: terms.plan,
  level: terms.level,
  timeoutMs: terms.timeoutMs,
  id: request.invocation,
  request,
  time: firstTime(startedUs),
  attempt: firstAttempt(terms.plan, request.earlier),
  isolation: firstIsolation(request.earlier?.attempts),
  contention: UNCONTENDED,
  externalEffects:
    request.shield === undefined ? NO_EXTERNAL_EFFECTS : { shield: { path: request.shield } },
  workers: NO_WORKERS,
  conflictKeys: NO_KEYS,
  minimumVersions: NO_DEPENDENCIES,
  hasMadeCalls: false,
});

/** The validations that an accepted run has lost in all its tries, once it has sent an unsafe request. */
export function lostWithRequests({
  request,
  externalEffects,
  contention,
}: Invocation): number | undefined {
  const before = request.earlier?.lostValidations;
  if (request.isAccepted !== true || (externalEffects.senders ?? before) === undefined)
    return undefined;
  return (before ?? 0) + (contention.lost?.count ?? 0);
}

/** Whether an attempt of the run may have made an unsafe request, on this scheduler or before. */
export const mayHaveSent = ({ externalEffects, request }: Invocation): boolean =>
  externalEffects.senders !== undefined || request.hasResponses === true;

/** The name in its space of the key whose conflict has restarted the run, if any. */
export function conflictKeyOf({ contention, conflictKeys }: Invocation): string | undefined {
  const { lost, sideBySideKey } = contention;
  const lostKey = lost?.isPredicted === true ? undefined : lost?.key;
  const key = lostKey ?? sideBySideKey ?? conflictKeys.values().next().value;
  return key && localName(key);
}

/**
 * The repeat guard's settings for this run. `undefined` until this run or a predecessor has made an unsafe
 * request.
 */
export function judgeTermsOf(invocation: Invocation): JudgeTerms | undefined {
  const { request, externalEffects, plan } = invocation;
  const { keyedRequests: earlier, tryNumber, onMismatch = plan.onMismatch } = request;
  if ((externalEffects.senders ?? earlier ?? tryNumber) === undefined) return undefined;
  return { onMismatch, earlier, tryNumber, conflictKey: conflictKeyOf(invocation) };
}

/** Whether the server will resend the invocation, in which case this failure does not end the run. */
export const isSentAgain = ({ request }: Invocation, failure: Failure | undefined): boolean =>
  request.isAccepted === true && isPlatformFault(failure);

/** Whether the answer need not be saved, because the run wrote nothing and its request allows that. */
export function isUnrecorded({ request, attempt }: Invocation, hasFailed: boolean): boolean {
  if (request.recordsOnlyWrites !== true) return false;
  return hasFailed ? !attempt.commits.anyMayHaveWritten : !attempt.commits.hasCommitted;
}

/**
 * Whether the segment has reached a wait and produced nothing except its checkpoint. Running it again is then
 * equivalent to recovering from a crash before its commit (docs/internals/runs.md#read-only-segments).
 */
export function isReadOnlySegment(invocation: Invocation, session: Session): boolean {
  const { attempt, externalEffects } = invocation;
  return (
    attempt.results.checkpoint !== undefined &&
    !hasChanges(session) &&
    !attempt.commits.hasCommitted &&
    externalEffects.hasEffects === undefined &&
    !mayHaveSent(invocation) &&
    // Checking earlier requests may flag the run as needing attention, which is saved ahead of the
    // checkpoint.
    judgeTermsOf(invocation) === undefined
  );
}

/** The name under which the run holds locks. All tries of a request use the same name. */
export const lockHolderOf = ({ id, request: { identity } }: Invocation): string =>
  identity === undefined ? id : `key\n${identity.key}`;

/** Whether any of its attempts has been sent to a worker. */
export const hasBegun = ({ workers }: Invocation): boolean => workers.length > 0;
