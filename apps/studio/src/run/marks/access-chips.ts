/**
 * Selects the reads and writes that a node shows as chips: at most four, with the rest counted. Pure.
 */
import type { NodeRun, ReadRecord, VersionVector, WriteRecord } from '@stormglass/contract';

export const CHIPS_MAX = 4;

export type Access = ReadRecord | WriteRecord;

type Accesses = Pick<NodeRun, 'reads' | 'writes' | 'omitted'>;

export interface AccessStrip {
  readonly shown: readonly Access[];
  readonly hiddenReads: number;
  readonly hiddenWrites: number;
}

/**
 * The first reads and, where there are writes, at least one of them; in the order they happened. What
 * is shown stays shown while more arrives, except that a first write may take the last read's place.
 */
export function accessStripOf(run: Accesses): AccessStrip {
  const { reads, writes } = run;
  const writeCount = Math.min(writes.length, Math.max(1, CHIPS_MAX - reads.length));
  const readCount = Math.min(reads.length, CHIPS_MAX - Math.min(writes.length, writeCount));
  const shown: Access[] = [...reads.slice(0, readCount), ...writes.slice(0, writeCount)];
  const counts = accessCountsOf(run);
  return {
    shown: shown.toSorted((a, b) => a.seq - b.seq),
    hiddenReads: counts.reads - readCount,
    hiddenWrites: counts.writes - writeCount,
  };
}

/**
 * The version of the key that this node last read or wrote before `access`, for highlighting the
 * difference.
 */
export function versionBefore(
  run: Pick<NodeRun, 'reads' | 'writes'>,
  access: Access,
): VersionVector | undefined {
  if (access.kind === 'cache.write' && access.before !== undefined) return access.before;
  const read = lastBefore(run.reads, access);
  const write = lastBefore(run.writes, access);
  return (write?.seq ?? 0) > (read?.seq ?? 0) ? write?.version : read?.version;
}

/** Stops at `seq`, which is cheap because chips are the first of possibly many accesses. */
function lastBefore(accesses: readonly Access[], { key, seq }: Access): Access | undefined {
  let found: Access | undefined;
  for (const other of accesses) {
    if (other.seq >= seq) break;
    if (other.key === key) found = other;
  }
  return found;
}

/** Totals, including the accesses that the trace omitted and only counted. */
export const accessCountsOf = ({ reads, writes, omitted }: Accesses) => ({
  reads: reads.length + (omitted?.reads ?? 0),
  writes: writes.length + (omitted?.writes ?? 0),
});
