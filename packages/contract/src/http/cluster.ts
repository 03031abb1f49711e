/**
 * The body of `/api/v1/cluster` (api.md, "Cluster").
 */
import * as z from 'zod';

/** A call that has kept its worker's thread for a while, and still does. */
export const computingStatus = z.object({
  function: z.string(),
  invocation: z.string(),
  node: z.string(),
  attempt: z.number(),
  /** ISO 8601. */
  since: z.string(),
  durationMs: z.number(),
});
export type ComputingStatus = z.infer<typeof computingStatus>;

export const executorStatus = z.object({
  id: z.string(),
  state: z.enum(['idle', 'busy']),
  /** Calls that run or wait on this executor now. */
  calls: z.number(),
  /** Share of the last second in which calls ran or waited here, 0 to 1. */
  utilisation: z.number(),
  pinnedFunctions: z.array(z.string()),
  /** Absent while calls take turns. */
  computing: computingStatus.optional(),
});

export const cacheStatus = z.object({
  keys: z.number(),
  bytes: z.number(),
  pinned: z.number(),
  hits: z.number(),
  misses: z.number(),
  upstream: z.number(),
});

export const workerStatus = z.object({
  id: z.string(),
  pid: z.number(),
  incarnation: z.number(),
  state: z.enum(['starting', 'running', 'draining']),
  /** Whether the process runs in a jail without network and environment. */
  jailed: z.boolean(),
  /**
   * The one thread on which all functions of the worker take turns: `computing` while one call keeps it
   * for itself, `stuck` when that has lasted for more than a second.
   */
  thread: z.enum(['free', 'computing', 'stuck']),
  executors: z.array(executorStatus),
  cache: cacheStatus,
});
export type WorkerStatus = z.infer<typeof workerStatus>;

/** A process that waits to become a worker: in place of one that is lost, or one more. */
export const spareStatus = z.object({
  id: z.string(),
  pid: z.number(),
  state: z.enum(['starting', 'ready']),
  jailed: z.boolean(),
});
export type SpareStatus = z.infer<typeof spareStatus>;

/** Starts of worker processes that failed in a row, the newest one included; they are tried again. */
export const failedStarts = z.object({
  count: z.number(),
  /** Of the newest one, for people. */
  reason: z.string(),
});
export type FailedStarts = z.infer<typeof failedStarts>;

const storageStatus = z.object({
  id: z.string(),
  /** Share of the hash ring that this node owns, 0 to 1. */
  ringShare: z.number(),
  keys: z.number(),
  bytes: z.number(),
  tier: z.enum(['memory', 'disk']),
});

/** Something that does not work while the rest goes on. */
export const condition = z.object({
  type: z.enum([
    'damaged-records',
    'storage-full',
    'data-missing',
    'history-unavailable',
    'worker-start-failed',
  ]),
  /** What is the matter, and what to do. */
  detail: z.string(),
});
export type Condition = z.infer<typeof condition>;

export const clusterStatus = z.object({
  /** ISO 8601. */
  startedAt: z.string(),
  workers: z.array(workerStatus),
  spares: z.array(spareStatus),
  /** Absent when the newest start of a worker process went well. */
  failedStarts: failedStarts.optional(),
  /** Absent while everything works. */
  conditions: z.array(condition).optional(),
  /** How many have been found since the start and are still there; absent where there is none. */
  damagedRecords: z.number().optional(),
  storage: z.array(storageStatus),
  schedulers: z.array(
    z.object({
      id: z.string(),
      running: z.number(),
      /** Those of `running` that wait for a worker. */
      waiting: z.number().optional(),
      completed: z.number(),
    }),
  ),
});
export type ClusterStatus = z.infer<typeof clusterStatus>;

export const workerChanged = z.object({
  id: z.string(),
  state: z.enum(['starting', 'draining', 'killed']),
});
export type WorkerChanged = z.infer<typeof workerChanged>;

export const droppedRecords = z.object({ dropped: z.array(z.string()) });
export type DroppedRecords = z.infer<typeof droppedRecords>;

/** The body of `/readyz`. */
export const readiness = clusterStatus
  .pick({ conditions: true, damagedRecords: true })
  .extend({ status: z.enum(['ok', 'degraded']) });
export type Readiness = z.infer<typeof readiness>;
