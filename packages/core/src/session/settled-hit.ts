/**
 * A settled hit is a read whose decision is the same for every session, so a cache can precompute it once per
 * version (docs/internals/protocol.md#read-rules). This is only a fast path: it must behave like `decideRead`
 * and `recordRead`.
 */
import type { ConsistencyLevel } from '../base/consistency-level.ts';
import type { CacheId, Key } from '../base/ids.ts';
import { covers, EMPTY_CLOCK, type VectorClock } from '../clock/vector-clock.ts';
import { writableMap } from '../collections/grown-map.ts';
import { dependencySetsOf, versionOf } from '../lattice/capsule-view.ts';
import type { CapsuleOrAbsent } from '../lattice/capsule.ts';
import type { ReadRule } from './read-decision.ts';
import { withMember } from './session-steps.ts';
import type { Session, SessionRead } from './session.ts';

/** The rule that serves a settled hit, at the levels that have such hits. */
export const settledRules: Readonly<Partial<Record<ConsistencyLevel, ReadRule>>> = {
  lww: 'lww/local',
  causal: 'causal/first-local',
  serializable: 'causal-cut/first-local',
};

/** Whether nothing in the session bears on a read of the key. */
export const isNewToSession = (session: Session, key: Key): boolean =>
  !session.writes.has(key) && !session.readRequirements.has(key) && !session.reads.has(key);

/**
 * Whether a causal read of this version adds nothing to a session's requirements and causal context. That
 * stays true, because stability is permanent.
 * @param stable the key's stable clock
 */
export function isSettled(capsule: CapsuleOrAbsent, stable: VectorClock | undefined): boolean {
  if (capsule === 'absent') return true;
  if (!covers(stable ?? EMPTY_CLOCK, versionOf(capsule))) return false;
  return dependencySetsOf(capsule).every(({ size }) => size === 0);
}

/** Records the first read of a settled version, in a session that comes from `writableSession`. */
export function recordSettledRead(
  session: Session,
  key: Key,
  read: SessionRead,
  self: CacheId,
): Session {
  const reads = writableMap(session.reads, true).set(key, read);
  if (reads === session.reads && session.participants.includes(self)) return session;
  return { ...session, reads, participants: withMember(session.participants, self) };
}
