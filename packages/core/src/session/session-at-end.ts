/**
 * Shrinks a finished session to the parts that its commit and its token need. A call may have read
 * hundreds of thousands of keys, while its token names only the last hundred.
 */
import { levelTraits } from '../base/consistency-level.ts';
import type { Key } from '../base/ids.ts';
import { type Dependencies, joinDependencies, NO_DEPENDENCIES } from '../clock/dependencies.ts';
import { lastEntries } from '../collections/grown-map.ts';
import { SEEN_KEYS_MAX } from './session-token.ts';
import type { Session } from './session.ts';

/** Whether the token needs more than the last reads, because the causal context does not record reads. */
export const reportsAllReads = ({ level, reads }: Session): boolean =>
  levelTraits[level].ordersPerKeyOnly && reads.size > SEEN_KEYS_MAX;

/**
 * A smaller session with the same token and commit. Not for a session that will be merged with another,
 * because a merge compares all reads.
 * @param unstable if {@link reportsAllReads}: the versions read that are not known to be covered
 * everywhere
 * @returns the session itself if nothing can be dropped
 */
export function sessionAtEnd(session: Session, unstable?: Dependencies): Session {
  const { reads, inheritedContext, writes } = session;
  if (levelTraits[session.level].validatesAll) return session;
  if (unstable === undefined && reportsAllReads(session)) return session;
  if (Math.max(reads.size, inheritedContext.size) <= SEEN_KEYS_MAX) return session;
  const lastReads = lastOf(reads, writes.keys());
  // Keys pinned ahead were never read, so the token would need earlier reads in their place.
  if (lastReads.values().some(({ isAhead }) => isAhead === true)) return session;
  return {
    ...session,
    reads: lastReads,
    inheritedContext: lastOf(inheritedContext, [...writes.keys(), ...lastReads.keys()]),
    causalContext: joinDependencies(session.causalContext, unstable ?? NO_DEPENDENCIES),
  };
}

/** The last entries, preceded by the entries of `keys`. */
function lastOf<T>(entries: ReadonlyMap<Key, T>, keys: Iterable<Key>): ReadonlyMap<Key, T> {
  if (entries.size <= SEEN_KEYS_MAX) return entries;
  const last = lastEntries(entries, SEEN_KEYS_MAX);
  const retained = new Map<Key, T>();
  for (const key of keys) {
    const entry = entries.get(key);
    if (entry !== undefined && !last.has(key)) retained.set(key, entry);
  }
  for (const [key, entry] of last) retained.set(key, entry);
  return retained;
}
