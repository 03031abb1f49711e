/**
 * The body of `/api/v1/cluster` (docs/reference/http.md).
 */
import * as z from 'zod';
import { versionVector } from '../values/version-vector.ts';
import { budgetStatus, fileStatus, workStatus } from './budgets.ts';
import { route } from './route.ts';

/** A call that has occupied its worker's thread for a while and is still running. */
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

const executorStatus = z.object({
  id: z.string(),
  state: z.enum(['idle', 'busy']),
  /** Calls that run or wait on this executor now. */
  calls: z.number(),
  /** Share of the last second in which calls ran or waited here, 0 to 1. */
  utilisation: z.number(),
  pinnedFunctions: z.array(z.string()),
  /** Absent unless one call occupies the thread. */
  computing: computingStatus.optional(),
});

const cacheStatus = z.object({
  keys: z.number(),
  bytes: z.number(),
  pinned: z.number(),
  hits: z.number(),
  misses: z.number(),
  upstream: z.number(),
});

/** The id of a member of `machines`. */
const machine = z.string().optional();

export const workerStatus = z.object({
  id: z.string(),
  machine,
  /** Present if `machine` has lent the worker: the machine whose calls it runs. */
  lentTo: machine,
  pid: z.number(),
  incarnation: z.number(),
  state: z.enum(['starting', 'running', 'draining']),
  /** Whether the process runs in a jail without network and environment. */
  jailed: z.boolean(),
  /**
   * The thread that all functions of the worker share: `computing` while one call occupies it, `stuck`
   * once that has lasted more than a second.
   */
  thread: z.enum(['free', 'computing', 'stuck']),
  executors: z.array(executorStatus),
  cache: cacheStatus,
});
export type WorkerStatus = z.infer<typeof workerStatus>;

/** A standby process, ready to replace a lost worker or to become an additional one. */
export const spareStatus = z.object({
  id: z.string(),
  machine,
  pid: z.number(),
  state: z.enum(['starting', 'ready']),
  jailed: z.boolean(),
});
export type SpareStatus = z.infer<typeof spareStatus>;

/** Consecutive failures to start a worker process. The server keeps retrying. */
export const failedStarts = z.object({
  count: z.number(),
  /** A readable reason for the latest failure. */
  reason: z.string(),
});
export type FailedStarts = z.infer<typeof failedStarts>;

const storageStatus = z.object({
  id: z.string(),
  /** The machine that holds the node; absent while none does. */
  machine,
  /** Rises each time that a machine takes the node; on a single server, with each start. */
  term: z.number().optional(),
  /** Present while `machine` has been taking the node over for more than a second. Its writes wait. */
  isTakingOver: z.literal(true).optional(),
  /** Share of the hash ring that this node owns, 0 to 1. */
  ringShare: z.number(),
  keys: z.number(),
  bytes: z.number(),
  /** The deleted keys of all spaces that it remembers until the next compaction. */
  tombstones: z.number().optional(),
  /** The estimated size of the values that it has in memory, of all spaces. */
  memoryBytes: z.number().optional(),
  tier: z.enum(['memory', 'disk']),
});

export const machineStatus = z.object({
  id: z.string(),
  /** `host:port`, as the other machines dial it; absent without an engine. */
  address: z.string().optional(),
  state: z.enum(['joining', 'ready', 'draining']),
  isController: z.boolean(),
  release: z.string(),
  /** Its `LABELS`. Functions that need labels run only on a machine that has them all. */
  labels: z.array(z.string()).optional(),
  /** The version of its Python; absent if it cannot run Python functions. */
  python: z.string().optional(),
  /** The share of its workers' time that goes into calls, 0 to 1. */
  busy: z.number(),
  /** Present if the machine did not answer in time. Its workers and its scheduler are then not listed. */
  isSilent: z.literal(true).optional(),
});
export type MachineStatus = z.infer<typeof machineStatus>;

const engineStatus = z.object({
  kind: z.string(),
  version: z.string(),
  /** The standbys that a commit may wait for. */
  standbys: z.number(),
  /** The median duration of the answering machine's recent saves. */
  saveMs: z.number(),
});

/** A partial failure: the rest of the cluster keeps working. */
export const condition = z.object({
  type: z.enum([
    'damaged-records',
    'storage-full',
    'data-missing',
    'history-unavailable',
    'worker-start-failed',
    'engine-unreachable',
    'engine-not-replicated',
    'machine-unreachable',
    'storage-backlog',
    'trigger-loop',
    'nearly-full',
    'work-late',
    'clock-off',
  ]),
  /** The problem and its remedy. */
  detail: z.string(),
});
export type Condition = z.infer<typeof condition>;

export const clusterStatus = z.object({
  /** The release of the answering machine. Only in the space `main`. */
  version: z.string().optional(),
  /** ISO 8601. */
  startedAt: z.string(),
  /** In the order of their numbers. A server without an engine is the only one. */
  machines: z.array(machineStatus).optional(),
  /** The version of Python on the controller, which saves functions; absent if it takes no Python. */
  python: z.string().optional(),
  /** With an engine: rises with each change of the machines, or of what they hold. */
  epoch: z.number().optional(),
  /** Counts the starts of the whole cluster, and its compactions. */
  generation: z.number().optional(),
  /** Present while the machines speak the protocol of the release before, and new features wait. */
  upgrade: z
    .object({
      from: z.number(),
      to: z.number(),
      /** ISO 8601. Absent while an older machine is a member. */
      endsAt: z.string().optional(),
    })
    .optional(),
  /** The database that the machines share; absent on a single server. */
  engine: engineStatus.optional(),
  workers: z.array(workerStatus),
  spares: z.array(spareStatus),
  /** Absent when the newest start of a worker process went well. */
  failedStarts: failedStarts.optional(),
  /** Absent while everything works. */
  conditions: z.array(condition).optional(),
  /** Damaged records found since the start that still exist; absent if there are none. */
  damagedRecords: z.number().optional(),
  /** The budgets of each machine. In another space than `main`, only its quotas. */
  budgets: z.array(budgetStatus).optional(),
  /** The work that is promised and not done yet, in all spaces. Absent while no controller answers. */
  work: z.array(workStatus).optional(),
  /** The room that the files and the packages of functions take on each machine. */
  files: z.array(fileStatus).optional(),
  /** ISO 8601. When the last backup of a single server was complete; absent if there was none. */
  lastBackupAt: z.string().optional(),
  storage: z.array(storageStatus),
  schedulers: z.array(
    z.object({
      id: z.string(),
      machine,
      running: z.number(),
      /** The number of `running` invocations that wait for a worker. */
      waiting: z.number().optional(),
      completed: z.number(),
    }),
  ),
});
export type ClusterStatus = z.infer<typeof clusterStatus>;

/** The newest copy of a key in a cache. */
export const cachedKey = z.object({
  key: z.string(),
  /** Empty if the cache knows that the key was never written. */
  version: versionVector,
  etag: z.string().optional(),
  /** 0: the cache knows that the key is absent or deleted. */
  siblings: z.number(),
  /** The value's JSON text, cut at 200 characters. */
  preview: z.string().optional(),
});
export type CachedKey = z.infer<typeof cachedKey>;

const cachedKeyList = z.object({
  /** In the order of their names. */
  keys: z.array(cachedKey),
  /** The matching keys of all pages. */
  total: z.number(),
  cursor: z.string().optional(),
});
export type CachedKeyPage = z.infer<typeof cachedKeyList>;

const workerChanged = z.object({
  id: z.string(),
  state: z.enum(['starting', 'draining', 'killed']),
});
export type WorkerChanged = z.infer<typeof workerChanged>;

const machineChanged = z.object({ id: z.string(), state: z.enum(['draining', 'killed']) });
export type MachineChanged = z.infer<typeof machineChanged>;

const compaction = z.object({
  /** The generation that it has begun. */
  generation: z.number(),
  /** How long runs and writes of keys were held. */
  pausedMs: z.number(),
});
export type Compaction = z.infer<typeof compaction>;

const droppedRecords = z.object({ dropped: z.array(z.string()) });
export type DroppedRecords = z.infer<typeof droppedRecords>;

/** The body of `/readyz`. */
const readiness = clusterStatus
  .pick({ conditions: true, damagedRecords: true })
  .extend({ status: z.enum(['ok', 'degraded']) });
export type Readiness = z.infer<typeof readiness>;

const alive = z.object({ status: z.literal('ok') });

export const takeBackupRoute = route('POST', '/backups');
export const getClusterRoute = route('GET', '/cluster', clusterStatus);
export const compactClusterRoute = route('POST', '/cluster/compactions', compaction);
export const dropDamagedRecordsRoute = route('DELETE', '/cluster/damaged-records', droppedRecords);
export const stopMachineRoute = route('DELETE', '/cluster/machines/{id}', machineChanged);
export const addWorkerRoute = route('POST', '/cluster/workers', workerChanged);
export const drainWorkerRoute = route('DELETE', '/cluster/workers/{id}', workerChanged);
export const listCachedKeysRoute = route('GET', '/cluster/workers/{id}/cache', cachedKeyList);
export const killWorkerRoute = route('POST', '/cluster/workers/{id}/kill', workerChanged);
export const getHealthRoute = { method: 'GET', path: '/healthz', answer: alive } as const;
export const getMetricsRoute = { method: 'GET', path: '/metrics' } as const;
export const getReadinessRoute = { method: 'GET', path: '/readyz', answer: readiness } as const;
