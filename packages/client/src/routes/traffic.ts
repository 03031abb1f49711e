/** `/api/v1/traffic`. */
import { trafficOverview, type TrafficOverview } from '@stormglass/contract';
import type { ApiResult, Client, RequestOptions } from '../http/client.ts';
import { queryText } from '../http/query.ts';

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
