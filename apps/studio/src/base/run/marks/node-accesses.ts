/** The marks, words and rows that a node has for its reads and writes. Pure. */
import {
  type Conflict,
  type NodeRun,
  outcomeCountsOf,
  type ReadRecord,
  type WriteRecord,
} from '@stormglass/contract';
import { countText } from '../../text/format-amount.ts';

/** More reads than this become a bar. */
export const MARKS_MAX = 5;

export type Access = ReadRecord | WriteRecord;
export type ConflictOf = (access: Access) => Conflict['kind'] | undefined;

type Accesses = Pick<NodeRun, 'reads' | 'writes' | 'omitted'>;

/** Totals, including the accesses that the trace omitted and only counted. */
export const accessCountsOf = ({ reads, writes, omitted }: Accesses) => ({
  reads: reads.length + (omitted?.reads ?? 0),
  writes: writes.length + (omitted?.writes ?? 0),
});

/** The node's own part in a conflict leads, not an earlier conflict that it only read. */
export const leadingAccessOf = ({ reads, writes }: Accesses, conflictOf: ConflictOf) =>
  writes.find(conflictOf) ?? reads.find(conflictOf);

/** At most `count` accesses in the order in which they happened. Conflicts, then reads, have priority. */
export function firstAccessesOf(
  { reads, writes }: Accesses,
  count: number,
  conflictOf: ConflictOf,
): readonly Access[] {
  const ranked = new Set<Access>([
    ...writes.values().filter(conflictOf).take(count),
    ...reads.values().filter(conflictOf).take(count),
    ...reads.slice(0, count),
    ...writes.slice(0, count),
  ]);
  return [...ranked].slice(0, count).toSorted((a, b) => a.seq - b.seq);
}

/** From the whole `2 hits, 1 miss, 1 write` to the shortest, such as `3 reads`. */
export function accessTextsOf(run: Accesses): readonly string[] {
  const { hit, miss, upstream } = outcomeCountsOf([run]);
  const { reads, writes } = accessCountsOf(run);
  const untraced = reads - run.reads.length;
  const outcomes = [
    hit > 0 && countText(hit, 'hit'),
    miss > 0 && countText(miss, 'miss', 'misses'),
    upstream > 0 && `${upstream.toLocaleString('en')} upstream`,
    untraced > 0 && countText(untraced, 'more read'),
  ].filter((text) => text !== false);
  const written = writes > 0 ? [countText(writes, 'write')] : [];
  if (reads === 0) return written;
  const shortest = outcomes.length > 1 ? [countText(reads, 'read')] : [];
  return [[...outcomes, ...written].join(', '), outcomes.join(', '), ...shortest];
}

/** The parts of the bar of reads. As in Live, a stale read is no hit, and a fetch from a cache is a miss. */
export function readSharesOf({ reads }: Accesses, conflictOf: ConflictOf) {
  const groups = Map.groupBy(reads, (read) => {
    if (conflictOf(read) === 'stale') return 'stale';
    return read.outcome === 'hit' ? 'hit' : 'miss';
  });
  return (['hit', 'miss', 'stale'] as const)
    .map((kind) => ({ kind, count: groups.get(kind)?.length ?? 0 }))
    .filter(({ count }) => count > 0);
}
