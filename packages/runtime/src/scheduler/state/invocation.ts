/**
 * The state of one invocation across its attempts. Messages are fenced by (invocation, attempt).
 */
import type {
  Capsule,
  ConsistencyLevel,
  Dependencies,
  ExecutorId,
  Failure,
  InvocationId,
  Key,
  NodeId,
  Schedule,
  Session,
  WorkerId,
} from '@stormglass/core';
import type { Cancel } from '../../ports/timers.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import type { Plan } from '../registry/plan.ts';
import type { SessionMerger } from './session-merger.ts';

export interface Invocation {
  readonly id: InvocationId;
  readonly request: MessageOf<'scheduler.invoke'>;
  readonly plan: Plan;
  readonly level: ConsistencyLevel;
  readonly startedUs: number;
  readonly timeoutMs: number;
  /** In a limited space, each attempt brings the deadline forward to the end of its running time. */
  deadlineUs: number;
  /** Cancels the invocation's only timer, which drives probes and the deadline. */
  cancelTimer: Cancel;
  /**
   * `waiting` for a worker, `pinning` conflicting keys, `running`, `merging` the large sessions of its
   * sinks, or `committing`, which neither a cancel nor the deadline interrupts.
   */
  status: 'waiting' | 'pinning' | 'running' | 'merging' | 'committing';
  attempt: number;
  /** Restarts that do not count against the attempt limit, such as moves off a blocked worker. */
  moves: number;
  /** The node that reported this attempt's failure or requested its restart. */
  stoppedBy: NodeId | undefined;
  /** Why the attempt before this one ended, and the nodes that had reported by then. */
  restart: { readonly cause: string; readonly heardFrom: string[] } | undefined;
  schedule: Schedule;
  /** When the attempt was placed; microseconds since the cluster started. */
  placedUs: number;
  /** How long a function may compute without yielding; `undefined` means no time slice. */
  sliceMs: number | undefined;
  /** An attempt has exceeded its time slice, so later attempts get none. */
  wasCutOff: boolean;
  /** A call of one of its attempts has blocked a worker's thread. */
  hasComputed: boolean;
  /** Workers on which the attempt runs without a time slice. */
  holds: readonly WorkerId[];
  /** Cancels the timer that ends a long call's claim on those workers. */
  cancelClaimTimer: Cancel | undefined;
  /** One of the functions is expected to compute for long. */
  isLong: boolean;
  /** One of the functions has not yet succeeded in any invocation. */
  isUntried: boolean;
  /** Sink → JSON text of its result. */
  readonly results: Map<NodeId, string | undefined>;
  /** Characters in `results`. */
  resultsLength: number;
  sinkSessions: Session[];
  /** The work of merging the attempt's sessions so far, in turns. */
  mergeTurns: number;
  /** Present once that work exceeds a turn. It takes the keys of all further sessions. */
  merger: SessionMerger | undefined;
  /** The session token, if the only sink has already encoded it. */
  sinkToken: string | undefined;
  /** The workers on which any attempt was placed. */
  workers: readonly WorkerId[];
  /** Node → full session, for nodes whose triggers omit part of the session. */
  reportedBy: Map<NodeId, Session> | undefined;
  /** Keys that earlier attempts read in conflicting versions. */
  conflictKeys: Set<Key> | undefined;
  /** Clocks that reads must cover, accumulated from earlier attempts. */
  minimumVersions: Dependencies;
  /** The attempt has ended without a commit; its failure may still be on its way to the disk. */
  isStopped: boolean;
  /** Commits so far, flushes included. */
  commits: number;
  /** This attempt's flushes, by node and flush number. */
  flushes: Map<string, Flush> | undefined;
  /**
   * By node and key, the last write that this attempt has made durable by a flush. `many` once
   * they no longer fit into one message.
   */
  flushed: Map<NodeId, Map<Key, FlushedWrite>> | 'many' | undefined;
  /** Replies to the latest probe. */
  progress: Map<ExecutorId, MessageOf<'scheduler.progress'>> | undefined;
  /** The attempt that the latest probe was about. */
  probedAttempt: number;
  /** Combined progress at the previous probe; `undefined` if a call was running. Unchanged means stuck. */
  previousProgress: string | undefined;
}

export interface FlushedWrite {
  /** The number of the flush. */
  readonly flush: number;
  readonly capsule: Capsule;
}

export type Flush =
  | { readonly status: 'pending' }
  | { readonly status: 'done'; readonly failure: Failure | undefined };

/** Whether an attempt is placed and has yet to report all its results. */
export const isUnderWay = ({ status }: Invocation): boolean =>
  status === 'running' || status === 'pinning';

/** Distinct values in schedule order. There are few, so a list is faster than a Set. */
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

export interface InvocationTerms {
  readonly plan: Plan;
  readonly level: ConsistencyLevel;
  readonly timeoutMs: number;
}
