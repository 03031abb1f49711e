/**
 * Lets a fresh session see all that was committed before it began, at every level. Before its first read of a
 * key the cache fetches that key, and the session then requires the version that has come. The rows of
 * a query are read in the same way.
 */
import {
  type CapsuleOrAbsent,
  EMPTY_CLOCK,
  type Failure,
  type Key,
  levelTraits,
  type Session,
  withRequirement,
} from '@stormglass/core';
import type { MessageOf } from '../protocol/role-message.ts';
import type { CacheState } from './cache-state.ts';
import { storageTimeout } from './failures.ts';

/** The fetch of one key for a fresh session. The read that has waited for it is a miss. */
export interface Refresh {
  readonly startedUs: number;
  /** The cache's live copy before the fetch. */
  readonly localBefore: CapsuleOrAbsent | undefined;
  /** The number that storage gave the request. */
  readonly arrival: number | undefined;
}

export type Refreshes = ReadonlyMap<Key, Refresh>;

/** Whether the session is fresh, and has not had the key from storage. */
export function needsRefresh(session: Session, key: Key): boolean {
  if (session.isFresh !== true || session.reads.has(key)) return false;
  if (levelTraits[session.level].recordsReads) return true;
  return session.readRequirements.get(key)?.isCurrent !== true;
}

/** Storage has found the row by its newest value, which an older copy need not match. */
const needsRefreshAsRow = (session: Session, key: Key): boolean =>
  !(levelTraits[session.level].repeatsReads && session.reads.has(key)) &&
  session.writes.get(key)?.kind !== 'register';

/** Calls `then` with the message to serve, unless a key cannot be fetched: that is answered here. */
export function withFreshKeys<Message extends MessageOf<'cache.get' | 'cache.pin'>>(
  state: CacheState,
  message: Message,
  then: (message: Message, refreshes?: Refreshes) => void,
): void {
  const { fetches, versions, ports, storeTimeoutMs } = state;
  let { session } = message;
  const isOfQuery = message.type === 'cache.get' && message.isOfQuery === true;
  const needsFetch = isOfQuery ? needsRefreshAsRow : needsRefresh;
  const awaited = new Set(message.keys.filter((key) => needsFetch(session, key)));
  if (awaited.size === 0) {
    then(message);
    return;
  }
  const refuse = (failure: Failure): void => {
    cancel();
    awaited.clear();
    const { from, request } = message;
    ports.transport.send(from, { type: 'cache.get-result', request, found: [], session, failure });
  };
  const cancel = fetches.startTimeout(() =>
    refuse(storageTimeout([...awaited][0] ?? '', storeTimeoutMs)),
  );
  const refreshes = new Map<Key, Refresh>();
  const onFetched = (key: Key, refresh: Refresh, failure: Failure | undefined): void => {
    if (!awaited.delete(key)) return;
    refreshes.set(key, refresh);
    // The session's own write may replace a damaged record, so the read decides about that.
    if (failure !== undefined && failure.type !== 'damaged-record') {
      refuse(failure);
      return;
    }
    session = withRequirement(session, key, versions.peek(key)?.version ?? EMPTY_CLOCK, true);
    if (awaited.size > 0) return;
    cancel();
    then({ ...message, session }, refreshes);
  };
  const startedUs = ports.clock.nowUs();
  for (const key of [...awaited]) {
    const localBefore = state.localOf(key, versions.peek(key), session.level);
    fetches.addAgain(
      key,
      (arrival, failure) => onFetched(key, { startedUs, localBefore, arrival }, failure),
      message.trace,
    );
  }
  fetches.send();
}
