/**
 * Gives a heap's unused pages back to the system once its thread has been idle for a minute. V8 would do so
 * after 8 s, but that collection also drops the shapes of objects that only requests have, and with them
 * nearly all optimised code. Every burst of calls would then pay for compiling anew.
 */
import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

const INTERVAL_MS = 10_000;
const IDLE_INTERVALS = 6;
/** Upkeep alone keeps a thread at work for less than this share of the time. */
const IDLE_UTILISATION_MAX = 0.05;
/** The collection stops the thread for longer the more is live, and a full heap has little to give back. */
const USED_BYTES_MAX = 256 * 1024 * 1024;

interface Interval {
  /** The share of it for which the thread has worked. */
  readonly utilisation: number;
  /** The size of the heap's objects at its end. */
  readonly usedBytes: number;
}

/**
 * Returns a function that is told of each interval, and says whether to collect now. It does so once for each
 * time of work, so that a trickle of calls is not stopped again and again.
 */
export function watchIdleness(): (interval: Interval) => boolean {
  // A process that has only started has no code worth keeping.
  let intervalsLeft: number | undefined = 1;
  return ({ utilisation, usedBytes }) => {
    if (utilisation > IDLE_UTILISATION_MAX) intervalsLeft = IDLE_INTERVALS;
    else if (intervalsLeft !== undefined) intervalsLeft -= 1;
    if (intervalsLeft === undefined || intervalsLeft > 0 || usedBytes > USED_BYTES_MAX)
      return false;
    intervalsLeft = undefined;
    return true;
  };
}

export function collectAll(): void {
  // Only contexts that are made while the flag is set get `gc`, so no function's context does.
  setFlagsFromString('--expose-gc');
  try {
    runInNewContext("gc({ type: 'major', execution: 'sync', flavor: 'last-resort' })");
  } finally {
    setFlagsFromString('--no-expose-gc');
  }
}

export function startIdleCollector(): void {
  const isDue = watchIdleness();
  let before = performance.eventLoopUtilization();
  setInterval(() => {
    const { utilization } = performance.eventLoopUtilization(before);
    if (isDue({ utilisation: utilization, usedBytes: getHeapStatistics().used_heap_size }))
      collectAll();
    before = performance.eventLoopUtilization();
  }, INTERVAL_MS).unref();
}
