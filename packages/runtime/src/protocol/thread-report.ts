/**
 * What the watchdog of a worker says of the thread that runs user code: one line of JSON each, on a
 * pipe of its own, which neither user code nor a large message can hold up. So it is also the sign by
 * which the server knows that the process lives.
 */
import * as z from 'zod';

export const threadReport = z.object({
  type: z.literal('thread'),
  /** User code has run since the last report. */
  isBusy: z.boolean(),
  /** The call that has kept the thread for a while, and still does. */
  computing: z
    .object({
      /** As `cloud.id` gives it. */
      call: z.string(),
      function: z.string(),
      forMs: z.number(),
    })
    .optional(),
});
export type ThreadReport = z.infer<typeof threadReport>;
