/**
 * A node started, finished, is retried, was skipped, or triggered the next node. Emitted by executors.
 */
import * as z from 'zod';
import { versionVector, versionVectors } from '../values/version-vector.ts';
import { ofInvocation, ofNode } from './envelope.ts';

/** Counts the retries of a call, from 1; absent for the first call. */
const retry = z.number().optional();

export const functionStarted = z.object({
  kind: z.literal('function.started'),
  ...ofNode,
  function: z.string(),
  /** JSON text of each argument, cut at {@link PREVIEW_LENGTH_MAX} characters. */
  arguments: z.record(z.string(), z.string()).optional(),
  retry,
  /** The node runs this sub-DAG, which `function` names too. */
  dag: z.string().optional(),
  /** The length of the list that the node goes through. */
  items: z.number().optional(),
  /** Nothing runs: the outcome is a mock, that of an earlier run, or the value of a wait. */
  given: z.literal(true).optional(),
});

export const functionFinished = z.object({
  kind: z.literal('function.finished'),
  ...ofNode,
  function: z.string(),
  status: z.enum(['succeeded', 'failed', 'cancelled']),
  durationUs: z.number(),
  /** JSON text of the result, cut at {@link PREVIEW_LENGTH_MAX} characters. */
  result: z.string().optional(),
  error: z
    .object({
      type: z.string(),
      name: z.string(),
      message: z.string(),
      code: z.string().optional(),
      stack: z.string().optional(),
      file: z.string().optional(),
      line: z.number().optional(),
      column: z.number().optional(),
    })
    .optional(),
  retry,
  /**
   * The function's readings of the clock, up to the 64th change: each time in milliseconds since 1970,
   * and how many readings in a row gave it.
   */
  clock: z
    .array(z.tuple([z.number(), z.number()]).readonly())
    .readonly()
    .optional(),
  /** The function may have drawn UUIDs or random numbers, which are derived from the run's seed. */
  usedSeed: z.literal(true).optional(),
  /** A wait has timed out, and takes its edges for that. */
  timedOut: z.literal(true).optional(),
  /** The attempt has dropped the writes that were made at this path or below it, apart from `flushed`. */
  dropped: z.literal(true).optional(),
  /** With `dropped`: the versions that flushes have made durable. */
  flushed: versionVectors.optional(),
});

export const functionSkipped = z.object({
  kind: z.literal('function.skipped'),
  ...ofNode,
  /**
   * `no-edge-taken`, `no-after-edge-taken`, `not-rerun`, `missing-parameter` with `parameter`, or
   * `required-edge-not-taken` with the node that the edge comes `from`.
   */
  because: z.string(),
  parameter: z.string().optional(),
  from: z.string().optional(),
});

/** A call has failed, and is made again after `delayMs`. */
export const functionRetried = z.object({
  kind: z.literal('function.retried'),
  ...ofNode,
  /** Counts from 1. */
  retry: z.number(),
  delayMs: z.number(),
  error: z.object({ type: z.string(), name: z.string(), message: z.string() }),
});

/** A call of `cloud.start`, `cloud.resume` or `cloud.cancel`. It takes effect when its run commits. */
export const functionDeferred = z.object({
  kind: z.literal('function.deferred'),
  ...ofNode,
  operation: z.enum(['start', 'resume', 'cancel']),
  /** The function or DAG to start, or the id of the run to signal, or its DAG and name as JSON text. */
  target: z.string(),
  /**
   * JSON text of each argument of a start, cut like those of a call. A resume has its value under the name of
   * its wait.
   */
  arguments: z.record(z.string(), z.string()),
  /** The time for which a start is planned, as the function gave it. */
  startAt: z.string().optional(),
  /** A cancellation also applies to a failed run. */
  takesFailed: z.literal(true).optional(),
});

/** The session metadata that travels to the next node. */
export const functionTriggered = z.object({
  kind: z.literal('function.triggered'),
  ...ofInvocation,
  worker: z.string(),
  executor: z.string().optional(),
  from: z.string(),
  to: z.string(),
  bytes: z.number(),
  readSet: z.record(z.string(), z.object({ version: versionVector, cache: z.string() })),
  dependencies: versionVectors,
  /** The uncommitted writes that the trigger carries; omitted if there are none. */
  writes: versionVectors.optional(),
  /** The total, if `writes` is truncated. */
  writeCount: z.number().optional(),
  /** Whether an edge between the two nodes is taken. If absent, all are. */
  taken: z.boolean().optional(),
  /** With `taken`: the indices of the taken edges among those of the DAG. */
  edges: z.array(z.number()).optional(),
});

export const PREVIEW_LENGTH_MAX = 2_000;
