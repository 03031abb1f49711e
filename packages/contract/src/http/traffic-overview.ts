/**
 * The answer of `GET /api/v1/traffic` (docs/studio/debugging.md). Its figures follow the rules of a DAG's
 * traffic.
 */
import * as z from 'zod';
import { route } from './route.ts';

const counts = {
  /** For a function, the invocations of it alone. */
  runs: z.number(),
  failed: z.number(),
  /**
   * For a function, and for a DAG that other runs have called: its runs together with its calls as a node and
   * through `cloud.invoke`, and those of them that failed.
   */
  calls: z.number().optional(),
  errors: z.number().optional(),
};

/** The requests that an HTTP endpoint refused for one reason, before a run began. */
export const refusals = z.object({
  /** The `type` and `status` of the problem that the callers got. */
  type: z.string(),
  status: z.number(),
  /** The parameter that had no value. */
  parameter: z.string().optional(),
  requests: z.number(),
});
export type Refusals = z.infer<typeof refusals>;

const trafficRow = z.object({
  name: z.string(),
  ...counts,
  /** The failed runs that have been retried or dismissed since. Absent without any. */
  settled: z.number().optional(),
  /** Only for a function: its failed calls in DAGs whose run is settled. Absent without any. */
  settledErrors: z.number().optional(),
  p95Ms: z.number().optional(),
  /** The runs whose events were counted. */
  judged: z.number(),
  untraced: z.number(),
  hits: z.number().optional(),
  misses: z.number().optional(),
  stale: z.number().optional(),
  /** The reads that met several siblings. */
  siblings: z.number().optional(),
  /** The lost updates of the ten keys that it updates most. */
  lostUpdates: z.number().optional(),
  /** The search ended early or events were missing, so `lostUpdates` is a lower bound. */
  incomplete: z.boolean().optional(),
  /** The runs that are marked for write skew. Absent without any. */
  writeSkews: z.number().optional(),
  /** The runs that are marked for a repeated request. Absent without any. */
  repeatedRequests: z.number().optional(),
  /** Only for an HTTP endpoint, the most frequent reason first. Absent without any. */
  refused: z.array(refusals).optional(),
  /** `calls` and `errors` are estimated, or leave out untraced runs of DAGs. */
  estimated: z.boolean().optional(),
  /** One entry for each interval, oldest first. Empty without any run or call. */
  series: z.array(z.object(counts)),
});
export type TrafficRow = z.infer<typeof trafficRow>;

const trafficOverview = z.object({
  seconds: z.number(),
  intervalSeconds: z.number(),
  /** The start of the first interval (ISO 8601). */
  from: z.string(),
  dags: z.array(trafficRow),
  functions: z.array(trafficRow),
  triggers: z.array(trafficRow),
  /** The history has forgotten a part of the window, so runs may be missing. */
  incomplete: z.boolean().optional(),
  /** The time was up before all runs were compared, so `writeSkews` are lower bounds. */
  writeSkewsIncomplete: z.boolean().optional(),
  silentMachines: z.array(z.string()).optional(),
});
export type TrafficOverview = z.infer<typeof trafficOverview>;

export const getTrafficRoute = route('GET', '/traffic', trafficOverview);
