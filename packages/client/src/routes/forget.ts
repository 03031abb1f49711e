/** `/api/v1/forget`. */
import { type ForgetBody, forgotten, type Forgotten } from '@stormglass/contract';
import type { ApiResult, Client, RequestOptions } from '../http/client.ts';

/** Deletes keys with their past, and the ended runs that touched them. Only the owner may. */
export const forget = (
  client: Client,
  body: ForgetBody,
  options?: RequestOptions,
): Promise<ApiResult<Forgotten>> =>
  client.request('POST', '/api/v1/forget', { ...options, schema: forgotten, body });
