/**
 * What is left of a session when its attempt has ended: what it has written, what those writes depend on,
 * and what its token says. A call may have read hundreds of thousands of keys, and its token names the last
 * hundred.
 */
import { levelTraits } from '../base/consistency-level.ts';
import type { Key } from '../base/ids.ts';
import { type Dependencies, joinDependencies, NO_DEPENDENCIES } from '../clock/dependencies.ts';
import { lastEntries } from '../collections/grown-map.ts';
import { SEEN_KEYS_MAX } from './session-token.ts';
import type { Session } from './session.ts';

/** Whether its token says of every key that was read in which version, as nothing else does. */
export const reportsAllReads = ({ level, reads }: Session): boolean =>
  levelTraits[level].ordersPerKeyOnly && reads.size > SEEN_KEYS_MAX;

/**
 * With the same token and the same commit. Only for a session that is joined with no other one: what two
 * branches have read is compared.
 * @param unstable where {@link reportsAllReads}: the versions read
 * that are not known to be covered everywhere
 * @returns the session itself when it has no more than that
 */
export function sessionAtEnd(session: Session, unstable?: Dependencies): Session {
  const { reads, inheritedContext, writes } = session;
  if (unstable === undefined && reportsAllReads(session)) return session;
  if (Math.max(reads.size, inheritedContext.size) <= SEEN_KEYS_MAX) return session;
  const lastReads = lastOf(reads, writes.keys());
  // Nobody has read these, and others would have to be there for them.
  if (lastReads.values().some(({ isAhead }) => isAhead === true)) return session;
  return {
    ...session,
    reads: lastReads,
    inheritedContext: lastOf(inheritedContext, [...writes.keys(), ...lastReads.keys()]),
    causalContext: joinDependencies(session.causalContext, unstable ?? NO_DEPENDENCIES),
  };
}

/** Those that came last, and before them those of these keys. */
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
