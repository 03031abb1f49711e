/** `/api/v1/cluster`: the state of the cluster, its machines and its workers. */
import {
  addWorkerRoute,
  type CachedKeyPage,
  type ClusterHistory,
  type ClusterStatus,
  compactClusterRoute,
  type Compaction,
  drainWorkerRoute,
  dropDamagedRecordsRoute,
  type DroppedRecords,
  getClusterHistoryRoute,
  getClusterRoute,
  killWorkerRoute,
  listCachedKeysRoute,
  type MachineChanged,
  stopMachineRoute,
  type WorkerChanged,
} from '@stormglass/contract';
import { type Call, call, callWithQuery, send } from '../http/calls.ts';
import { type ApiResult, type Client, ignoredBody, type RequestOptions } from '../http/client.ts';
import type { PageQuery } from '../http/query.ts';

export const getCluster: Call<[], ClusterStatus> = call(getClusterRoute);

/** The machines that came and went, and what each outage has cost the callers. */
export const getClusterHistory: Call<[], ClusterHistory> = call(getClusterHistoryRoute);

/** One page of the keys that a worker's cache holds now, in the order of their names. */
export const listCachedKeys: Call<
  [worker: string, query?: PageQuery & { readonly contains?: string | undefined }],
  CachedKeyPage
> = callWithQuery(listCachedKeysRoute);

/** Resolves while the new worker is still starting. By default it goes to the machine with the fewest. */
export const addWorker = (
  client: Client,
  { machine, ...options }: RequestOptions & { readonly machine?: string | undefined } = {},
): Promise<ApiResult<WorkerChanged>> => send(client, addWorkerRoute, [], options, { machine });

/** The worker takes no new work, and stops when its calls have ended. */
export const drainWorker = (
  client: Client,
  worker: string,
  options?: RequestOptions,
): Promise<ApiResult<undefined>> =>
  send(client, { ...drainWorkerRoute, answer: ignoredBody }, [worker], options);

/** Sends SIGKILL to the worker's process. */
export const killWorker = (
  client: Client,
  worker: string,
  options?: RequestOptions,
): Promise<ApiResult<undefined>> =>
  send(client, { ...killWorkerRoute, answer: ignoredBody }, [worker], options);

/** The machine hands over its storage nodes, finishes its runs and exits, as on SIGTERM. */
export const stopMachine: Call<[machine: string], MachineChanged> = call(stopMachineRoute);

/** The machine's process ends immediately. The others take over when its lease has run out. */
export const killMachine: Call<[machine: string], MachineChanged> = call(stopMachineRoute, {
  signal: 'kill',
});

/** Removes tombstones and old entries of clocks. Runs and writes of keys wait meanwhile. */
export const compactCluster: Call<[], Compaction> = call(compactClusterRoute);

/** Deletes the records that storage cannot read. Their contents are lost. */
export const dropDamagedRecords: Call<[], DroppedRecords> = call(dropDamagedRecordsRoute);
