/** `/api/v1/traffic`, and the traffic of one function. */
import {
  type DagTraffic,
  dagTraffic,
  trafficOverview,
  type TrafficOverview,
  type TrafficSelection,
} from '@stormglass/contract';
import type { ApiResult, Client, RequestOptions } from '../http/client.ts';
import { queryText } from '../http/query.ts';
import { pathOf } from './definition-routes.ts';

/** The figures of every DAG, function and trigger in the last `seconds`, by default 60. */
export const getTraffic = (
  client: Client,
  query: { readonly seconds?: number } = {},
  options?: RequestOptions,
): Promise<ApiResult<TrafficOverview>> =>
  client.request('GET', `/api/v1/traffic${queryText(query)}`, {
    ...options,
    schema: trafficOverview,
  });

/** The figures of the function's direct runs in the last `seconds`, by default 60, as a DAG with one node. */
export const getFunctionTraffic = (
  client: Client,
  name: string,
  query: TrafficSelection & { readonly seconds?: number } = {},
  options?: RequestOptions,
): Promise<ApiResult<DagTraffic>> =>
  client.request('GET', `${pathOf('functions', name)}/traffic${queryText(query)}`, {
    ...options,
    schema: dagTraffic,
  });
