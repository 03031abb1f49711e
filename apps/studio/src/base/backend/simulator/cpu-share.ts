/**
 * Estimates how much CPU time a computing thread gets, since a page cannot ask for a worker's.
 */

const PROBE_MS = 20;
/** Above the steps of a browser's clock, and below the time for which a system takes a core away. */
const GAP_MS_MIN = 1.5;

/** From 0 to 1. Computes for a moment, and leaves out the gaps in which this thread did not run. */
export function measureCpuShare(now: () => number = () => performance.now()): number {
  const startMs = now();
  let [lastMs, ranMs] = [startMs, 0];
  while (lastMs - startMs < PROBE_MS) {
    const stepMs = now() - lastMs;
    if (stepMs < GAP_MS_MIN) ranMs += stepMs;
    lastMs += stepMs;
  }
  return ranMs / (lastMs - startMs);
}
