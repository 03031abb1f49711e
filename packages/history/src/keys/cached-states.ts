/**
 * Finds the states that caches hold among the recent merges of their key.
 */
import type { Key } from '@stormglass/core';
import type { BlockStore } from '../store/block-store.ts';
import { eventsOfKey, STALE_MS_MAX } from '../store/stored-events.ts';

/** A cache that is further behind gets no count. */
const MERGES_MAX = 500;

export interface CachedStatesQuery {
  readonly key: Key;
  /** The etags of the stored state, and of the others that caches hold. */
  readonly stored: string | undefined;
  readonly cached: readonly string[];
}

export interface CachedState {
  readonly preview: string | undefined;
  /** The states after this one, up to the stored one; `undefined` if that is not recorded. */
  readonly behind: number | undefined;
}

/** By etag. States that no recent traced merge has left are missing. */
export function findCachedStates(
  store: BlockStore,
  { key, stored, cached }: CachedStatesQuery,
  nowMs: number,
): ReadonlyMap<string, CachedState> {
  const blocks = { first: store.openAt(nowMs - STALE_MS_MAX), last: store.newest };
  const merges = eventsOfKey(store, 'change', key, blocks)
    .filter(({ kind }) => kind === 'storage.merged')
    .take(MERGES_MAX);
  const found = new Map<string, CachedState>();
  /** From the stored state back. */
  const states = new Set<string>();
  for (const { record } of merges) {
    const merge = record();
    if (merge.kind !== 'storage.merged' || merge.isReplica === true) continue;
    const { etag = '', preview, replaces = '' } = merge;
    if (etag === stored || states.size > 0) states.add(etag);
    const behind = states.size === 0 ? undefined : states.size - 1;
    if (cached.includes(etag)) found.set(etag, { preview, behind });
    else if (cached.includes(replaces) && states.size > 0)
      found.set(replaces, { preview: undefined, behind: states.size });
    if (cached.every((one) => found.get(one)?.preview !== undefined)) break;
  }
  return found;
}
