/**
 * The part of a session that storage validates at the commit (docs/internals/commits.md#validation).
 */
import { levelTraits } from '../base/consistency-level.ts';
import type { Key } from '../base/ids.ts';
import { type Dependencies, NO_DEPENDENCIES } from '../clock/dependencies.ts';
import { covers, type VectorClock } from '../clock/vector-clock.ts';
import { copyOfMap, entriesToJoin, joinEntries, writableMap } from '../collections/grown-map.ts';
import { versionOf } from '../lattice/capsule-view.ts';
import type { Capsule } from '../lattice/capsule.ts';
import { phantomOf, rangeVersionsOf } from './ranges.ts';
import { hasSeen } from './session-steps.ts';
import type { Session } from './session.ts';

type Validating = Pick<Session, 'level' | 'validated'>;

/** Whether the session's commit is validated. */
export const isValidating = ({ level, validated }: Validating): boolean =>
  validated !== undefined || levelTraits[level].validatesAll;

/**
 * Picks the stale version of two that a session has seen. Storage no longer has it, so validation will fail.
 */
const staler = (a: VectorClock, b: VectorClock): VectorClock => (covers(b, a) ? a : b);

/** Records that the key must still have this version at the commit. */
export function recordValidated(session: Session, key: Key, version: VectorClock): Session {
  const { validated = new Map<Key, VectorClock>() } = session;
  const before = validated.get(key);
  if (before !== undefined && staler(before, version) === before) return session;
  return { ...session, validated: writableMap(validated, false).set(key, version) };
}

/**
 * Records the version that has caused a `lattice-mismatch`, if the level validates all reads. A function that
 * catches the error has learned the key's kind, and may act on it after another run has deleted the key.
 */
export const recordMismatch = (session: Session, key: Key, version: VectorClock): Session =>
  levelTraits[session.level].validatesAll ? recordValidated(session, key, version) : session;

/** The `validated` of two merged sessions, as fields to spread over the first. */
export function validatedByEither(a: Session, b: Session): Pick<Session, 'validated'> {
  if (b.validated === undefined) return {};
  return { validated: a.validated ? joinEntries(a.validated, b.validated, staler) : b.validated };
}

/** Records that the call at `path` made the session's write to the key, if that key is validated. */
export function recordWriter(session: Session, key: Key, path: string): Session {
  const { level, validated, writtenBy } = session;
  const isValidated = levelTraits[level].validatesAll || validated?.has(key) === true;
  if (!isValidated || writtenBy?.get(key) === path) return session;
  const next = writtenBy === undefined ? new Map<Key, string>() : writableMap(writtenBy, false);
  return { ...session, writtenBy: next.set(key, path) };
}

/** The `writtenBy` of two merged sessions, as fields to spread over the first. The later write decides. */
export function writtenByEither(a: Session, b: Session): Pick<Session, 'writtenBy'> {
  if (b.writtenBy === undefined) return {};
  if (a.writtenBy === undefined) return { writtenBy: b.writtenBy };
  let joined: Map<Key, string> | undefined;
  for (const [key, path] of entriesToJoin(a.writtenBy, b.writtenBy)) {
    const other = a.writtenBy.get(key);
    if (other === path) continue;
    if (other === undefined || !covers(versionOf(a.writes.get(key)), versionOf(b.writes.get(key))))
      (joined ??= writableMap(a.writtenBy, false)).set(key, path);
  }
  return joined === undefined ? {} : { writtenBy: joined };
}

/** By key or range name, the version that storage must still have. `undefined` if the commit is not validated. */
export function versionsToValidate(session: Session): Dependencies | undefined {
  if (!isValidating(session)) return undefined;
  const { level, reads, ranges, validated = NO_DEPENDENCIES } = session;
  if (!levelTraits[level].validatesAll || (reads.size === 0 && ranges === undefined))
    return validated;
  const versions = copyOfMap(validated);
  for (const [key, { version, isAhead }] of reads) {
    if (isAhead !== true) versions.set(key, staler(validated.get(key) ?? version, version));
  }
  if (ranges !== undefined)
    for (const [name, version] of rangeVersionsOf(session)) versions.set(name, version);
  return versions;
}

/** Whether a session's own writes of a validated key are siblings, so that one would be lost. */
export const isPutSideBySide = (
  { level, validated }: Validating,
  key: Key,
  own: Capsule,
): boolean =>
  own.kind === 'register' &&
  own.writes.length > 1 &&
  (levelTraits[level].validatesAll || validated?.has(key) === true);

/**
 * Finds a key that `writer` wrote, and that `reader` read (directly or in a range) without seeing that write.
 */
function missedKeyOf(reader: Session, writer: Session): Key | undefined {
  for (const [key, written] of entriesToJoin(reader.writes, writer.writes)) {
    // A key that only the token has seen was not read by this run.
    const isRead =
      (reader.reads.has(key) || reader.validated?.has(key) === true) && hasSeen(reader, key);
    if (isRead && !covers(versionOf(reader.writes.get(key)), versionOf(written))) return key;
  }
  return phantomOf(reader, writer);
}

/**
 * At `serializable`, finds a key that proves that the branches have no serial order: each has read a key
 * without seeing the other's write. A read from before the branches split counts for both.
 */
export function crossedKeyOf(a: Session, b: Session): Key | undefined {
  if (!levelTraits[a.level].validatesAll || missedKeyOf(a, b) === undefined) return undefined;
  return missedKeyOf(b, a);
}

/** A validated key that the session's branches wrote concurrently, if there is one. */
export function sideBySideKeyOf(session: Session): Key | undefined {
  if (!isValidating(session)) return undefined;
  // Also search the writes, because large sessions are merged a few keys at a time, which does not set
  // `putSideBySide`.
  return (
    session.putSideBySide ??
    session.writes.entries().find(([key, own]) => isPutSideBySide(session, key, own))?.[0]
  );
}
