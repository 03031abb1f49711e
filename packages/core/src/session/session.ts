/**
 * The session: the reads and writes of one attempt of one invocation, carried on every trigger
 * (docs/internals/protocol.md#sessions).
 */
import type { RunAddress } from '../dag/run-name.ts';
import type { ConsistencyLevel } from '../base/consistency-level.ts';
import type { AttemptId, CacheId, EncodedValue, InvocationId, Key, NodeId } from '../base/ids.ts';
import { type Dependencies, NO_DEPENDENCIES } from '../clock/dependencies.ts';
import type { VectorClock } from '../clock/vector-clock.ts';
import type { Capsule } from '../lattice/capsule.ts';

/** The content of a session token: the versions that a session passes on to the next. */
export interface SessionToken {
  /** The versions that the next session's reads must cover at the causal levels. */
  readonly causalContext: Dependencies;
  /** The versions that the session itself has read or written. */
  readonly seen: Dependencies;
}

/** The version of a key that a read returned. The empty clock means absent, which is a version too (T7). */
export interface SessionRead {
  readonly version: VectorClock;
  /** Caches that hold this version pinned for this attempt. */
  readonly holders: readonly CacheId[];
  /** Pinned before the attempt began and not yet read by a function, so a put does not replace it. */
  readonly isAhead?: boolean | undefined;
}

/** A requirement on later reads of a key, from the dependencies of what was read. */
export interface ReadRequirement {
  readonly clock: VectorClock;
  /** Caches that can serve a version covering `clock` for this attempt. */
  readonly holders: readonly CacheId[];
  /**
   * `clock` covers a version that storage had at some point during this attempt. A requirement from a token
   * may be older.
   */
  readonly isCurrent?: true;
}

/** A `cloud.start` that waits for the session's commit. */
export interface Start {
  /** The name of a function or, if there is no such function, of a DAG. */
  readonly name: string;
  readonly values: ReadonlyMap<string, EncodedValue>;
  /** Milliseconds since 1970. */
  readonly atMs?: number | undefined;
  /** `atMs` is so far ahead that the run begins a new chain of starts. */
  readonly isAhead?: boolean | undefined;
  /** Milliseconds since 1970. */
  readonly sentAtMs?: number | undefined;
}

/** A `cloud.resume` or `cloud.cancel` that waits for the session's commit. */
export interface Signal {
  /** The target run's id. Empty if the target is given by `address`. */
  readonly run: InvocationId;
  readonly address?: RunAddress | undefined;
  /** Milliseconds since 1970. */
  readonly sentAtMs?: number | undefined;
  /** The path of a wait, and its result. Absent for a cancellation. */
  readonly resume?: { readonly node: string; readonly value: EncodedValue } | undefined;
  /** The cancellation also applies to a run that has already failed. */
  readonly takesFailed?: boolean | undefined;
  /** The path and the worker of the call that sent the signal. */
  readonly call: { readonly node: string; readonly worker: string };
}

/** The part of a session that survives a failed call: everything that was read or flushed. */
export interface Lasting {
  readonly writes: ReadonlyMap<Key, Capsule>;
  readonly causalContext: Dependencies;
  readonly starts?: Session['starts'];
}

/**
 * By key, the tag of the value that was read, or `''` if it had none. `null` stands for a key that the run
 * has also written.
 */
export type WatchGrounds = ReadonlyMap<Key, string | null>;

export interface Session {
  readonly invocation: InvocationId;
  readonly attempt: number;
  readonly level: ConsistencyLevel;
  readonly reads: ReadonlyMap<Key, SessionRead>;
  readonly readRequirements: ReadonlyMap<Key, ReadRequirement>;
  /** The session's uncommitted writes, one capsule a key. */
  readonly writes: ReadonlyMap<Key, Capsule>;
  /** The dependencies of the session's next write: every version read or written so far. */
  readonly causalContext: Dependencies;
  /** The versions that earlier sessions read or wrote, as their token records them. */
  readonly inheritedContext: Dependencies;
  /** Caches that hold a pin for this attempt and must be notified when it ends. */
  readonly participants: readonly CacheId[];
  /**
   * Upstream nodes that shrank the session in their triggers and reported the whole session to the
   * scheduler. Absent if nothing was left out.
   */
  readonly reportedBy?: readonly NodeId[] | undefined;
  /**
   * Commit dependencies: attempts whose writes this session read before they were durable. The session
   * commits with or after them, and its commit fails if any of theirs fails. Absent if there are none.
   */
  readonly commitsAfter?: readonly AttemptId[] | undefined;
  /** Present while a node runs whose writes may be dropped; see `droppable`. */
  readonly lasting?: Lasting | undefined;
  /**
   * Versions that the commit validates in addition to `reads`: the keys of `cloud.update`, and at
   * `serializable` the keys that were put without being read or caused a `lattice-mismatch`. Absent if there
   * are none.
   */
  readonly validated?: ReadonlyMap<Key, VectorClock> | undefined;
  /** For each validated key, the path of the call that made the session's latest write to it. */
  readonly writtenBy?: ReadonlyMap<Key, string> | undefined;
  /** At `serializable`, the version of each range that was queried or listed. Absent if there are none. */
  readonly ranges?: ReadonlyMap<string, VectorClock> | undefined;
  /**
   * A validated key that two branches used in a way that fits no serial order. The attempt must not commit.
   */
  readonly putSideBySide?: Key | undefined;
  /**
   * Pending starts and signals, by the id of the new run. They commit or are dropped together with `writes`.
   * Absent if there are none.
   */
  readonly starts?: ReadonlyMap<InvocationId, Start | Signal> | undefined;
  /** The keys passed to `cloud.watch`, without their space. A failed call's keys are dropped. */
  readonly watched?: readonly Key[] | undefined;
  /** At an endpoint that streams: what was read, on which the permission to watch may rest. */
  readonly grounds?: WatchGrounds | undefined;
  /** The receipts of its calls' keyed requests and listed pages. They are dropped with `writes`. */
  readonly receipts?: ReadonlyMap<string, true> | undefined;
  /** The session sees all that was committed before it began: its first access to a key asks storage. */
  readonly isFresh?: boolean | undefined;
}

/** Session steps copy the maps that they change, so all empty sessions can share these constants. */
const EMPTY_MAP = new Map<never, never>();
const EMPTY_LIST: readonly never[] = [];

/** The session of an attempt without a token. Most calls begin with it, so links encode it compactly. */
export const emptySession = (
  invocation: InvocationId,
  attempt: number,
  level: ConsistencyLevel,
): Session => ({
  invocation,
  attempt,
  level,
  reads: EMPTY_MAP,
  readRequirements: EMPTY_MAP,
  writes: EMPTY_MAP,
  causalContext: NO_DEPENDENCIES,
  inheritedContext: NO_DEPENDENCIES,
  participants: EMPTY_LIST,
});

export const isEmptySession = (session: Session): boolean =>
  session.reads.size === 0 &&
  session.writes.size === 0 &&
  session.causalContext.size === 0 &&
  session.readRequirements.size === 0 &&
  session.inheritedContext.size === 0 &&
  session.participants.length === 0 &&
  session.reportedBy === undefined &&
  session.validated === undefined &&
  session.ranges === undefined &&
  session.starts === undefined &&
  session.receipts === undefined &&
  session.watched === undefined &&
  session.grounds === undefined;

/** Whether the session has something to commit. */
export const hasChanges = ({ writes, starts }: Session): boolean =>
  writes.size > 0 || (starts?.size ?? 0) > 0;
