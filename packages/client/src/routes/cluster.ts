/** `/api/v1/cluster`: the state of the cluster, its machines and its workers. */
import {
  cachedKeyList,
  type CachedKeyPage,
  type ClusterHistory,
  clusterHistory,
  type ClusterStatus,
  clusterStatus,
  type Compaction,
  compaction,
  type DroppedRecords,
  droppedRecords,
  type MachineChanged,
  machineChanged,
  type WorkerChanged,
  workerChanged,
} from '@stormglass/contract';
import {
  type ApiResult,
  type Client,
  ignoredBody,
  type RequestOptions,
  segmentOf,
} from '../http/client.ts';
import { type PageQuery, queryText } from '../http/query.ts';

const path = (worker: string) => `/api/v1/cluster/workers/${segmentOf(worker)}`;

export const getCluster = (
  client: Client,
  options?: RequestOptions,
): Promise<ApiResult<ClusterStatus>> =>
  client.request('GET', '/api/v1/cluster', { ...options, schema: clusterStatus });

/** The machines that came and went, and what each outage has cost the callers. */
export const getClusterHistory = (
  client: Client,
  options?: RequestOptions,
): Promise<ApiResult<ClusterHistory>> =>
  client.request('GET', '/api/v1/cluster/history', { ...options, schema: clusterHistory });

/** One page of the keys that a worker's cache holds now, in the order of their names. */
export const listCachedKeys = (
  client: Client,
  worker: string,
  query: PageQuery & { readonly contains?: string | undefined } = {},
  options?: RequestOptions,
): Promise<ApiResult<CachedKeyPage>> =>
  client.request('GET', `${path(worker)}/cache${queryText(query)}`, {
    ...options,
    schema: cachedKeyList,
  });

/** Resolves while the new worker is still starting. By default it goes to the machine with the fewest. */
export const addWorker = (
  client: Client,
  { machine, ...options }: RequestOptions & { readonly machine?: string | undefined } = {},
): Promise<ApiResult<WorkerChanged>> =>
  client.request('POST', `/api/v1/cluster/workers${queryText({ machine })}`, {
    ...options,
    schema: workerChanged,
  });

/** The worker takes no new work, and stops when its calls have ended. */
export const drainWorker = (
  client: Client,
  worker: string,
  options?: RequestOptions,
): Promise<ApiResult<undefined>> =>
  client.request('DELETE', path(worker), { ...options, schema: ignoredBody });

/** Sends SIGKILL to the worker's process. */
export const killWorker = (
  client: Client,
  worker: string,
  options?: RequestOptions,
): Promise<ApiResult<undefined>> =>
  client.request('POST', `${path(worker)}/kill`, { ...options, schema: ignoredBody });

const machinePath = (machine: string) => `/api/v1/cluster/machines/${segmentOf(machine)}`;

/** The machine hands over its storage nodes, finishes its runs and exits, as on SIGTERM. */
export const stopMachine = (
  client: Client,
  machine: string,
  options?: RequestOptions,
): Promise<ApiResult<MachineChanged>> =>
  client.request('DELETE', machinePath(machine), { ...options, schema: machineChanged });

/** The machine's process ends immediately. The others take over when its lease has run out. */
export const killMachine = (
  client: Client,
  machine: string,
  options?: RequestOptions,
): Promise<ApiResult<MachineChanged>> =>
  client.request('DELETE', `${machinePath(machine)}?signal=kill`, {
    ...options,
    schema: machineChanged,
  });

/** Removes tombstones and old entries of clocks. Runs and writes of keys wait meanwhile. */
export const compactCluster = (
  client: Client,
  options?: RequestOptions,
): Promise<ApiResult<Compaction>> =>
  client.request('POST', '/api/v1/cluster/compactions', { ...options, schema: compaction });

/** Deletes the records that storage cannot read. Their contents are lost. */
export const dropDamagedRecords = (
  client: Client,
  options?: RequestOptions,
): Promise<ApiResult<DroppedRecords>> =>
  client.request('DELETE', '/api/v1/cluster/damaged-records', {
    ...options,
    schema: droppedRecords,
  });
