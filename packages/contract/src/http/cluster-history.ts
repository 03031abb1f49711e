/**
 * The body of `/api/v1/cluster/history` (docs/operating/cluster.md). Times are ISO 8601.
 */
import * as z from 'zod';
import { route } from './route.ts';

export const clusterChange = z.object({
  at: z.string(),
  /** As in the event `cluster.changed`: a change of the machines, `worker-crashed` or `compacted`. */
  change: z.string(),
  /** The machine, worker, storage node or `controller` that has changed. */
  id: z.string(),
  /** The machine that joined or went, or the new holder. */
  machine: z.string().optional(),
  epoch: z.number().optional(),
});
export type ClusterChange = z.infer<typeof clusterChange>;

/** The silence of one machine, and its cost for callers. Calls are invocations and requests to endpoints. */
const outage = z.object({
  machine: z.string(),
  /** Its last sign of life. */
  silentAt: z.string(),
  /** When its lease had run out. Absent until then. */
  lostAt: z.string().optional(),
  /** When other machines held all that it had. Absent until then. */
  movedAt: z.string().optional(),
  wasController: z.boolean(),
  /** The calls that have had no answer for over a second, and still wait. */
  waiting: z.number(),
  /** The calls that were answered after such a wait. */
  waited: z.number(),
  /** The calls that got 503 or 504, or whose caller gave up. */
  failed: z.number(),
  /** The longest time of one of the calls that `waited`. */
  longestMs: z.number(),
  /** A few of these calls, of each outcome the longest. One that still waits has no `to`. */
  calls: z.array(z.object({ from: z.string(), to: z.string().optional(), isFailed: z.boolean() })),
});
export type Outage = z.infer<typeof outage>;

const clusterHistory = z.object({
  /** Oldest first. */
  changes: z.array(clusterChange),
  /** Oldest first. */
  outages: z.array(outage),
  /** Whether `failed` has the calls that died with the machine. Only a load balancer sees those. */
  countsCutOff: z.boolean(),
});
export type ClusterHistory = z.infer<typeof clusterHistory>;

export const getClusterHistoryRoute = route('GET', '/cluster/history', clusterHistory);
