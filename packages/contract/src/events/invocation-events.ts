/**
 * An attempt of an invocation was placed; its commit was refused; an invocation ended. Emitted by the
 * scheduler. The controller tells that a run is suspended or resumed.
 */
import * as z from 'zod';
import { allLevels } from '@stormglass/core';
import { line, ofNode, ofInvocation, segment } from './envelope.ts';
import { openWait } from '../values/open-wait.ts';
import { versionVector } from '../values/version-vector.ts';

export const invocationStarted = z.object({
  kind: z.literal('invocation.started'),
  ...ofInvocation,
  /** The DAG; `function:<name>` for a single function; `dry-run:<name>` for a dry run of a DAG. */
  dag: z.string(),
  dagVersion: z.number(),
  consistency: z.enum(allLevels),
  /** `machine` is the lender of a lent worker. Other workers run on the machine that has the run. */
  schedule: z.record(
    z.string(),
    z.object({ worker: z.string(), executor: z.string(), machine: z.string().optional() }),
  ),
  /** Why this attempt exists, when it is not the first. */
  cause: z.string().optional(),
  /** Nodes of the previous attempt whose result or restart request had reached the scheduler. */
  heardFrom: z.array(z.string()).optional(),
  /** Set if the run waited for locks before this attempt. */
  lock: z
    .object({
      /** The contended key, or the prefix of a contended range. */
      key: z.string(),
      waitedUs: z.number(),
      /** The runs that queue for the key do not write it, so they could read it with `{ shared: true }`. */
      isOnlyRead: z.boolean().optional(),
    })
    .optional(),
  /** The request's header of W3C Trace Context. */
  traceparent: z.string().optional(),
  /**
   * The settings that a replay has to repeat, as JSON text of no public format. Absent if all are defaults.
   */
  settings: z.string().optional(),
});

/** The attempt has lost its validation. Nothing of it is committed. */
export const commitRefused = z.object({
  kind: z.literal('commit.refused'),
  ...ofInvocation,
  key: z.string(),
  /** The version that the attempt saw; absent if it only merged into the key. */
  read: versionVector.optional(),
  /** The durable version at the key's owner. */
  found: versionVector,
  /** The key has another version, a write of it is in progress, or another run has locked it. */
  because: z.enum(['changed', 'prepared', 'locked']),
  /**
   * The conflict is about a range that a run has queried or listed. `key` is its prefix if no key is known.
   */
  isPhantom: z.boolean().optional(),
});

/** `cloud.commit()` has made the run's writes so far durable. The run continues, and never runs again. */
export const invocationCommitted = z.object({
  kind: z.literal('invocation.committed'),
  ...ofNode,
  /** How many keys it has written. */
  writes: z.number(),
  /** How many starts, resumes and cancellations it has asked for. */
  starts: z.number(),
  line,
});

/** The segment has committed its checkpoint. */
export const invocationSuspended = z.object({
  kind: z.literal('invocation.suspended'),
  invocation: z.string(),
  segment,
  /** The first hundred of all that are open. */
  waits: z.array(openWait),
});

/** A wait has ended. `segment` is the one that gets its result. */
export const invocationResumed = z.object({
  kind: z.literal('invocation.resumed'),
  invocation: z.string(),
  segment,
  node: z.string(),
  by: z.enum(['request', 'link', 'timeout']),
  /** The run that has called `cloud.resume`. `by` is then `request`. */
  caller: z.string().optional(),
  /** The named token that has sent the request. */
  actor: z.string().optional(),
});

export const invocationFinished = z.object({
  kind: z.literal('invocation.finished'),
  invocation: z.string(),
  segment,
  status: z.enum(['succeeded', 'failed', 'cancelled']),
  durationUs: z.number(),
  attempts: z.number(),
  /** Unless the invocation succeeded: the nodes whose result or failure had reached the scheduler. */
  heardFrom: z.array(z.string()).optional(),
  /** The slug and sentence of the problem, when the invocation failed. */
  error: z.object({ type: z.string(), detail: z.string(), node: z.string().optional() }).optional(),
  /** A controller tells this failure after a crash, which may have taken the events of unsafe requests. */
  mayLackRequests: z.boolean().optional(),
  /** The run has succeeded, but `rollbackOn4xx` has dropped the writes that it had not committed yet. */
  dropped: z.boolean().optional(),
  /** The keys that a successful run has passed to `cloud.watch`. */
  watched: z.array(z.string()).optional(),
  /**
   * For a rerun of a failed run: the outcomes that its last segment began with, as JSON text of no public
   * format. Empty if they take more than 256 KB, and absent if there were none.
   */
  given: z.string().optional(),
  /** For a retry of a failed run: the keys that its family has sent, as JSON text of no public format. */
  family: z.string().optional(),
  /** For a handler with the port `requests`, as JSON text of no public format. Empty if it is not kept. */
  requestLog: z.string().optional(),
  /** For a retry: the keyed requests that it may repeat, as JSON text of no public format. */
  keyedRequests: z.string().optional(),
});
