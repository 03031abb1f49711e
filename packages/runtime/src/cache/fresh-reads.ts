/**
 * Lets a fresh session see all that was committed before it began, at every level. Before its first read of a
 * key the cache fetches that key, and the session then requires the version that has come.
 */
import {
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

/** Whether the session is fresh, and has not had the key from storage. */
export function needsRefresh(session: Session, key: Key): boolean {
  if (session.isFresh !== true || session.reads.has(key)) return false;
  return levelTraits[session.level].recordsReads || !session.readRequirements.has(key);
}

/** Calls `then` with the message to serve, unless a key cannot be fetched: that is answered here. */
export function withFreshKeys<Message extends MessageOf<'cache.get' | 'cache.pin'>>(
  { fetches, versions, ports, storeTimeoutMs }: CacheState,
  message: Message,
  then: (message: Message) => void,
): void {
  let { session } = message;
  const awaited = new Set(message.keys.filter((key) => needsRefresh(session, key)));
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
  const onFetched = (key: Key, failure: Failure | undefined): void => {
    if (!awaited.delete(key)) return;
    // The session's own write may replace a damaged record, so the read decides about that.
    if (failure !== undefined && failure.type !== 'damaged-record') {
      refuse(failure);
      return;
    }
    session = withRequirement(session, key, versions.peek(key)?.version ?? EMPTY_CLOCK);
    if (awaited.size > 0) return;
    cancel();
    then({ ...message, session });
  };
  for (const key of [...awaited])
    fetches.addAnew(key, (_, failure) => onFetched(key, failure), message.trace);
  fetches.send();
}
