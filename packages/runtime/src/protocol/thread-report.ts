/**
 * A watchdog's report on the thread that runs user code. Reports are JSON lines on a separate pipe,
 * which neither user code nor a large message can delay, so they also serve as the worker's heartbeat.
 */
import * as z from 'zod';

export const threadReport = z.object({
  type: z.literal('thread'),
  /** User code has run since the last report, or the thread is awake. */
  isBusy: z.boolean(),
  /** The call that is occupying the thread. */
  computing: z
    .object({
      /** The call's address, as in `cloud.id`. */
      call: z.string(),
      function: z.string(),
      forMs: z.number(),
    })
    .optional(),
});
export type ThreadReport = z.infer<typeof threadReport>;
