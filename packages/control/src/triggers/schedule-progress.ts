/**
 * Tracks the spans of time that a schedule has already handled. Clock jumps leave several spans, and a due
 * time within any of them never runs again.
 */
import type { Mark } from '../tables/records.ts';
import type { DueTimes } from './due-times.ts';

/**
 * As in Vixie cron, if the clock goes back by more than this, it was wrong before, and the new time applies
 * immediately.
 */
export const SET_BACK_MS_MAX = 3 * 3_600_000;
/** Older spans are dropped. The idempotency records of their runs then prevent duplicates. */
const SPANS_MAX = 8;

export type Progress = Omit<Mark, 'invocation'>;

const spanWith = ({ earlier = [] }: Progress, ms: number) =>
  earlier.find(({ sinceMs, dueMs }) => sinceMs < ms && ms <= dueMs);

export const hasGoneThrough = (progress: Progress, ms: number): boolean =>
  spanWith(progress, ms) !== undefined;

/** `Infinity` if no time is left. */
export function nextDueOf(progress: Progress, { after }: DueTimes): number {
  let nextMs = after(progress.dueMs) ?? Infinity;
  for (let span; (span = spanWith(progress, nextMs));) nextMs = after(span.dueMs) ?? Infinity;
  return nextMs;
}

/** Ends the current span, and begins a new one after `toMs`. */
export function movedTo(progress: Progress, toMs: number): Progress {
  const { dueAfterMs, sinceMs = dueAfterMs, dueMs, earlier = [] } = progress;
  const spans = [...earlier, { sinceMs, dueMs }].filter(
    (span) => span.sinceMs < span.dueMs && span.dueMs - toMs <= SET_BACK_MS_MAX,
  );
  return { dueAfterMs, sinceMs: toMs, dueMs: toMs, earlier: spans.slice(-SPANS_MAX) };
}
