/**
 * A wait-for path: a list of runs, each waiting for a lock that the next run holds
 * (docs/internals/runs.md#what-leaves-a-run).
 */
import * as z from 'zod';

/** `mayYield`: the run can release its locks and request them again. */
export const lockWaiters = z
  .array(z.object({ holder: z.string(), mayYield: z.boolean() }))
  .readonly();
export type LockWaiters = z.infer<typeof lockWaiters>;

/** Begins the name under which a write of the keys API holds a lock. No run's name begins like this. */
export const WRITE_HOLDER_PREFIX = 'write\n';

export const isWriteHolder = (holder: string): boolean => holder.startsWith(WRITE_HOLDER_PREFIX);
