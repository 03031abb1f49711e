/**
 * The field `onFailure` of functions and DAGs (docs/guides/flows.md#cleaning-up).
 */
import * as z from 'zod';

/** In an answer, which a later release may extend. */
export const shownOnFailure = z.object({
  function: z.string().optional(),
  dag: z.string().optional(),
  when: z.string().optional(),
});

export const onFailure = z
  .strictObject(shownOnFailure.shape)
  .refine(
    (one) => (one.function === undefined) !== (one.dag === undefined),
    'expected either "function" or "dag"',
  )
  .describe('Starts when a run has failed or was cancelled, and `when` is true for its `error`.');
