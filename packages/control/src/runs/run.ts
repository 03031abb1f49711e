/**
 * The record of an accepted run, and its life-cycle states (docs/internals/runs.md#accepted-runs). A run
 * without a wait has a single segment.
 */
import { type Failure, type InvocationId, segmentIdOf } from '@stormglass/core';
import {
  type InvocationAnswer,
  type InvocationRequest,
  isKeyOfEndpoint,
  type MachinePeer,
} from '@stormglass/runtime';
import type { AcceptedInvocation } from '../protocol/accepted-records.ts';
import type { Program } from '../protocol/program.ts';
import type { Retry } from '../protocol/run-record.ts';
import type { RunOrigin } from './invocation-record.ts';

/** The segment that is in progress. None of this is saved, so a new controller begins it again. */
export interface Segment {
  /**
   * The request's original values. The saved values are sealed, and a secret may change before they are
   * unsealed.
   */
  readonly values?: Pick<InvocationRequest, 'arguments' | 'given'> | undefined;
  /** The machine that has the segment, or may have it. */
  readonly machine?: MachinePeer | undefined;
  /** When it first left the queue, in milliseconds since 1970. */
  readonly sentAtMs?: number | undefined;
  /** Whether a machine received the segment without answering, and so may have committed it. */
  readonly isRepeated: boolean;
  /**
   * Whether an earlier controller had the segment, and may have seen attempts that this controller cannot
   * count.
   */
  readonly isTakenOver?: boolean | undefined;
  /** Whether the segment's answer is the timeout of the synchronous call that the run started as. */
  readonly isOfCall?: boolean | undefined;
  readonly isCancelled: boolean;
  /** The run that has called `cloud.cancel`. */
  readonly cancelledBy?: InvocationId | undefined;
  /** Set after the first platform fault. */
  readonly retry?: Retry | undefined;
  readonly pauses: number;
  readonly pausedMs: number;
}

export type RunState =
  /** The run's function or DAG is on hold. The run is in no line, so it counts towards no limit. */
  | { readonly status: 'on-hold'; readonly segment: Segment }
  /** It waits for a place under the `limits` of its function or DAG. */
  | { readonly status: 'held'; readonly segment: Segment }
  /** It is in line for a scheduler. */
  | { readonly status: 'queued'; readonly segment: Segment }
  /** A scheduler has it, or it is on its way to one. */
  | { readonly status: 'running'; readonly segment: Segment }
  /** A fault of the platform has ended its last try. It is queued again at `segment.retry.atMs`. */
  | { readonly status: 'paused'; readonly segment: Segment }
  /**
   * Storage is being asked whether the segment has committed. If it has not, the run ends with `otherwise`,
   * or is queued if that is absent.
   */
  | { readonly status: 'recalling'; readonly segment: Segment; readonly otherwise?: Failure }
  /** The controller's store has so far refused this checkpoint, or this failure with its handler. */
  | {
      readonly status: 'saving';
      readonly segment: Segment;
      readonly answer: InvocationAnswer;
      /** The answer came from storage, not from a scheduler. */
      readonly isRecalled?: boolean;
    }
  /** It waits for a value or a time, and is only on disk. */
  | { readonly status: 'suspended' }
  /** It stays until the history has it. */
  | { readonly status: 'ended' };

export interface Run {
  /** The record as stored, except that it has the target that the run was last sent with. */
  readonly saved: AcceptedInvocation & { readonly ordinal: number };
  /** `saved.program`, parsed. */
  readonly program: Program;
  /** The history's block with the beginning of the run's trace. */
  readonly firstBlock: number;
  readonly state: RunState;
}

export const NEW_SEGMENT: Segment = {
  isRepeated: false,
  isCancelled: false,
  pauses: 0,
  pausedMs: 0,
};

/** `undefined` for a run that is suspended or has ended. */
export const segmentOf = (run: Run | undefined): Segment | undefined =>
  run !== undefined && 'segment' in run.state ? run.state.segment : undefined;

export const hasSavedCancellation = ({ isCancelled, waiting }: AcceptedInvocation): boolean =>
  isCancelled === true || waiting?.isCancelled === true;

/** Whether the run's segment has the idempotency key of a request to an endpoint. */
export const sharesDeliveryKey = ({ saved: { request } }: Run): boolean =>
  isKeyOfEndpoint(request?.identity.key ?? '');

/** The id under which the roles know the run now. */
export const segmentIdOfRun = ({ saved }: Run): InvocationId =>
  segmentIdOf(saved.id, saved.waiting?.segment ?? 1);

/** Whether the run's next segment has never been sent to a scheduler, and is not about to be. */
export function isAtRest({ state }: Run): boolean {
  if (state.status !== 'held' && state.status !== 'on-hold') return state.status === 'suspended';
  const { machine, retry, isRepeated, isCancelled } = state.segment;
  return (machine ?? retry) === undefined && !isRepeated && !isCancelled;
}

/** Whether the run has pinned its versions, which it does once it is known to have a wait. */
export const isPinned = ({ saved }: Run): boolean =>
  saved.waiting?.programKey !== undefined || saved.request?.program !== undefined;

/**
 * The queue line of a run. The runs of one function or DAG share a line. Runs that have waited, for their
 * start or at a checkpoint, get separate lines, or a steady flow of new runs could keep them suspended.
 */
export function lineOf({ id }: Pick<Program, 'id'>, waiting?: Run['saved']['waiting']): string {
  if ((waiting?.segment ?? 1) > 1) return `${id}~`;
  return waiting?.startAtMs === undefined ? id : `${id}@`;
}

export const linesOf = ({ id }: Pick<Program, 'id'>): readonly string[] => [id, `${id}~`, `${id}@`];

export const idOfLine = (line: string): string => line.replace(/[~@]$/u, '');

export const lineOfRun = ({ program, saved }: Run): string => lineOf(program, saved.waiting);

export const originOfRun = ({ saved, program }: Run): RunOrigin => ({
  ...saved,
  program,
  arguments: saved.request?.arguments,
});
