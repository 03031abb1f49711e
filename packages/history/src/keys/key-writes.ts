/**
 * The committed writes in a page of a key's history, and the count of its updates.
 */
import type { KeyHistory, KeyWrite } from '@stormglass/contract';
import type { Key } from '@stormglass/core';
import type { BlockStore } from '../store/block-store.ts';
import { keyTerm } from '../store/block.ts';
import { type Commit, CommitReader } from '../marks/key-commits.ts';
import { missedBy, updatesOfKey } from '../marks/key-updates.ts';
import { LOGGED_LATE_MS } from '../marks/stale-reads.ts';
import { searchDeadline } from '../store/stored-events.ts';

const WRITES_MAX = 2_000;

/** In microseconds since 1970. */
interface Period {
  readonly fromUs: number;
  readonly beforeUs: number;
}

/** Newest first. */
function commitsWithin(reader: CommitReader, keyText: string, { fromUs, beforeUs }: Period) {
  const { store } = reader;
  const first = Math.max(store.oldest, store.openAt(fromUs / 1_000 - LOGGED_LATE_MS));
  const last = store.openAt(beforeUs / 1_000 + LOGGED_LATE_MS);
  const isWithin = ({ timeUs }: Commit): boolean => timeUs >= fromUs && timeUs < beforeUs;
  return store
    .withTerm(keyTerm('change', keyText), first, last)
    .flatMap((block) => reader.commitsIn(block, keyText).commits.filter(isWithin).toReversed())
    .take(WRITES_MAX)
    .toArray();
}

export function readKeyWrites(
  store: BlockStore,
  key: Key,
  period: Period,
): { readonly writes: readonly KeyWrite[]; readonly updates: KeyHistory['updates'] } {
  const reader = new CommitReader(store);
  const keyText = JSON.stringify(key);
  const commits = commitsWithin(reader, keyText, period);
  const { missed } = missedBy(reader, keyText, commits);
  const search = { fromMs: 0, isLate: searchDeadline() };
  const { updates, incomplete } = updatesOfKey(store, key, search, reader);
  const lost = updates.filter(({ isLost }) => isLost);
  const lostAt = new Set(lost.map(({ invocation, atMs }) => `${invocation} ${atMs}`));
  const writes = commits.map((commit): KeyWrite => {
    const { etag = '', version, timeUs, invocation, event, preview, read } = commit;
    const other = missed.get(commit);
    return {
      etag,
      version,
      at: new Date(timeUs / 1_000).toISOString(),
      invocation,
      node: event?.node,
      seq: event?.seq,
      worker: event?.worker,
      preview,
      read: read && { etag: read.etag, version: read.version, preview: read.preview },
      lostUpdate: other && { other: other.invocation },
      ...(lostAt.has(`${invocation} ${timeUs / 1_000}`) && { lost: true }),
    };
  });
  // Only the first page has the counts.
  if (period.beforeUs < Infinity) return { writes, updates: undefined };
  return {
    writes,
    updates: { total: updates.length, lost: lost.length, ...(incomplete && { incomplete }) },
  };
}
