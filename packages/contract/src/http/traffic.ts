/**
 * The answer of `GET /api/v1/dags/{name}/traffic`, which the live stream also sends (docs/history.md).
 * `runs`, `failed` and `p95Ms` are exact. All other counts need traces: where `judged` is below `runs`, they
 * are estimated from the judged runs, and where it is 0 they are absent.
 */
import * as z from 'zod';
import { versionVector } from '../values/version-vector.ts';

export const TRAFFIC_SECONDS_DEFAULT = 60;
export const TRAFFIC_SECONDS_MAX = 1_800;

/** The three kinds of read exclude each other. A read from another cache is a miss. */
const reads = {
  hits: z.number().optional(),
  misses: z.number().optional(),
  stale: z.number().optional(),
};

const trafficSecond = z.object({
  /** The start of the second in which these runs ended (ISO 8601). */
  at: z.string(),
  runs: z.number(),
  failed: z.number(),
  p95Ms: z.number().optional(),
  ...reads,
  /** Its marks may still change. */
  provisional: z.boolean().optional(),
  /** A machine was silent, or the history has forgotten this second, so runs may be missing. */
  incomplete: z.boolean().optional(),
});

const trafficNode = z.object({
  id: z.string(),
  calls: z.number().optional(),
  /** Over the last five seconds. */
  callsPerSecond: z.number().optional(),
  errors: z.number().optional(),
  p95Ms: z.number().optional(),
  ...reads,
  /** The runs that now wait here or in a nested call, whenever they began. Absent if there are none. */
  suspended: z.number().optional(),
  /** The keys of which this node's puts caused updates to be lost. */
  lostUpdates: z.array(z.object({ key: z.string(), updates: z.number() })).optional(),
});
export type TrafficNode = z.infer<typeof trafficNode>;

const edgeCalls = { calls: z.number().optional(), callsPerSecond: z.number().optional() };

/** Counts the runs that took any edge between the two nodes. */
const trafficEdge = z.object({
  from: z.string(),
  to: z.string(),
  ...edgeCalls,
  /** If a run may take only some of those edges: each of them, by its index among the DAG's edges. */
  branches: z.array(z.object({ index: z.number(), ...edgeCalls })).optional(),
});

const heldVersion = z.object({
  etag: z.string(),
  version: versionVector,
  /** The value's JSON text, cut at 200 characters. Absent if it is not known. */
  preview: z.string().optional(),
});

const trafficKey = z.object({
  key: z.string(),
  reads: z.number(),
  readsPerSecond: z.number(),
  /** The committed puts that followed their run's read of the key, and how many of those were lost. */
  updates: z.number(),
  lostUpdates: z.number(),
  /** The search ended early or events were missing, so `lostUpdates` is a lower bound. */
  incomplete: z.boolean().optional(),
  /** The newest run that is marked for this key. */
  lostUpdateRun: z.string().optional(),
  /** Absent if the store lacks the key, or did not answer. */
  store: heldVersion.optional(),
  /** The store did not answer, so it may have the key all the same. */
  silentStore: z.boolean().optional(),
  /** The caches that have the key. `behind` counts the stored versions that a cache has not got yet. */
  caches: z.array(heldVersion.extend({ worker: z.string(), behind: z.number().optional() })),
});
export type TrafficKey = z.infer<typeof trafficKey>;

export const dagTraffic = z.object({
  dag: z.string(),
  seconds: z.number(),
  runs: z.number(),
  failed: z.number(),
  p95Ms: z.number().optional(),
  /** The runs whose events were counted. */
  judged: z.number(),
  /** Runs with `"trace": "off"`, which cannot be judged. */
  untraced: z.number(),
  /** Judged runs whose traces leave out reads. If present, the counts of reads are lower bounds. */
  truncated: z.number().optional(),
  /** One entry for each second, oldest first. */
  series: z.array(trafficSecond),
  nodes: z.array(trafficNode),
  edges: z.array(trafficEdge),
  /** The ten most read keys, the most read first. */
  keys: z.array(trafficKey),
  /** Machines that have not reported, and workers that were too busy to report their versions. */
  silentMachines: z.array(z.string()).optional(),
  silentWorkers: z.array(z.string()).optional(),
});
export type DagTraffic = z.infer<typeof dagTraffic>;
