/**
 * Write skew between two recorded runs (docs/studio/history.md#write-skew): each committed a write after a
 * read that missed the other's write.
 */
import { compareTexts } from '@stormglass/core';
import { coversVersion } from '../values/version-vector.ts';
import { committedWriteOf, eventsOnPathTo, isRepeatedMerge } from './committed-write.ts';
import { factsOfQueried, isRowOf, prefixOfScan } from './query-facts.ts';
import type { EventRecord } from './runtime-event.ts';

type Of<Kind> = Extract<EventRecord, { kind: Kind }>;
type Listed = Of<'keys.listed'>;
type Read = Of<'cache.read'> | Listed | Of<'keys.queried'>;

/** A committed write, with the reads, lists and queries that led to it. */
export interface RestingWrite {
  readonly merged: Of<'storage.merged'>;
  readonly reads: readonly Read[];
}

/** A list asks the store, so it can miss only a later commit. An older trace may name only its first keys. */
function listCovers(
  { prefix, after = '', keys, count, limit = Math.max(1, count) }: Listed,
  key: string,
): boolean {
  const isWhole = count === keys.length && count < limit;
  const isOnPage = isWhole || compareTexts(key, keys.at(-1) ?? '') <= 0;
  return key.startsWith(prefix) && compareTexts(key, after) > 0 && isOnPage;
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/** Whether the trace shows that the write has moved its key into the query's range, or out of it. */
function changesRows(query: Of<'keys.queried'>, merged: RestingWrite['merged']): boolean {
  const { key, before, siblings, preview = '' } = merged;
  const prefix = prefixOfScan(query);
  const facts = key.startsWith(prefix) ? factsOfQueried(query) : undefined;
  if (facts === undefined) return false;
  // A long value is known only in part.
  if (siblings !== 0 && facts.fields.length > 0 && !isJson(preview)) return false;
  const wasRow = query.keys.includes(key);
  const isKnown = wasRow || before === undefined || query.count === query.keys.length;
  const isRow = siblings !== 0 && isRowOf(facts, prefix, key, preview);
  return isKnown && isRow !== wasRow && facts.isCapped !== true;
}

/** @param events the accesses, triggers, drops and merges of a run that succeeded, in the log's order */
export function restingWritesOf(events: readonly EventRecord[]): readonly RestingWrite[] {
  const merges = events.filter((event) => event.kind === 'storage.merged');
  return merges.flatMap((merged) => {
    const { seq } = (isRepeatedMerge(merged) ? {} : committedWriteOf(merged, events).event) ?? {};
    const write = events.find((event) => event.seq === seq);
    if (write?.kind !== 'cache.write') return [];
    const onPath = eventsOnPathTo(write, events);
    const gets = onPath
      .filter((one) => one.kind === 'cache.read')
      .filter(
        (read) =>
          // A function that asks for all siblings of the key it writes is built for concurrent writes.
          !(read.allSiblings === true && read.key === write.key) &&
          !onPath.some(
            (one) => one.kind === 'cache.write' && one.key === read.key && one.seq < read.seq,
          ),
      );
    // A run may also write first, then list, and fail if it is not alone.
    const lists = events
      .filter((event) => event.kind === 'keys.listed' || event.kind === 'keys.queried')
      .filter(({ attempt, at }) => attempt === write.attempt && at <= merged.at);
    return { merged, reads: [...gets, ...lists].toSorted((a, b) => a.seq - b.seq) };
  });
}

/** Whether the read lacks the write that this merge has stored. */
export function misses(
  read: Read,
  { key, at, incoming, before = {}, siblings }: RestingWrite['merged'],
) {
  if (read.kind === 'keys.queried') return at > read.at;
  if (read.kind === 'keys.listed')
    return at > read.at && read.keys.includes(key) === (siblings === 0);
  if (coversVersion(read.version, incoming)) return false;
  // A compaction shortens vectors and forgets deletes, so a later read must show an earlier state.
  const isEarlierState =
    coversVersion(before, read.version) && (siblings !== 0 || read.siblings > 0);
  return at > read.at || isEarlierState;
}

/** The last read behind `write` that tells of the other's key, if it missed the other. */
function missingRead(write: RestingWrite, { merged }: RestingWrite): Read | undefined {
  const read = write.reads.findLast((access) => {
    if (access.kind === 'keys.queried') return merged.at > access.at && changesRows(access, merged);
    return access.kind === 'keys.listed'
      ? listCovers(access, merged.key)
      : access.key === merged.key;
  });
  return read !== undefined && misses(read, merged) ? read : undefined;
}

/**
 * The key whose write the first run missed, and the one that the second missed. `undefined` without a skew,
 * and if both read and wrote one key: that is a lost update.
 */
export function writeSkewBetween(
  ownWrites: readonly RestingWrite[],
  otherWrites: readonly RestingWrite[],
): readonly [string, string] | undefined {
  const cycles = ownWrites.flatMap((own) =>
    otherWrites.flatMap((theirs) => {
      const first = missingRead(own, theirs);
      const second = first && missingRead(theirs, own);
      if (first === undefined || second === undefined) return [];
      const keys = [theirs.merged.key, own.merged.key] as const;
      // A query reads its rows, so two runs that both change one of them have lost an update.
      const isRead = ({ reads }: RestingWrite, read: Read): boolean =>
        read.kind === 'keys.queried'
          ? reads.some((get) => get.kind === 'cache.read' && get.key === keys[0])
          : read.kind === 'cache.read';
      const areGets = isRead(own, first) && isRead(theirs, second);
      return { keys, isOfOneKey: areGets && keys[0] === keys[1] };
    }),
  );
  return cycles.some(({ isOfOneKey }) => isOfOneKey) ? undefined : cycles[0]?.keys;
}
