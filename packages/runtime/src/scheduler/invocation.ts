/**
 * One invocation under way, over all its attempts. Everything is fenced by (invocation, attempt).
 */
import {
  type CacheId,
  type Capsule,
  type ConsistencyLevel,
  type Dependencies,
  type ExecutorId,
  type Failure,
  type InvocationId,
  type Key,
  NO_DEPENDENCIES,
  type NodeId,
  type Schedule,
  type Session,
  type WorkerId,
} from '@stormglass/core';
import type { InvocationAnswer } from '../protocol/values/request-identity.ts';
import type { MessageOf } from '../protocol/role-message.ts';
import type { Cancel } from '../ports/timers.ts';
import type { Terms } from './admit.ts';
import type { Plan } from './plan.ts';
import type { CommitRequest } from './storage-link.ts';

export interface Invocation {
  readonly id: InvocationId;
  readonly request: MessageOf<'scheduler.invoke'>;
  readonly plan: Plan;
  readonly level: ConsistencyLevel;
  readonly startedUs: number;
  readonly timeoutMs: number;
  readonly deadlineUs: number;
  /** The one timer: looks after the attempt, and ends the invocation at its deadline. */
  cancelTimer: Cancel;
  /**
   * `waiting` for a worker, `pinning` what the attempt is given, `running`, or `committing`: then
   * nothing can stop it any more.
   */
  state: 'waiting' | 'pinning' | 'running' | 'committing';
  attempt: number;
  /** Attempts that were moved, because another call had taken their worker. */
  moves: number;
  /** The node that has reported a failure of this attempt, or asked for another. */
  stoppedBy: NodeId | undefined;
  schedule: Schedule;
  /** When the attempt was placed; microseconds since the cluster started. */
  placedUs: number;
  /** For how long its functions may compute at a time; `undefined` for as long as they need. */
  sliceMs: number | undefined;
  /** It needed more than a time slice once: from then on it gets as long as it needs. */
  wasCutOff: boolean;
  /** Workers whose thread it may keep. */
  holds: readonly WorkerId[];
  /** Its functions are known to compute for long. */
  isLong: boolean;
  /** One of its functions has not come to an end yet, for nobody. */
  isUntried: boolean;
  /** Sink → JSON text of its result. */
  readonly results: Map<NodeId, string | undefined>;
  sinkSessions: Session[];
  /** For the answer, where the only sink has made it. */
  sinkToken: string | undefined;
  /** Of all its attempts. */
  workers: readonly WorkerId[];
  /** Node → its whole session, where it has left something out of its triggers. */
  reportedBy: Map<NodeId, Session> | undefined;
  /** Keys that attempts read in versions that did not go together. */
  seeds: Set<Key> | undefined;
  /** What attempts found that reads have to cover. */
  minimumVersions: Dependencies;
  /** Commits so far, flushes included. */
  commits: number;
  /** The flushes of this attempt by node and number, with what they came to. */
  flushes: Map<string, Flush> | undefined;
  /** What executors have said of this attempt since they were last asked. */
  progress: Map<ExecutorId, MessageOf<'scheduler.progress'>> | undefined;
  /** The attempt that executors were last asked about. */
  askedAttempt: number;
  /** What they had said together the time before; `undefined` when a call was running. */
  lastSeen: string | undefined;
}

export type Flush =
  | { readonly state: 'under way' }
  | { readonly state: 'over'; readonly failure: Failure | undefined };

export const NOT_PLACED: Schedule = new Map();
export const NOWHERE: readonly WorkerId[] = [];

/** Most invocations end in their first attempt: what only others need is made when they do. */
export const openInvocation = (
  request: MessageOf<'scheduler.invoke'>,
  terms: Terms,
  startedUs: number,
): Invocation => ({
  // Not spread: V8 would copy the small object and then grow it field by field.
  plan: terms.plan,
  level: terms.level,
  timeoutMs: terms.timeoutMs,
  id: request.invocation,
  request,
  startedUs,
  deadlineUs: startedUs + terms.timeoutMs * 1_000,
  cancelTimer: () => undefined,
  state: 'waiting',
  attempt: 1,
  moves: 0,
  stoppedBy: undefined,
  schedule: NOT_PLACED,
  placedUs: startedUs,
  sliceMs: undefined,
  wasCutOff: false,
  holds: NOWHERE,
  isLong: false,
  isUntried: false,
  results: new Map(),
  sinkSessions: [],
  sinkToken: undefined,
  workers: NOWHERE,
  reportedBy: undefined,
  seeds: undefined,
  minimumVersions: NO_DEPENDENCIES,
  commits: 0,
  flushes: undefined,
  progress: undefined,
  askedAttempt: 0,
  lastSeen: undefined,
});

/** @param answer to be kept for the request, if that has an identity */
export const nextCommit = (
  invocation: Invocation,
  writes: ReadonlyMap<Key, Capsule>,
  answer?: InvocationAnswer,
): CommitRequest => {
  const { id, attempt, request } = invocation;
  invocation.commits += 1;
  return {
    invocation: id,
    attempt,
    ordinal: invocation.commits,
    writes: [...writes],
    kept: answer && request.identity && { identity: request.identity, answer },
    trace: request.trace,
  };
};

const NO_NODES: readonly NodeId[] = [];

/** What the attempt is still waited for: sinks, then nodes whose whole session has not come. */
export const nodesAwaited = ({
  plan,
  results,
  sinkSessions,
  reportedBy,
}: Invocation): readonly NodeId[] => {
  const sinks = plan.sinks.filter((sink) => !results.has(sink));
  if (sinks.length > 0) return sinks;
  if (sinkSessions.every((session) => session.reportedBy === undefined)) return NO_NODES;
  const named = new Set(sinkSessions.flatMap((session) => session.reportedBy ?? []));
  return [...named].filter((node) => reportedBy?.has(node) !== true);
};

/** Whether an attempt is placed and nothing of it is being committed. */
export const isUnderWay = ({ state }: Invocation): boolean =>
  state === 'running' || state === 'pinning';

/** Nothing of the attempt has taken effect, and there is time for another as long. */
export const mayRepeat = ({ flushes, placedUs, deadlineUs }: Invocation, nowUs: number): boolean =>
  nowUs - placedUs < deadlineUs - nowUs &&
  (flushes?.values().every((flush) => flush.state === 'over' && flush.failure !== undefined) ??
    true);

/** Each once, in their order. There are few, so a list is quicker than a Set. */
function placesOf(schedule: Schedule, kind: 'executor' | 'worker'): readonly string[] {
  const places: string[] = [];
  for (const placement of schedule.values()) {
    if (!places.includes(placement[kind])) places.push(placement[kind]);
  }
  return places;
}

export const executorsOf = (schedule: Schedule): readonly ExecutorId[] =>
  placesOf(schedule, 'executor');

export const workersOf = (schedule: Schedule): readonly WorkerId[] => placesOf(schedule, 'worker');

/** Every cache that may hold something for the running attempt, when it ends without telling which. */
export const cachesOf = (
  schedule: Schedule,
  participants: readonly CacheId[],
): readonly CacheId[] => [...new Set([...workersOf(schedule), ...participants])];
