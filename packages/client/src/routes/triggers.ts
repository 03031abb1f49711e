/** `/api/v1/triggers`: HTTP endpoints and schedules. */
import {
  type TriggerBody,
  type TriggerDetail,
  triggerDetail,
  triggerList,
} from '@stormglass/contract';
import {
  type ApiResult,
  type Client,
  ignoredBody,
  type RequestOptions,
  segmentOf,
  type WriteOptions,
} from '../http/client.ts';
import { mapResult } from '../http/results.ts';

const path = (name: string) => `/api/v1/triggers/${segmentOf(name)}`;

/** By name. */
export const listTriggers = (
  client: Client,
  options?: RequestOptions,
): Promise<ApiResult<readonly TriggerDetail[]>> =>
  client
    .request('GET', '/api/v1/triggers', { ...options, schema: triggerList })
    .then((result) => mapResult(result, (list) => list.triggers));

export const getTrigger = (
  client: Client,
  name: string,
  options?: RequestOptions,
): Promise<ApiResult<TriggerDetail>> =>
  client.request('GET', path(name), { ...options, schema: triggerDetail });

/** Creates or replaces a trigger. Its function or DAG must exist. */
export const putTrigger = (
  client: Client,
  name: string,
  body: TriggerBody,
  options?: WriteOptions,
): Promise<ApiResult<TriggerDetail>> =>
  client.request('PUT', path(name), { ...options, schema: triggerDetail, body });

export const deleteTrigger = (
  client: Client,
  name: string,
  options?: WriteOptions,
): Promise<ApiResult<undefined>> =>
  client.request('DELETE', path(name), { ...options, schema: ignoredBody });
