/**
 * Applies the journal's outstanding changes to each store of a single server, and empties the journal. A
 * replay that is interrupted at any point can safely run again. Nothing else may use the stores meanwhile.
 */
import type { StorageId } from '@stormglass/core';
import type { Store } from '../../ports/store.ts';
import { APPLIED_KEY, decodeJournalRecord, JOURNAL_PREFIX } from '../records/journal-record.ts';
import { readNumber } from '../records/number-record.ts';
import { LaggingStore } from './lagging-store.ts';
import type { Backlog, OutdatedChanges } from './outdated-changes.ts';

interface Follower extends Backlog {
  readonly changes: Map<string, Uint8Array | undefined>;
  readonly applied: number | undefined;
}

/**
 * Rejects with `StoreRefusal` if a store has no room.
 * @param stores the first store holds the journal
 * @param onDamaged called, before anything changes, for each store that a damaged record leaves incomplete.
 * If it returns, the replay continues without that record.
 * @param findOutdated returns the changes to skip, if something else may have written to the stores
 */
export async function replayJournal(
  stores: ReadonlyMap<StorageId, Store>,
  onDamaged: (storage: StorageId) => void,
  findOutdated?: (backlogs: ReadonlyMap<StorageId, Backlog>) => Promise<OutdatedChanges>,
): Promise<void> {
  const [first, ...others] = stores;
  if (first === undefined) return;
  const damaged: string[] = [];
  const range = { prefix: JOURNAL_PREFIX, limit: Number.MAX_SAFE_INTEGER };
  const records = await first[1].scan({ ...range, onDamaged: (key) => void damaged.push(key) });
  if (damaged.length > 0) onDamaged(first[0]);
  const followers = new Map<StorageId, Follower>();
  for (const [id, store] of others) {
    const applied = await readNumber(store, APPLIED_KEY, () => {
      if (records.length > 0) onDamaged(id);
      // Treat all records as applied, because applying a record twice could undo a later write.
      return Infinity;
    });
    followers.set(id, { store, changes: new Map(), applied });
  }
  let last = 0;
  for (const record of records) {
    last = Number(record.key.slice(JOURNAL_PREFIX.length));
    for (const [id, key, bytes] of decodeJournalRecord(record.bytes)) {
      const follower = followers.get(id);
      if (last > (follower?.applied ?? 0)) follower?.changes.set(key, bytes);
    }
  }
  const outdated = await findOutdated?.(followers);
  for (const [id, { store, changes }] of followers) {
    const lagging = new LaggingStore(store);
    for (const [key, bytes] of changes)
      if (outdated?.get(id)?.has(key) !== true) lagging.note(key, bytes, last);
    await lagging.catchUp();
  }
  const keys = [...damaged, ...records.map(({ key }) => key)];
  if (keys.length > 0) await first[1].remove(keys);
  // Reset the applied numbers, because the next journal counts from 1 again.
  for (const { store, applied } of followers.values())
    if (keys.length > 0 || applied !== undefined) await store.remove([APPLIED_KEY]);
}
