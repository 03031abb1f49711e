/**
 * Bodies of `/api/v1/holds` (docs/operating/holds.md).
 */
import * as z from 'zod';

/** Has one of `all`, `dag` and `function`. */
export const holdDetail = z.object({
  all: z.boolean().optional(),
  dag: z.string().optional(),
  function: z.string().optional(),
  /** ISO 8601. */
  since: z.string(),
  /** The work that continues when the hold ends. */
  due: z.object({
    /** Accepted runs that have not begun, or were interrupted. */
    runs: z.number(),
    /** Suspended runs that were resumed, or whose time has come. Up to 10,000 are counted. */
    waits: z.number(),
    /** Schedules that have missed a due time. */
    schedules: z.number(),
  }),
  /** Names the DAGs and functions that still run this one, as a node or by `cloud.invoke`. */
  warning: z.string().optional(),
});
export type HoldDetail = z.infer<typeof holdDetail>;

export const holdList = z.object({ holds: z.array(holdDetail) });
