/**
 * Which copy of a key a cache has for a session, without asking anybody.
 */
import { toVersionVector } from '@stormglass/contract';
import {
  covers,
  etagOf,
  type Key,
  requiredVersionOf,
  type Session,
  versionOf,
} from '@stormglass/core';
import type { MessageOf } from '../protocol/role-message.ts';
import type { CacheState } from './cache-state.ts';

/** Whether the live copy covers the version that the session requires. */
export const isCached = (state: CacheState, key: Key, session: Session): boolean => {
  const local = state.localOf(key, state.versions.peek(key), session.level);
  if (local === undefined) return false;
  const need = requiredVersionOf(session, key);
  return need.size === 0 || covers(versionOf(local), need);
};

export function answerPeek(
  state: CacheState,
  { key, from, request }: MessageOf<'cache.peek'>,
): void {
  const latest = state.versions.peek(key)?.latest ?? 'absent';
  const held =
    latest === 'absent'
      ? undefined
      : { etag: etagOf(latest), version: toVersionVector(versionOf(latest)) };
  state.ports.transport.send(from, { type: 'peeked', request, held });
}
