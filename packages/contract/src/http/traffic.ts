/**
 * The answer of `GET /api/v1/dags/{name}/traffic`, which the live stream also sends (docs/studio/debugging.md).
 * `runs`, `failed` and `p95Ms` are exact. All other counts need traces: where `judged` is below `runs`, they
 * are estimated from the judged runs, and where it is 0 they are absent.
 */
import * as z from 'zod';
import { allLevels, tagOfText } from '@stormglass/core';
import { counterShare, siblingPreview } from '../events/value-preview.ts';
import { versionVector } from '../values/version-vector.ts';
import { route } from './route.ts';

export const TRAFFIC_SECONDS_DEFAULT = 60;
export const TRAFFIC_SECONDS_MAX = 1_800;

/** The `draftId` of the runs that bring this draft. A string is the draft's JSON. */
export const draftIdOf = (draft: object | string): string =>
  tagOfText(typeof draft === 'string' ? draft : JSON.stringify(draft));

/** The runs that are counted. By default those of all published versions. */
export const trafficSelection = z.object({
  draft: z
    .string()
    .regex(/^[\da-z]{10}$/u, 'expected the draftId of a run')
    .optional()
    .describe('Counts only the runs that have this `draftId`.'),
  newest: z
    .boolean()
    .optional()
    .describe('Counts only the runs of the newest versions of the DAG and its functions.'),
  lastTraffic: z
    .boolean()
    .optional()
    .describe('While no run ends, the window stays at the last one, however long ago that was.'),
});
export type TrafficSelection = z.infer<typeof trafficSelection>;

/** In a watch, its frames and its figures. It says that `dag` names a function, and not a DAG. */
export const trafficKind = z.literal('function').optional();

/** Equal for two watches, or a watch and its frame, that count the same runs. */
export const trafficWatchName = (
  watch: TrafficSelection & {
    readonly kind?: 'function' | undefined;
    readonly dag: string;
    readonly seconds: number;
  },
): string =>
  `${watch.seconds} ${watch.draft ?? watch.newest === true} ${watch.lastTraffic === true} ${watch.kind ?? 'dag'} ${watch.dag}`;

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
  /** The calls that were refused in this second. Absent without any. */
  refused: z.number().optional(),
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
  /** The number of concurrent values, of whose versions `version` is the join. */
  siblings: z.number().optional(),
  /** For a counter, as in `GET /keys/{key}`. */
  shares: z.array(counterShare).optional(),
});

/** A committed put whose run had read several siblings. */
const trafficJoin = z.object({
  put: z.object({
    version: versionVector,
    preview: z.string().optional(),
    invocation: z.string().optional(),
    worker: z.string().optional(),
  }),
  /** The version that the run read, which is the join of `values`. */
  version: versionVector,
  /** All siblings of the read, as in its event, each with its run if the history still has that write. */
  values: z.array(
    siblingPreview.extend({ invocation: z.string().optional(), lost: z.boolean().optional() }),
  ),
});
export type TrafficJoin = z.infer<typeof trafficJoin>;

/** One write of a key. If the history has no such write: a state that the store or a cache holds. */
const trafficVersion = z.object({
  version: versionVector,
  /** The value's JSON text, cut at 200 characters. Absent if it is not known. */
  preview: z.string().optional(),
  /** Absent for a state, which may join several writes. */
  write: z
    .object({
      etag: z.string().optional(),
      invocation: z.string().optional(),
      worker: z.string().optional(),
      /** Its run's read of the key. Absent for a blind write. */
      read: z.object({ preview: z.string().optional() }).optional(),
      /** It is an update, and the key's value does not descend from it. */
      lost: z.boolean().optional(),
    })
    .optional(),
  /** Whether the store holds it, and the workers whose caches do. They hold each sibling of their state. */
  stored: z.boolean(),
  caches: z.array(z.string()),
});
export type TrafficVersion = z.infer<typeof trafficVersion>;

const trafficKey = z.object({
  key: z.string(),
  reads: z.number(),
  readsPerSecond: z.number(),
  /** The committed puts that followed their run's read of the key, and how many of those were lost. */
  updates: z.number(),
  lostUpdates: z.number(),
  /** The committed merges. Counted for a draft, and for a key that the runs also update. */
  merges: z.number().optional(),
  /** The updates and merges whose run began before that of the one before had ended. */
  overlapping: z.number().optional(),
  /** The search ended early or events were missing, so `lostUpdates` is a lower bound. */
  incomplete: z.boolean().optional(),
  /** The newest run that is marked for this key. */
  lostUpdateRun: z.string().optional(),
  /** Absent if the store lacks the key, or did not answer. */
  store: heldVersion.optional(),
  /** The store did not answer, so it may have the key all the same. */
  silentStore: z.boolean().optional(),
  /** The caches that have the key. `behind` counts the stored versions that a cache has not received yet. */
  caches: z.array(heldVersion.extend({ worker: z.string(), behind: z.number().optional() })),
  /** A race that lost an update, all versions that are held, and the newest writes. Oldest first. */
  versions: z.array(trafficVersion).optional(),
  /** The newest such put. One of the key's last five seconds that read exactly two siblings is preferred. */
  join: trafficJoin.optional(),
});
export type TrafficKey = z.infer<typeof trafficKey>;

/** The reads of the DAG's runs that one worker's cache served. */
const trafficCache = z.object({
  worker: z.string(),
  /** Only on a cluster of several machines. */
  machine: z.string().optional(),
  ...reads,
});

const access = { seq: z.number(), node: z.string(), worker: z.string(), key: z.string() };

/** Some fields of the event with this `seq` in the run's trace. A nested call counts as its top node. */
const sampledEvent = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('function.triggered'),
    seq: z.number(),
    from: z.string(),
    to: z.string(),
    edges: z.array(z.number()).optional(),
  }),
  z.object({
    kind: z.literal('cache.read'),
    ...access,
    outcome: z.enum(['hit', 'miss', 'upstream']),
  }),
  z.object({ kind: z.literal('cache.write'), ...access }),
  z.object({
    kind: z.literal('storage.merged'),
    seq: z.number(),
    key: z.string(),
    /** The write is an update that is counted as lost. A later answer may add this. */
    lost: z.boolean().optional(),
  }),
]);
export type SampledEvent = z.infer<typeof sampledEvent>;

const sampledRun = z.object({
  invocation: z.string(),
  /**
   * In the order of the trace: the taken edges, each node's first two reads, and its writes of ten keys
   * and of all keys that are searched for lost updates, with their commits.
   */
  events: z.array(sampledEvent),
});
export type SampledRun = z.infer<typeof sampledRun>;

const sampledSecond = z.object({
  at: z.string(),
  /** The traced runs that ended in this second. At most two of them are sampled, by the hash of their id. */
  traced: z.number(),
  runs: z.array(sampledRun),
});

export const dagTraffic = z.object({
  dag: z.string(),
  kind: trafficKind,
  seconds: z.number(),
  runs: z.number(),
  failed: z.number(),
  /** The failed runs that have been retried or dismissed since. Absent without any. */
  settled: z.number().optional(),
  /** Without the time in which the runs were suspended. */
  p95Ms: z.number().optional(),
  /** The calls that were refused for lack of room or by a limit, and so left no run. Absent without any. */
  refused: z.number().optional(),
  /** The runs that wait for a limit now. Absent if there are none. */
  held: z.number().optional(),
  /** When the earliest of the runs began (ISO 8601). */
  since: z.string().optional(),
  /** With `lastTraffic`, once the window has stopped: the second of the last run (ISO 8601). */
  stoppedAt: z.string().optional(),
  /** The levels of the runs, the most used first. */
  levels: z.array(z.object({ consistency: z.enum(allLevels), runs: z.number() })).optional(),
  /** The runs with more than one attempt. */
  restarted: z.number().optional(),
  /** Absent unless a commit was refused, or an attempt waited for a lock. */
  contention: z
    .object({
      /** The key, or the prefix of the range, that caused most of those refusals and waits. */
      key: z.string(),
      /** The attempts that waited for the lock of any key. */
      lockWaits: z.number(),
      /** The runs that queue for `key` do not write it, so they could read it with `{ shared: true }`. */
      isOnlyRead: z.boolean().optional(),
    })
    .optional(),
  /** The runs of published versions that are no longer the newest. Absent if there are none. */
  outdated: z.number().optional(),
  /** The calls of `fetch`, in all attempts. */
  requests: z.number().optional(),
  /** The runs that are marked for a repeated request. Absent without any. */
  repeatedRequests: z.number().optional(),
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
  /** The ten most read keys, the most read first. For a draft, its ten most updated keys follow. */
  keys: z.array(trafficKey),
  /** One entry for each worker. */
  caches: z.array(trafficCache).optional(),
  /**
   * The trips to the store that hits have spared, and the medians of those hits and of the reads that went
   * there. Own writes, updates and reads from other caches do not count. Absent without such a read.
   */
  spared: z
    .object({
      hits: z.number(),
      misses: z.number(),
      hitMs: z.number().optional(),
      missMs: z.number().optional(),
    })
    .optional(),
  /** The three newest whole seconds, oldest first. */
  sample: z.array(sampledSecond).optional(),
  /** Machines that have not reported, and workers that were too busy to report their versions. */
  silentMachines: z.array(z.string()).optional(),
  silentWorkers: z.array(z.string()).optional(),
});
export type DagTraffic = z.infer<typeof dagTraffic>;

export const getDagTrafficRoute = route('GET', '/dags/{name}/traffic', dagTraffic);
export const getFunctionTrafficRoute = route('GET', '/functions/{name}/traffic', dagTraffic);
