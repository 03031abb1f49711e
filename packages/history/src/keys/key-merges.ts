/**
 * Finds the merges that made a key's versions: who wrote a version, and what the key held at some time.
 */
import type { Key } from '@stormglass/core';
import type { BlockStore } from '../store/block-store.ts';
import { keyTerm } from '../store/block.ts';
import {
  singleEventsWith,
  keyTextOf,
  type RecordOf,
  searchDeadline,
  type StoredEvent,
} from '../store/stored-events.ts';

/** A merge may reach the log this long after a read of its version. */
const LOGGED_LATE_MS = 5_000;

export interface Merge {
  readonly event: StoredEvent;
  readonly record: RecordOf<'storage.merged'>;
}

/** In the order of the log. Those that changed nothing are left out. */
export function mergesIn(store: BlockStore, block: number, key: Key): readonly Merge[] {
  const keyText = JSON.stringify(key);
  return singleEventsWith(store, block, `"key":${keyText}`).flatMap((event) => {
    const record =
      event.kind === 'storage.merged' && keyTextOf(event) === keyText ? event.record() : undefined;
    return record?.kind === 'storage.merged' && record.etag !== record.replaces
      ? { event, record }
      : [];
  });
}

const changeTerm = (key: Key): string => keyTerm('change', JSON.stringify(key));

/** The merges of each block from `last` back, newest first. */
export function* mergesBackFrom(
  store: BlockStore,
  key: Key,
  last: number,
): Generator<readonly Merge[]> {
  for (const block of store.withTerm(changeTerm(key), store.oldest, last))
    yield mergesIn(store, block, key).toReversed();
}

export const hasMade = ({ record }: Merge, etag: string): boolean =>
  record.etag === etag || record.incomingEtag === etag;

/** The last block that can have the merge of a version which was read at this time. */
export const lastBlockOfMergeBefore = (store: BlockStore, timeMs: number): number =>
  store.openAt(timeMs + LOGGED_LATE_MS);

export interface ReadVersion {
  readonly key: Key;
  readonly etag: string;
  /** When it was read, in milliseconds since 1970. */
  readonly atMs: number;
}

/** The run that wrote each version. `undefined` if no traced run did, or the search had no time left. */
export function writersOf(
  store: BlockStore,
  versions: readonly ReadVersion[],
): readonly (string | undefined)[] {
  const isLate = searchDeadline();
  return versions.map(({ key, etag, atMs }) => {
    for (const merges of mergesBackFrom(store, key, lastBlockOfMergeBefore(store, atMs))) {
      const found = merges.find((merge) => hasMade(merge, etag));
      if (found !== undefined || isLate()) return found?.record.invocation;
    }
    return undefined;
  });
}

export interface MergesAround {
  /** The last merge before the time. */
  readonly before: RecordOf<'storage.merged'> | undefined;
  /** The first merge from that time on, with its own time in milliseconds since 1970. */
  readonly after: (RecordOf<'storage.merged'> & { readonly atMs: number }) | undefined;
}

/** @param timeMs in milliseconds since 1970 */
export function mergesAround(store: BlockStore, key: Key, timeMs: number): MergesAround {
  const isEarlier = ({ event }: Merge): boolean => event.timeUs < timeMs * 1_000;
  const before = mergesBackFrom(store, key, lastBlockOfMergeBefore(store, timeMs))
    .flatMap((merges) => merges)
    .find(isEarlier);
  const terms = [changeTerm(key)];
  let block = store.nextWith(terms, before?.event.block ?? store.oldest);
  for (; block !== undefined; block = store.nextWith(terms, block + 1)) {
    const after = mergesIn(store, block, key).find((merge) => !isEarlier(merge));
    if (after !== undefined)
      return {
        before: before?.record,
        after: { ...after.record, atMs: after.event.timeUs / 1_000 },
      };
  }
  return { before: before?.record, after: undefined };
}
