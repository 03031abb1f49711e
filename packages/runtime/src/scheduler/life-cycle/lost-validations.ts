/**
 * Builds the trace event and the failures for a run whose commit fails validation.
 */
import { type RuntimeEvent, toVersionVector } from '@stormglass/contract';
import { type Dependencies, type Failure, type Key, localName } from '@stormglass/core';
import {
  LOCKED_TIME_SHARE_MIN,
  LOST_VALIDATIONS_MAX,
  LOST_VALIDATIONS_WITH_REQUESTS_MAX,
} from '../../limits.ts';
import type { Conflict } from '../../protocol/values/conflict.ts';
import type { LostValidations } from '../state/contention.ts';
import { keepsLocks } from '../state/external-effects.ts';
import { type Invocation, lostWithRequests } from '../state/invocation.ts';
import { deadlineUsOf } from '../state/run-time.ts';

const quoted = (key: Key): string => JSON.stringify(localName(key));

const REASONS = {
  changed: 'had changed since the run saw it',
  prepared: 'was just being written',
  locked: 'was locked by another run',
} as const;

const REASONS_OF_RANGE = {
  changed: 'had changed what the run had queried or listed',
  prepared: 'was just being written, and may change what the run had queried or listed',
  locked: 'is in a range that another run had locked',
} as const;

const reasonOfConflict = ({ key, because, rangeLocks }: Conflict): string =>
  `${quoted(key)} ${(rangeLocks === undefined ? REASONS : REASONS_OF_RANGE)[because]}`;

export const causeOfConflict = (conflict: Conflict): string =>
  `Its commit was refused: ${reasonOfConflict(conflict)}.`;

export const causeOfStaleRead = (conflict: Conflict): string =>
  `It read an outdated value: ${reasonOfConflict(conflict)}.`;

export const causeOfPolling = (conflict: Conflict): string =>
  `It kept reading the same value, and ${reasonOfConflict(conflict)}.`;

/** @param conflict absent if storage did not reply in time */
export const reasonOfHeldEffect = (conflict: Conflict | undefined): string =>
  conflict === undefined ? 'its keys could not be locked immediately' : reasonOfConflict(conflict);

export const causeOfDeadlock = (key: Key): string =>
  `It waited for the lock of ${quoted(key)}, whose holder was waiting for a lock that this ` +
  'run held. Update keys in the same order, or call cloud.commit() between them.';

export function refusedEvent(
  { id, attempt }: Invocation,
  { key, found, because, rangeLocks }: Conflict,
  seen: Dependencies,
): RuntimeEvent {
  const read = seen.get(key);
  return {
    kind: 'commit.refused',
    invocation: id,
    attempt: attempt.number,
    key,
    read: read && toVersionVector(read),
    found: toVersionVector(found),
    because,
    ...(rangeLocks && { isPhantom: true }),
  };
}

const gaveUp = (count: number, key: Key): Failure => ({
  type: 'serialization-failure',
  key,
  detail:
    `The run failed validation ${count} times, most recently on ${quoted(key)}, and ` +
    'committed nothing. Try again. A run that states a weaker level does not wait for locks, so run the ' +
    "key's other writers at serializable, or make them use cloud.update.",
});

/** Returns a failure if the run has lost too many validations to restart. */
export function failureOfLosses(
  invocation: Invocation,
  lost: LostValidations,
): Failure | undefined {
  const inAllTries = lostWithRequests(invocation) ?? 0;
  const isOver =
    lost.count === LOST_VALIDATIONS_MAX || inAllTries >= LOST_VALIDATIONS_WITH_REQUESTS_MAX;
  return isOver ? gaveUp(Math.max(lost.count, inAllTries), lost.key) : undefined;
}

/**
 * Whether the run received its locks too close to its deadline to continue. Without this check, each run in a
 * long queue would send its request just before timing out, and then commit nothing.
 */
export function isLateForLocks(invocation: Invocation, nowUs: number): boolean {
  const { contention, externalEffects, timeoutMs } = invocation;
  if (contention.lost?.hasHeldRequest !== true || keepsLocks(externalEffects)) return false;
  return deadlineUsOf(invocation) - nowUs < LOCKED_TIME_SHARE_MIN * timeoutMs * 1_000;
}

export const lateForLocks = ({ key }: LostValidations, timeoutMs: number): Failure => ({
  type: 'serialization-failure',
  key,
  timedOutAfterMs: timeoutMs,
  detail:
    `The run's time ran out while it competed with other runs for ${quoted(key)}. It ` +
    'committed nothing. Try again.',
});

export const causeOfSideBySide = (key: Key): string =>
  `Two of its calls used ${quoted(key)} concurrently, so they now run one after another.`;

export const stillSideBySide = (key: Key): Failure => ({
  type: 'not-serializable',
  key,
  detail:
    `Two calls of the run put ${quoted(key)} concurrently, so one write would be lost. Await ` +
    'one call before starting the next.',
});

export const updatedAfterFlush = (key: Key): Failure => ({
  type: 'not-serializable',
  key,
  detail:
    `cloud.update and cloud.putIfAbsent cannot be used on ${quoted(key)}, which the run has flushed: ` +
    'a write of another run since then would be lost. Leave out the flush, or use another key.',
});
