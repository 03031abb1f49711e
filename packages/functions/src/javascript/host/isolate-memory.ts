/**
 * The memory that a worker's isolates may take.
 */
import type { MemoryBudget } from '../../pool/sandbox.ts';

const MB = 2 ** 20;

export interface MemoryLimit {
  /** The resident memory of the process, with room for the heap of each function that is called. */
  readonly rssMbMax: number;
  /**
   * The isolates may always keep this much: the process may be large for other reasons, or slow to shrink.
   */
  readonly keptMb: number;
  /**
   * The sum of the heap limits of one function's isolates, since its calls may all grow after they have
   * begun.
   */
  readonly heapsMbMax: number;
}

/** `rssMbMax` is a little less than the watchdog allows a worker. */
const MEMORY_LIMIT_DEFAULT: MemoryLimit = { rssMbMax: 960, keptMb: 384, heapsMbMax: 1_024 };

/** Long, because a new realm has to load its packages, and V8 optimises its code again. */
const IDLE_MS = 60_000;

export function isolateMemory(limit: Partial<MemoryLimit> | undefined): MemoryBudget {
  const { rssMbMax, keptMb, heapsMbMax } = { ...MEMORY_LIMIT_DEFAULT, ...limit };
  return {
    instancesMax: Number.POSITIVE_INFINITY,
    idleMs: IDLE_MS,
    sandboxesMbMax: () => heapsMbMax,
    excessBytes: (heldBytes, roomMb) => {
      const excess = heldBytes - keptMb * MB;
      if (excess <= 0) return excess;
      return Math.min(excess, process.memoryUsage.rss() + (roomMb - rssMbMax) * MB);
    },
  };
}
