/**
 * Gives each store of a single server what only the journal has, and empties the journal. It may be
 * interrupted at any point, and then runs again. Nothing else may use the stores meanwhile.
 */
import type { StorageId } from '@stormglass/core';
import type { Store } from '../../ports/store.ts';
import { APPLIED_KEY, decodeJournalRecord, JOURNAL_PREFIX } from '../records/journal-record.ts';
import { readNumber } from '../records/number-record.ts';
import { LaggingStore } from './lagging-store.ts';

/**
 * Rejects with `StoreRefusal` if a store has no room.
 * @param stores the first has the journal
 * @param onDamaged is told of each store that a damaged record keeps from being whole, before anything
 * changes. If it returns, the replay goes on without that record.
 */
export async function replayJournal(
  stores: ReadonlyMap<StorageId, Store>,
  onDamaged: (storage: StorageId) => void,
): Promise<void> {
  const [first, ...others] = stores;
  if (first === undefined) return;
  const damaged: string[] = [];
  const range = { prefix: JOURNAL_PREFIX, limit: Number.MAX_SAFE_INTEGER };
  const records = await first[1].scan({ ...range, onDamaged: (key) => void damaged.push(key) });
  if (damaged.length > 0) onDamaged(first[0]);
  const followers = new Map<StorageId, { lagging: LaggingStore; applied: number | undefined }>();
  for (const [id, store] of others) {
    const applied = await readNumber(store, APPLIED_KEY, () => {
      if (records.length > 0) onDamaged(id);
      // A record that is applied twice could undo a later write.
      return Infinity;
    });
    followers.set(id, { lagging: new LaggingStore(store), applied });
  }
  for (const record of records) {
    const number = Number(record.key.slice(JOURNAL_PREFIX.length));
    for (const [id, key, bytes] of decodeJournalRecord(record.bytes)) {
      const follower = followers.get(id);
      if (number > (follower?.applied ?? 0)) follower?.lagging.note(key, bytes, number);
    }
  }
  for (const { lagging } of followers.values()) await lagging.catchUp();
  const keys = [...damaged, ...records.map(({ key }) => key)];
  if (keys.length > 0) await first[1].remove(keys);
  // The next journal counts from 1 again.
  for (const { lagging, applied } of followers.values())
    if (keys.length > 0 || applied !== undefined) await lagging.base.remove([APPLIED_KEY]);
}
