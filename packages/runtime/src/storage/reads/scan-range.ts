/**
 * Reads a range of a keyspace from the store, in key order and page by page. Skips deleted and overdue keys.
 */
import {
  type Capsule,
  type CapsuleOrAbsent,
  compareTexts,
  isDeleted,
  isOverdue,
  type Key,
} from '@stormglass/core';
import { memoryBytesOf } from '../../encoding/capsule-size.ts';
import type { Store, StoreEntry, StoreRange } from '../../ports/store.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import { parseStoreKey, storeKeyOf } from '../records/store-key.ts';

export interface ScannedRange {
  readonly entries: readonly [Key, Capsule][];
  /** False if `limit` or the size of the values truncated the result, which is not empty then. */
  readonly complete: boolean;
}

/** Limits for one page of the scan. */
const STEP = { limit: 100, bytesMax: 1024 * 1024 };

/** A result ends with the value that reaches this size: all its values are in memory together. */
export const RESULT_BYTES_MAX = 8 * 1024 * 1024;

export interface ScanRangeOptions {
  readonly store: Store;
  readonly nowMs: number;
  /** The key's durable value, if it is in memory. */
  readonly known: (storeKey: string) => CapsuleOrAbsent | undefined;
  /** Keys whose delete the store may already show, although the delete is not durable. */
  readonly leaving: () => readonly string[];
  /** `undefined` if the entry is not the whole value. */
  readonly decode: (entry: StoreEntry) => CapsuleOrAbsent | undefined;
  readonly load: (storeKey: string) => Promise<CapsuleOrAbsent>;
}

/** Adds to a page the `leaving` keys that fall in its range. */
function withLeaving(
  found: readonly StoreEntry[],
  leaving: readonly string[],
  { prefix, after = '' }: Pick<StoreRange, 'prefix' | 'after'>,
): readonly StoreEntry[] {
  if (leaving.length === 0) return found;
  const last = found.at(-1)?.key;
  const listed = new Set(found.map(({ key }) => key));
  const dropped = leaving.filter(
    (key) => key.startsWith(prefix) && key > after && key <= (last ?? key) && !listed.has(key),
  );
  return [...found, ...dropped.map((key) => ({ key, bytes: new Uint8Array() }))].toSorted((a, b) =>
    compareTexts(a.key, b.key),
  );
}

export const scanRange = async (
  range: Pick<MessageOf<'storage.scan'>, 'keyspace' | 'prefix' | 'after' | 'limit'>,
  { store, nowMs, known, leaving, decode, load }: ScanRangeOptions,
): Promise<ScannedRange> => {
  const { keyspace, limit } = range;
  const prefix = storeKeyOf(keyspace, range.prefix);
  const entries: [Key, Capsule][] = [];
  let bytes = 0;
  let after = range.after === undefined ? undefined : storeKeyOf(keyspace, range.after);
  // Holds the values, which could be evicted before the page is processed.
  const inMemory = new Map<string, CapsuleOrAbsent>();
  const isKnown = (storeKey: string): boolean => {
    const capsule = known(storeKey);
    if (capsule !== undefined) inMemory.set(storeKey, capsule);
    return capsule !== undefined;
  };
  for (;;) {
    inMemory.clear();
    const left = limit + 1 - entries.length;
    const limitOfStep = Math.min(left, STEP.limit);
    const found = await store.scan({ prefix, after, ...STEP, limit: limitOfStep, isKnown });
    for (const entry of withLeaving(found, leaving(), { prefix, after })) {
      const capsule =
        inMemory.get(entry.key) ?? known(entry.key) ?? decode(entry) ?? (await load(entry.key));
      if (capsule === 'absent' || isDeleted(capsule) || isOverdue(capsule, nowMs)) continue;
      if (entries.length === limit) return { entries, complete: false };
      entries.push([parseStoreKey(entry.key).key, capsule]);
      bytes += memoryBytesOf(capsule);
      if (bytes >= RESULT_BYTES_MAX) return { entries, complete: false };
    }
    after = found.at(-1)?.key;
    if (after === undefined) return { entries, complete: true };
  }
};
