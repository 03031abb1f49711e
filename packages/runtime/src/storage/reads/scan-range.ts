/**
 * Reads a range of a keyspace from the store, in key order and page by page. Skips deleted and expired keys.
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

export interface ScannedRange<Value> {
  readonly entries: [Key, Value][];
  /** False if `limit` or the size of the values truncated the result. A truncated result is never empty. */
  readonly complete: boolean;
}

/** Limits for one page of the scan. */
const STEP = { limit: 100, bytesMax: 1024 * 1024 };
const STEP_OF_NAMES = { limit: 1_000, isKeysOnly: true };

/**
 * A result ends with the value at which its total size reaches this limit, because all its values are in
 * memory together.
 */
export const RESULT_BYTES_MAX = 8 * 1024 * 1024;

export interface ScanRangeOptions {
  readonly store: Store;
  readonly nowMs: number;
  /** The key's durable value, if it is in memory. */
  readonly known: (storeKey: string) => CapsuleOrAbsent | undefined;
  /** Keys whose delete the store may already show, although the delete is not durable. */
  readonly leaving: () => readonly string[];
  /** Decodes an entry, or returns `undefined` if the entry does not hold the whole value. */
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

type Range = Pick<MessageOf<'storage.scan'>, 'keyspace' | 'prefix' | 'after' | 'limit'>;

/** An entry of the store, with the key's durable value if that is in memory. */
type Visit = (
  entry: StoreEntry,
  known: CapsuleOrAbsent | undefined,
) => Promise<unknown> | undefined;

/** @param wanted how many more entries may be needed; the walk ends at 0 */
async function walk(
  range: Range,
  { store, known, leaving }: ScanRangeOptions,
  step: Pick<StoreRange, 'limit' | 'bytesMax' | 'isKeysOnly'>,
  { visit, wanted }: { readonly visit: Visit; readonly wanted: () => number },
): Promise<void> {
  const prefix = storeKeyOf(range.keyspace, range.prefix);
  let after = range.after === undefined ? undefined : storeKeyOf(range.keyspace, range.after);
  // Holds the values, which could be evicted before the page is processed.
  const inMemory = new Map<string, CapsuleOrAbsent>();
  const isKnown = (storeKey: string): boolean => {
    const capsule = known(storeKey);
    if (capsule !== undefined) inMemory.set(storeKey, capsule);
    return capsule !== undefined;
  };
  do {
    inMemory.clear();
    const limit = Math.min(wanted(), step.limit);
    const found = await store.scan({ prefix, after, ...step, limit, isKnown });
    for (const entry of withLeaving(found, leaving(), { prefix, after })) {
      const loading = visit(entry, inMemory.get(entry.key) ?? known(entry.key));
      if (loading !== undefined) await loading;
      if (wanted() === 0) return;
    }
    after = found.at(-1)?.key;
  } while (after !== undefined);
}

const isLive = (found: CapsuleOrAbsent, nowMs: number): found is Capsule =>
  found !== 'absent' && !isDeleted(found) && !isOverdue(found, nowMs);

export async function scanRange(
  range: Range,
  options: ScanRangeOptions,
): Promise<ScannedRange<Capsule>> {
  const { nowMs, decode, load } = options;
  const entries: [Key, Capsule][] = [];
  let bytes = 0;
  const wanted = (): number => (bytes >= RESULT_BYTES_MAX ? 0 : range.limit + 1 - entries.length);
  const visit: Visit = (entry, known) => {
    const take = (found: CapsuleOrAbsent): undefined => {
      if (!isLive(found, nowMs)) return;
      entries.push([parseStoreKey(entry.key).key, found]);
      bytes += memoryBytesOf(found);
    };
    const found = known ?? decode(entry);
    return found === undefined ? load(entry.key).then(take) : take(found);
  };
  await walk(range, options, STEP, { visit, wanted });
  return { entries: entries.slice(0, range.limit), complete: wanted() > 0 };
}

/**
 * Lists user keys without reading their values, and returns 0 as each key's epoch. The store must keep its
 * tombstones separate from its values.
 * @param due the store keys that may have expired; only their values are read
 */
export async function scanNames(
  range: Range,
  options: ScanRangeOptions,
  due: ReadonlySet<string>,
): Promise<ScannedRange<number>> {
  const { nowMs, load } = options;
  const entries: [Key, number][] = [];
  const wanted = (): number => range.limit + 1 - entries.length;
  const visit: Visit = ({ key }, known) => {
    const take = (found: CapsuleOrAbsent | undefined): undefined => {
      if (found === undefined || isLive(found, nowMs)) entries.push([parseStoreKey(key).key, 0]);
    };
    return known === undefined && due.has(key) ? load(key).then(take) : take(known);
  };
  await walk(range, options, STEP_OF_NAMES, { visit, wanted });
  return { entries: entries.slice(0, range.limit), complete: wanted() > 0 };
}
