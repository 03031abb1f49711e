/**
 * A path of runs of which each waits for a lock of the next (docs/internals/runs.md#what-leaves-a-run).
 */
import * as z from 'zod';

/** `mayYield`: the run can give its locks back and ask again. */
export const lockWaiters = z
  .array(z.object({ holder: z.string(), mayYield: z.boolean() }))
  .readonly();
export type LockWaiters = z.infer<typeof lockWaiters>;
