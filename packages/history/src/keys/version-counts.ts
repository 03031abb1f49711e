/**
 * How many versions of some keys the history has.
 */
import { COUNTED_VERSIONS_MAX } from '@stormglass/contract';
import type { Key } from '@stormglass/core';
import type { BlockStore } from '../store/block-store.ts';
import { eventsOfKey, searchDeadline } from '../store/stored-events.ts';

/** The counts by key. The keys for which the time has not sufficed are left out. */
export function countKeyVersions(
  store: BlockStore,
  keys: readonly Key[],
): ReadonlyMap<Key, number> {
  const isLate = searchDeadline();
  const last = store.openAt(Infinity);
  const counts = new Map<Key, number>();
  for (const key of keys) {
    let count = 0;
    // A version whose own write is gone is known from the run that has read and replaced it.
    let hasEarlier = false;
    for (const event of eventsOfKey(store, 'change', key, { last })) {
      if (isLate()) return counts;
      const record = event.kind === 'storage.merged' ? event.record() : undefined;
      if (record?.kind !== 'storage.merged' || record.etag === record.replaces) continue;
      count += 1;
      hasEarlier = record.replaces !== undefined && record.invocation !== undefined;
      if (count === COUNTED_VERSIONS_MAX) break;
    }
    counts.set(key, Math.min(count + Number(hasEarlier), COUNTED_VERSIONS_MAX));
  }
  return counts;
}
