/** `/api/v1/key-lookups`: many keys in one request, in current or past versions. */
import { type KeyLookup, type KeyState, keyStates } from '@stormglass/contract';
import type { ApiResult, Client, RequestOptions } from '../http/client.ts';

export const lookUpKeys = (
  client: Client,
  keys: readonly KeyLookup[],
  options?: RequestOptions,
): Promise<ApiResult<{ readonly states: readonly KeyState[] }>> =>
  client.request('POST', '/api/v1/key-lookups', { ...options, schema: keyStates, body: { keys } });
