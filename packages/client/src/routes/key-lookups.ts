/** `/api/v1/key-lookups`: many keys in one request, in current or past versions. */
import { type KeyLookup, type KeyState, lookUpKeysRoute } from '@stormglass/contract';
import { send } from '../http/calls.ts';
import type { ApiResult, Client, RequestOptions } from '../http/client.ts';

export const lookUpKeys = (
  client: Client,
  keys: readonly KeyLookup[],
  options?: RequestOptions,
): Promise<ApiResult<{ readonly states: readonly KeyState[] }>> =>
  send(client, lookUpKeysRoute, [], { ...options, body: { keys } });
