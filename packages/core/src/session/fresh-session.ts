/**
 * The session of an attempt that has seen nothing and continues nobody. Most calls begin with it, and those
 * that neither read nor write end with it, so it costs one object here and a word on a link.
 */
import { NO_DEPENDENCIES } from '../causality/dependencies.ts';
import type { InvocationId } from '../ids.ts';
import type { ConsistencyLevel } from './consistency-level.ts';
import type { Session } from './session.ts';

/** Steps of a session copy what they change ({@link Session}), so all sessions may share these. */
const NOTHING = new Map<never, never>();
const NOBODY: readonly never[] = [];

export const emptySession = (
  invocation: InvocationId,
  attempt: number,
  level: ConsistencyLevel,
): Session => ({
  invocation,
  attempt,
  level,
  reads: NOTHING,
  readRequirements: NOTHING,
  writes: NOTHING,
  causalContext: NO_DEPENDENCIES,
  inheritedContext: NO_DEPENDENCIES,
  participants: NOBODY,
});

export const isEmptySession = (session: Session): boolean =>
  session.reads.size === 0 &&
  session.writes.size === 0 &&
  session.causalContext.size === 0 &&
  session.readRequirements.size === 0 &&
  session.inheritedContext.size === 0 &&
  session.participants.length === 0 &&
  session.reportedBy === undefined;
