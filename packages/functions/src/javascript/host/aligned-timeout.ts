/**
 * Lets the time limits of many entries expire together. The timer thread of isolated-vm wakes at the limit
 * of every entry, however long ago that entry ended, and takes a core from a request each time.
 */

const GRID_MS = 50;
/** Shorter limits stay exact, so that none grows by more than a fortieth. */
const ALIGNED_MS_MIN = 2_000;

/** Extends a long time limit, in whole milliseconds, to the next point of a grid in time. */
export function alignedTimeoutMs(nowMs: number, timeoutMs: number): number {
  if (timeoutMs < ALIGNED_MS_MIN) return timeoutMs;
  return Math.ceil(Math.ceil((nowMs + timeoutMs) / GRID_MS) * GRID_MS - nowMs);
}
