/**
 * Shrinks the session that a trigger carries to the keys that can still be read downstream. The commit and
 * the token need the rest, so the sending node reports the whole session to the scheduler.
 */
import { levelTraits } from '../base/consistency-level.ts';
import type { Key, NodeId } from '../base/ids.ts';
import type { Session } from './session.ts';

/**
 * @param keys all keys that downstream nodes can read; those nodes cannot write
 * @param by the node that reports the whole session
 * @returns the session itself if it concerns only `keys` and keys that it has read
 */
export function sessionForKeys(session: Session, keys: ReadonlySet<Key>, by: NodeId): Session {
  const {
    level,
    reads,
    readRequirements,
    writes,
    causalContext,
    inheritedContext,
    reportedBy = [],
  } = session;
  const isRetained = (key: Key): boolean => keys.has(key) || reads.has(key);
  const isWhole =
    [readRequirements, causalContext, inheritedContext].every((entries) =>
      [...entries.keys()].every(isRetained),
    ) && [...writes.keys()].every((key) => keys.has(key));
  if (isWhole) return session;
  return {
    ...session,
    reads: levelTraits[level].repeatsReads ? reads : onlyOf(reads, keys),
    readRequirements: onlyOf(readRequirements, keys),
    writes: onlyOf(writes, keys),
    causalContext: onlyOf(causalContext, keys),
    inheritedContext: onlyOf(inheritedContext, keys),
    reportedBy: [...new Set([...reportedBy, by])].toSorted(),
  };
}

const onlyOf = <T>(entries: ReadonlyMap<Key, T>, keys: ReadonlySet<Key>): ReadonlyMap<Key, T> =>
  new Map([...entries].filter(([key]) => keys.has(key)));
