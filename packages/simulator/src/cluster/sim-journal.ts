/**
 * Reads a single server's disks through its journal, without the product's replay.
 */
import type { StorageId } from '@stormglass/core';
import { APPLIED_KEY, decodeJournalRecord, JOURNAL_PREFIX } from '@stormglass/runtime';
import { SimDisk } from '../world/sim-store.ts';

/** The disks as the next start would find them. */
export function replayed(disks: ReadonlyMap<StorageId, SimDisk>): ReadonlyMap<StorageId, SimDisk> {
  const [first] = disks.values();
  const records = [...(first?.entries ?? [])].filter(([key]) => key.startsWith(JOURNAL_PREFIX));
  const copies = new Map<StorageId, SimDisk>();
  for (const [id, { entries }] of disks) {
    const copy = new SimDisk();
    for (const [key, bytes] of entries) copy.entries.set(key, bytes);
    const applied = Number(String.fromCharCode(...(entries.get(APPLIED_KEY) ?? [])));
    for (const [name, record] of records) {
      if (Number(name.slice(JOURNAL_PREFIX.length)) <= applied) continue;
      for (const [, key, bytes] of decodeJournalRecord(record).filter(([node]) => node === id)) {
        if (bytes === undefined) copy.entries.delete(key);
        else copy.entries.set(key, bytes);
      }
    }
    copies.set(id, copy);
  }
  return copies;
}
