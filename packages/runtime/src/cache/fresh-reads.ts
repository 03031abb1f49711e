/**
 * Guarantees that a fresh session sees everything committed before it began, at every consistency level.
 * Before the session first reads a key, the cache fetches the key from storage, and the session then requires
 * at least the fetched version. The rows of a query are read the same way.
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

/** The fetch of one key for a fresh session. The read that waited for it counts as a cache miss. */
export interface Refresh {
  readonly startedUs: number;
  /** The copy that the cache could have served before the fetch. */
  readonly localBefore: CapsuleOrAbsent | undefined;
  /** The arrival number that storage assigned to the request. */
  readonly arrival: number | undefined;
}

export type Refreshes = ReadonlyMap<Key, Refresh>;

/** Whether the session is fresh and has not yet fetched the key from storage. */
export function needsRefresh(session: Session, key: Key): boolean {
  if (session.isFresh !== true || session.reads.has(key)) return false;
  if (levelTraits[session.level].recordsReads) return true;
  return session.readRequirements.get(key)?.isCurrent !== true;
}

/**
 * Whether a query's row must be fetched. Storage matched the row by its newest value, and an older cached
 * copy might not match the query.
 */
const needsRefreshAsRow = (session: Session, key: Key): boolean =>
  !(levelTraits[session.level].repeatsReads && session.reads.has(key)) &&
  session.writes.get(key)?.kind !== 'register';

/**
 * Fetches the keys that need refreshing, then calls `then` with the message to serve. If a key cannot be
 * fetched, replies with the failure instead.
 */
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
    // Leave a damaged record for the read to handle, because the session's own write may replace it.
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
