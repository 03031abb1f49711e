/**
 * What a trigger has to carry when it is known which keys can still be read (protocols.md 2.8): what
 * the session knows of those keys. The rest is for what the session writes and for its token, so
 * whoever leaves it out hands the whole session in elsewhere.
 */
import { levelTraits } from '../base/consistency-level.ts';
import type { Key, NodeId } from '../base/ids.ts';
import type { Session } from './session.ts';

/**
 * @param keys all that can be read from here on; nothing can be written
 * @param by the node that hands the whole session in
 * @returns the session itself when it knows of nothing but these keys and what it has read itself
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
