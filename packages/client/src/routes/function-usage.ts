/** `/api/v1/usage/functions`. */
import { functionUsage, type FunctionUsage } from '@stormglass/contract';
import type { ApiResult, Client, RequestOptions } from '../http/client.ts';

/** The calls and the time of each function, since the server started. */
export const getFunctionUsage = (
  client: Client,
  options?: RequestOptions,
): Promise<ApiResult<FunctionUsage>> =>
  client.request('GET', '/api/v1/usage/functions', { ...options, schema: functionUsage });
