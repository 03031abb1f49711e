/**
 * The view of one run, which `RunFold` builds from its events.
 */
import type { ConsistencyLevel, NodeId } from '@stormglass/core';
import type { EventRecord } from '../events/runtime-event.ts';
import type { InvocationView } from './cluster-view.ts';

export type RecordOf<K extends EventRecord['kind']> = Extract<EventRecord, { readonly kind: K }>;
export type ReadRecord = RecordOf<'cache.read'>;
export type WriteRecord = RecordOf<'cache.write'>;
export type TriggerRecord = RecordOf<'function.triggered'>;
export type LogRecord = RecordOf<'log'>;
export type OmittedRecord = RecordOf<'events.omitted'>;

export type NodeStatus = 'waiting' | 'running' | 'succeeded' | 'failed' | 'cancelled' | 'skipped';

export interface NodeError {
  /** The slug of the problem, such as `function-failed`. */
  readonly type: string;
  readonly name: string;
  readonly message: string;
  readonly stack?: string | undefined;
  /** The key in the function's `files`, if the position is not in its source. */
  readonly file?: string | undefined;
  /** 1-based position in the user's source. */
  readonly line?: number | undefined;
  readonly column?: number | undefined;
}

/** A node's call or a nested one, as of its newest retry. */
export interface CallRun {
  /** For a nested call, its path. */
  readonly node: NodeId;
  /** `skipped`: the edges into it were not taken, or the invocation ended before its turn. */
  readonly status: NodeStatus;
  /** Absent if the invocation ended before its turn. */
  readonly skipped?: RecordOf<'function.skipped'> | undefined;
  /** One for each failure after which it was called again. */
  readonly retries?: readonly RecordOf<'function.retried'>[] | undefined;
  /** The length of the list that it goes through. */
  readonly items?: number | undefined;
  readonly function?: string | undefined;
  readonly worker?: string | undefined;
  readonly executor?: string | undefined;
  /** Microseconds since the cluster started. */
  readonly startedAt?: number | undefined;
  readonly durationUs?: number | undefined;
  /** Parameter → JSON text, cut by the server when long. */
  readonly arguments?: Readonly<Record<string, string>> | undefined;
  /** JSON text of the return value, truncated by the server when long. */
  readonly result?: string | undefined;
  /** A wait has ended without an answer, and has taken its edge for that. */
  readonly timedOut?: true | undefined;
  readonly error?: NodeError | undefined;
}

/** Reads, writes, logs and requests include those of the node's nested calls. */
export interface NodeRun extends CallRun {
  readonly attempt: number;
  /** Why there is more than one attempt. */
  readonly cause?: string | undefined;
  /** The nested calls that the trace has, at any depth, by path and in the order of their starts. */
  readonly nested?: ReadonlyMap<string, CallRun> | undefined;
  readonly reads: readonly ReadRecord[];
  readonly writes: readonly WriteRecord[];
  /** The node's writes that a failed call dropped, or a failed run discarded. Flushed writes are durable. */
  readonly uncommitted?: ReadonlySet<ReadRecord | WriteRecord> | undefined;
  readonly logs: readonly LogRecord[];
  /** Its requests to other services, in the order in which they ended. */
  readonly requests: readonly RecordOf<'fetch.finished'>[];
  /** Counts of the operations that the trace leaves out. */
  readonly omitted?: OmittedRecord | undefined;
  /** The results that arrived here, in order of arrival. */
  readonly triggeredBy: readonly TriggerRecord[];
  /** The results that this node sent on. */
  readonly triggers: readonly TriggerRecord[];
}

export interface InvocationSummary {
  readonly invocation: string;
  /** The DAG, or `function:<name>`. */
  readonly dag: string;
  /** Unknown if the fold began from an image. */
  readonly dagVersion?: number | undefined;
  readonly consistency: ConsistencyLevel;
  readonly status: InvocationView['status'];
  /** Absent in the first. */
  readonly segment?: number | undefined;
  /** The paths of the open waits, while the run is suspended. Its `status` stays `running`. */
  readonly waitsAt?: string[] | undefined;
  readonly attempt: number;
  /** Why the newest attempt exists, when it is not the first. */
  readonly cause?: string | undefined;
  /** Microseconds since the cluster started. */
  readonly startedAt: number;
  readonly durationUs?: number | undefined;
  readonly error?:
    | { readonly type: string; readonly detail: string; readonly node?: string | undefined }
    | undefined;
  /** The keys that the run has passed to `cloud.watch`. */
  readonly watched?: readonly string[] | undefined;
}

export interface RunView {
  /** `undefined` until an `invocation.started` record is folded. */
  readonly summary: InvocationSummary | undefined;
  /** The nodes that have a record in the newest attempt, and those that earlier segments have ended. */
  readonly nodes: ReadonlyMap<NodeId, NodeRun>;
}

export const hasEnded = (node: NodeStatus): boolean => node !== 'waiting' && node !== 'running';

/**
 * Infers the status of a node that has no end event. If the run succeeded, so did the node; otherwise the
 * node was cancelled or never started.
 */
export function statusAfter(run: InvocationView['status'], node: NodeStatus): NodeStatus {
  if (run === 'running' || hasEnded(node)) return node;
  if (run === 'succeeded') return 'succeeded';
  return node === 'running' ? 'cancelled' : 'skipped';
}

/** Applies {@link statusAfter} to a run that is known to have ended although its last events are missing. */
export function nodesAfter(
  run: InvocationView['status'] | 'suspended' | undefined,
  nodes: ReadonlyMap<NodeId, NodeRun>,
): ReadonlyMap<NodeId, NodeRun> {
  if (run === undefined || run === 'running' || run === 'suspended') return nodes;
  return new Map(
    [...nodes].map(([id, node]) => {
      const status = statusAfter(run, node.status);
      return [id, status === node.status ? node : { ...node, status }];
    }),
  );
}

export interface OutcomeCounts {
  readonly hit: number;
  readonly miss: number;
  readonly upstream: number;
  readonly write: number;
}

/** Totals the reads, by outcome, and the writes of these nodes. */
export function outcomeCountsOf(nodes: Iterable<Pick<NodeRun, 'reads' | 'writes'>>): OutcomeCounts {
  const counts = { hit: 0, miss: 0, upstream: 0, write: 0 };
  for (const { reads, writes } of nodes) {
    for (const { outcome } of reads) counts[outcome] += 1;
    counts.write += writes.length;
  }
  return counts;
}
