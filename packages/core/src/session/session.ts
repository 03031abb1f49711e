/**
 * The session: what one attempt of one invocation has read and written, carried on every trigger
 * (protocols.md decision 4 and sections 2.5 and 2.7).
 */
import type { ConsistencyLevel } from '../base/consistency-level.ts';
import type { AttemptId, CacheId, InvocationId, Key, NodeId } from '../base/ids.ts';
import { type Dependencies, NO_DEPENDENCIES } from '../clock/dependencies.ts';
import type { VectorClock } from '../clock/vector-clock.ts';
import type { Capsule } from '../lattice/capsule.ts';

/** The version of a key that a read returned; the empty clock is ABSENT, which is a version too (T7). */
export interface SessionRead {
  readonly version: VectorClock;
  /** Caches that hold this version pinned for this attempt. */
  readonly holders: readonly CacheId[];
  /** Pinned before the attempt, and no function has read it: a put does not replace it. */
  readonly isAhead?: boolean | undefined;
}

/** A requirement on later reads of a key, from the dependencies of what was read. */
export interface ReadRequirement {
  readonly clock: VectorClock;
  /** Caches that can serve a version covering `clock` for this attempt. */
  readonly holders: readonly CacheId[];
}

export interface Session {
  readonly invocation: InvocationId;
  readonly attempt: number;
  readonly level: ConsistencyLevel;
  readonly reads: ReadonlyMap<Key, SessionRead>;
  readonly readRequirements: ReadonlyMap<Key, ReadRequirement>;
  /** The session's own writes, one capsule a key, not yet visible to anybody else. */
  readonly writes: ReadonlyMap<Key, Capsule>;
  /** What a new write of this session depends on: every version read or written so far. */
  readonly causalContext: Dependencies;
  /** What the sessions that this one continues have read or written of each key. */
  readonly inheritedContext: Dependencies;
  /** Caches that hold a pin for this attempt and have to be told when it ends. */
  readonly participants: readonly CacheId[];
  /**
   * Nodes upstream that have left something out of their triggers, and have told the scheduler the
   * whole. Absent when nothing was left out.
   */
  readonly reportedBy?: readonly NodeId[] | undefined;
  /**
   * Its commit dependencies: attempts whose writes it has read before they were durable. It commits after
   * them or with them, and not at all when one of them does not. Absent when there are none.
   */
  readonly commitsAfter?: readonly AttemptId[] | undefined;
}

/** Steps of a session copy what they change ({@link Session}), so all sessions may share these. */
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
  session.reportedBy === undefined;
