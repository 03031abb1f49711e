/**
 * The times in which a run was suspended. Time axes leave them out, since a wait of days would hide all else.
 */
import type { EventRecord } from '../events/runtime-event.ts';

/** In the `at` of events. */
export interface FoldedWait {
  readonly from: number;
  readonly to: number;
  /** The first resume, or the end of a run that was cancelled meanwhile. */
  readonly end: EventRecord;
}

/** @param records those of one run, in order */
export function foldedWaitsOf(records: readonly EventRecord[]): readonly FoldedWait[] {
  const waits: FoldedWait[] = [];
  let from: number | undefined;
  for (const record of records) {
    if (!record.kind.startsWith('invocation.')) continue;
    if (from !== undefined) waits.push({ from, to: Math.max(from, record.at), end: record });
    from = record.kind === 'invocation.suspended' ? record.at : undefined;
  }
  return waits;
}

/** The microseconds that the run has spent suspended up to `at`. */
export const waitedUsAt = (waits: readonly FoldedWait[], at: number): number =>
  waits.reduce((sum, { from, to }) => sum + Math.max(0, Math.min(at, to) - from), 0);
