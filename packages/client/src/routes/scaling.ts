/** `/api/v1/cluster/scaling`: objectives, and how many machines the cluster wants. */
import {
  type ScalingHistory,
  scalingHistory,
  type ScalingSettingsBody,
  type ScalingStatus,
  scalingStatus,
} from '@stormglass/contract';
import type { ApiResult, Client, RequestOptions } from '../http/client.ts';

const PATH = '/api/v1/cluster/scaling';

export const getScaling = (
  client: Client,
  options?: RequestOptions,
): Promise<ApiResult<ScalingStatus>> =>
  client.request('GET', PATH, { ...options, schema: scalingStatus });

/** A setting that is left out keeps its value. */
export const putScaling = (
  client: Client,
  body: ScalingSettingsBody,
  options?: RequestOptions,
): Promise<ApiResult<ScalingStatus>> =>
  client.request('PUT', PATH, { ...options, body, schema: scalingStatus });

/** Load, latency and decisions over the last hours. */
export const getScalingHistory = (
  client: Client,
  options?: RequestOptions,
): Promise<ApiResult<ScalingHistory>> =>
  client.request('GET', `${PATH}/history`, { ...options, schema: scalingHistory });
