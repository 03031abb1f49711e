/**
 * `/api/v1/cluster`.
 */
import { clusterStatus } from '@stormglass/contract';
import type { ClusterStatus } from '@stormglass/contract';
import type { WorkerId } from '@stormglass/core';
import { nothing } from './nothing.ts';
import { request } from './request.ts';
import type { Answer } from './request.ts';

export const getCluster = (): Promise<Answer<ClusterStatus>> =>
  request('GET', '/cluster', { schema: clusterStatus });

/** Ends the worker's process the hard way, as a crash would. */
export const killWorker = (worker: WorkerId): Promise<Answer<undefined>> =>
  request('POST', `/cluster/workers/${encodeURIComponent(worker)}/kill`, { schema: nothing });
