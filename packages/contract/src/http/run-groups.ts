/**
 * The runs that somebody has to settle, grouped by cause (docs/studio/debugging.md#to-do).
 */
import * as z from 'zod';
import { route } from './route.ts';

const runGroup = z.object({
  /** The same for all runs of one DAG or function, node and cause, even after a rename or a restart. */
  id: z.string(),
  /** Only a group with `concern` has another than the first two, and that is the status of its newest run. */
  status: z.enum(['suspended', 'failed', 'succeeded', 'cancelled', 'running']),
  /** The `type` and the `host` of its runs' entry in `needsPerson`. Only for a request that says `with`. */
  concern: z.string().optional(),
  host: z.string().optional(),
  dag: z.string().optional(),
  function: z.string().optional(),
  deleted: z.boolean().optional(),
  /** Its path without the numbers of items and rounds. Absent if the error names no node. */
  node: z.string().optional(),
  /** The prompt, or the error's `detail`. Where the errors differ, `…` stands for their numbers and ids. */
  cause: z.string(),
  runs: z.number(),
  /** When its first and its last run started (ISO 8601). */
  from: z.string(),
  to: z.string(),
});
export type RunGroup = z.infer<typeof runGroup>;

export const runGroupList = z.object({
  /** Waits come first, then concerns, then failures. Of each kind, the groups with more runs first. */
  groups: z.array(runGroup),
  /** The number of groups beyond `limit`. */
  omitted: z.number(),
  /** The runs of all groups. One that waits in several groups counts once. */
  suspended: z.number(),
  failed: z.number(),
  /** With either `with`: the succeeded runs that need attention. */
  succeeded: z.number().optional(),
  /** With `with=concerns`: the runs of any status that have an entry in `needsPerson`. */
  concerns: z.number().optional(),
  /** The kept runs that have left their groups. */
  retried: z.number(),
  dismissed: z.number(),
  /** With `needsPerson`: the failed runs that were left out, because they need no action. */
  hidden: z.number().optional(),
  /** False if the history has more than 500,000 failed runs. Only the newest are counted then. */
  exact: z.boolean(),
});
export type RunGroupList = z.infer<typeof runGroupList>;

/** The path of a call as its group has it: `all[2]/pay` becomes `all/pay`. */
export const groupNodeOf = (path: string): string => path.replaceAll(/\[\d+\]/gu, '');

export const listRunGroupsRoute = route('GET', '/invocations/groups', runGroupList);
