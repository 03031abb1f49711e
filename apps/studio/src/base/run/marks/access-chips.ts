/**
 * Selects the reads and writes that a node shows as chips: a few, with the rest counted. Pure.
 */
import type { NodeRun, ReadRecord, WriteRecord } from '@stormglass/contract';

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

/** Totals, including the accesses that the trace omitted and only counted. */
export const accessCountsOf = ({ reads, writes, omitted }: Accesses) => ({
  reads: reads.length + (omitted?.reads ?? 0),
  writes: writes.length + (omitted?.writes ?? 0),
});
