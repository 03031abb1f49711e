/**
 * The times of a DAG's nodes whose functions have an objective. Runs of other DAGs carry none.
 */
import * as z from 'zod';
import { pathTime } from './path-time.ts';

export const nodeTimes = z.array(
  z.object({
    function: z.string(),
    /** The time from the end of its last upstream node, or the run's arrival, to its own end. */
    elapsedUs: z.number(),
    /** The breakdown of this node's own time. */
    path: pathTime,
  }),
);
export type NodeTimes = z.infer<typeof nodeTimes>;
