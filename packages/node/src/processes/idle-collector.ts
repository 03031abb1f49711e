/**
 * Keeps a process's optimised code between bursts of calls. V8 shrinks a heap that has been idle for 8 s, and
 * thereby drops the shapes of objects that only requests have, and with them nearly all optimised code. Here
 * that is put off until a minute after the last work.
 */
import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

/** With it, V8 still collects the garbage of an idle heap, but keeps the pages and the code. */
export const KEEP_CODE_FLAG = '--no-memory-reducer-favors-memory';

/** Shorter than V8's 8 s. */
const INTERVAL_MS = 5_000;
const IDLE_INTERVALS = 12;
/** Maintenance and a trickle of calls keep a thread at work for less than this share of the time. */
const IDLE_UTILISATION_MAX = 0.05;
/** Shrinking stops the thread for up to 5 ms a megabyte. A larger heap is left to V8's next occasion. */
const USED_BYTES_MAX = 96 * 1024 * 1024;

interface Heap {
  readonly setKeepsCode: (keepsCode: boolean) => void;
  readonly usedBytes: () => number;
  readonly shrink: () => void;
}

/** Returns what to call after each interval, with the share of it for which the thread has worked. */
export function followWork(heap: Heap): (utilisation: number) => void {
  let intervalsLeft = 0;
  return (utilisation) => {
    if (utilisation > IDLE_UTILISATION_MAX) {
      if (intervalsLeft === 0) heap.setKeepsCode(true);
      intervalsLeft = IDLE_INTERVALS;
    } else if (intervalsLeft > 0) {
      intervalsLeft -= 1;
      if (intervalsLeft > 0) return;
      heap.setKeepsCode(false);
      // V8 has had its idle collection, and makes no other until the heap grows.
      if (heap.usedBytes() <= USED_BYTES_MAX) heap.shrink();
    }
  };
}

export const ownHeap: Heap = {
  setKeepsCode: (keepsCode) =>
    setFlagsFromString(keepsCode ? KEEP_CODE_FLAG : '--memory-reducer-favors-memory'),
  usedBytes: () => getHeapStatistics().used_heap_size,
  shrink: () => {
    // Only contexts that are made while the flag is set get `gc`, so no function's context does.
    setFlagsFromString('--expose-gc');
    try {
      runInNewContext("gc({ type: 'major', execution: 'sync', flavor: 'last-resort' })");
    } finally {
      setFlagsFromString('--no-expose-gc');
    }
  },
};

export function startIdleCollector(): void {
  const onInterval = followWork(ownHeap);
  let before = performance.eventLoopUtilization();
  setInterval(() => {
    onInterval(performance.eventLoopUtilization(before).utilization);
    // Taken afterwards, so that shrinking does not count as work.
    before = performance.eventLoopUtilization();
  }, INTERVAL_MS).unref();
}
