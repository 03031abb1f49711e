/**
 * One try at running an invocation's DAG.
 *
 *     (locking) ─▶ waiting ─▶ (pinning) ─▶ running ─▶ (merging) ─▶ committing ─▶ ended
 *
 * A restart or a failure ends it from any state.
 */
import type { NodeId, Schedule } from '@stormglass/core';
import type { NodeTimes } from '../../protocol/values/node-times.ts';
import type { PathTime } from '../../protocol/values/path-time.ts';
import type { EarlierAttempts } from '../../protocol/values/restart-reason.ts';
import type { Plan } from '../registry/plan.ts';
import { CommitLog } from './commit-log.ts';
import type { Placement } from './placement.ts';
import { SinkResults } from './sink-results.ts';
import type { ProcessPauses } from './process-pauses.ts';

export type AttemptState =
  /**
   * The run is waiting for the locks on its keys. Either the locks were predicted, or the previous attempt
   * lost its validation or could not get the locks for a request.
   */
  | { readonly status: 'locking' }
  /** The attempt is waiting for its space's turn or for a worker. */
  | { readonly status: 'waiting' }
  /** A cache pins the keys that earlier attempts read in conflicting versions. */
  | { readonly status: 'pinning'; readonly placement: Placement }
  | { readonly status: 'running'; readonly placement: Placement }
  /** All results have arrived, and their large sessions are being merged over several event-loop turns. */
  | { readonly status: 'merging'; readonly placement: Placement }
  | { readonly status: 'committing'; readonly placement: Placement }
  /** The attempt holds no worker. The invocation's failure may not be durable yet. */
  | { readonly status: 'ended' };

export interface Attempt {
  /** Counts from 1. */
  readonly number: number;
  /** Why the previous attempt ended, and the nodes that had reported by then. */
  readonly restart: { readonly cause: string; readonly heardFrom: string[] } | undefined;
  readonly state: AttemptState;
  /** The node that reported this attempt's failure or requested its restart. */
  readonly stoppedBy: NodeId | undefined;
  /** The scheduler has allowed a flush or a message, which a move would repeat. */
  readonly hasEffects: boolean;
  /**
   * The attempt was stopped before its early values were confirmed as durable, so its results must not be
   * revealed.
   */
  readonly isUnconfirmed: boolean;
  /** The time of the nodes that have reported, if their executors measure it. */
  readonly time: PathTime | undefined;
  readonly nodeTimes: NodeTimes | undefined;
  /** The keys of `cloud.watch`, once the sinks' sessions are merged. */
  readonly watched: readonly string[] | undefined;
  readonly grounds: ReadonlyMap<string, string | null> | undefined;
  /**
   * The longest that any of its calls has waited for storage or for an instance, according to probe replies.
   */
  readonly stalledUs: number;
  /** Like `stalledUs`, but with all of a call's long waits added up. */
  readonly totalStalledUs: number;
  /** Absent until it is placed. */
  readonly processPauses: ProcessPauses | undefined;
  /** When its last commit began. */
  readonly committingUs: number | undefined;
  readonly results: SinkResults;
  readonly commits: CommitLog;
}

export const WAITING: AttemptState = { status: 'waiting' };
const NOT_PLACED: Schedule = new Map();

const newAttempt = (
  plan: Plan,
  number: number,
  restart: Attempt['restart'],
  commits: CommitLog,
): Attempt => ({
  number,
  restart,
  state: WAITING,
  stoppedBy: undefined,
  hasEffects: false,
  isUnconfirmed: false,
  time: undefined,
  nodeTimes: undefined,
  watched: undefined,
  grounds: undefined,
  stalledUs: 0,
  totalStalledUs: 0,
  processPauses: undefined,
  committingUs: undefined,
  results: new SinkResults(plan.sinks),
  commits,
});

export function firstAttempt(plan: Plan, earlier: EarlierAttempts | undefined): Attempt {
  const restart = earlier && { cause: earlier.cause, heardFrom: [] };
  return newAttempt(plan, (earlier?.attempts ?? 0) + 1, restart, new CommitLog());
}

export const attemptAfter = (before: Attempt, plan: Plan, cause: string): Attempt =>
  newAttempt(
    plan,
    before.number + 1,
    { cause, heardFrom: reportingNodes(before) },
    before.commits.forNextAttempt(),
  );

/** The placement of an attempt that has yet to report all its results. */
export const placementInProgress = ({ state }: Attempt): Placement | undefined =>
  state.status === 'running' || state.status === 'pinning' ? state.placement : undefined;

export const isInProgress = (attempt: Attempt): boolean =>
  placementInProgress(attempt) !== undefined;

/**
 * Whether the attempt is committing or has ended. A commit in flight may take effect, so neither a
 * cancellation nor the deadline can change the answer any more.
 */
export const isDecided = ({ state }: Attempt): boolean =>
  state.status === 'committing' || state.status === 'ended';

export const processPauseUsOf = ({ processPauses }: Attempt): number =>
  processPauses?.totalUs() ?? 0;

/** Empty unless the attempt holds workers. */
export const scheduleOf = ({ state }: Attempt): Schedule =>
  'placement' in state ? state.placement.schedule : NOT_PLACED;

export const reportingNodes = ({ results, stoppedBy }: Attempt): string[] =>
  stoppedBy === undefined ? results.finished() : [...results.finished(), stoppedBy];
