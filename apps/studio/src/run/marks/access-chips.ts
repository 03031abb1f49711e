/**
 * Selects the reads and writes that a node shows as chips: a few, with the rest counted. Pure.
 */
import type { NodeRun, ReadRecord, VersionVector, WriteRecord } from '@stormglass/contract';

export const CHIPS_MAX = 3;

export type Access = ReadRecord | WriteRecord;

type Accesses = Pick<NodeRun, 'reads' | 'writes' | 'omitted'>;

export interface AccessStrip {
  readonly shown: readonly Access[];
  /** The one that stays when the canvas is zoomed out. */
  readonly lead: Access | undefined;
  readonly hiddenReads: number;
  readonly hiddenWrites: number;
}

/**
 * Accesses with a conflict, the first reads and, where there are writes, at least one of them; in the order
 * they happened.
 */
export function accessStripOf(
  run: Accesses,
  hasConflict: (access: Access) => boolean = () => false,
): AccessStrip {
  const { reads, writes } = run;
  const counts = accessCountsOf(run);
  const ranked = new Set<Access>([
    // The node's own part in a conflict leads, not an earlier conflict that it only read.
    ...writes.values().filter(hasConflict).take(1),
    ...reads.values().filter(hasConflict).take(CHIPS_MAX),
    ...writes.values().filter(hasConflict).take(CHIPS_MAX),
    ...writes.slice(0, 1),
    ...reads.slice(0, CHIPS_MAX),
    ...writes.slice(0, CHIPS_MAX),
  ]);
  const shown = [...ranked].slice(0, CHIPS_MAX).toSorted((a, b) => a.seq - b.seq);
  const shownReads = shown.filter(({ kind }) => kind === 'cache.read').length;
  return {
    shown,
    lead: [...ranked][0],
    hiddenReads: counts.reads - shownReads,
    hiddenWrites: counts.writes - (shown.length - shownReads),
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
