/** `/api/v1/api-keys`: the credentials for HTTP endpoints and Lambda Invoke. */
import {
  type ApiKeyBody,
  type ApiKeyCreated,
  apiKeyCreated,
  type ApiKeyDetail,
  apiKeyList,
} from '@stormglass/contract';
import {
  type ApiResult,
  type Client,
  ignoredBody,
  type RequestOptions,
  segmentOf,
} from '../http/client.ts';
import { mapResult } from '../http/results.ts';

/** No later answer has the secret. */
export const createApiKey = (
  client: Client,
  body: ApiKeyBody,
  options?: RequestOptions,
): Promise<ApiResult<ApiKeyCreated>> =>
  client.request('POST', '/api/v1/api-keys', { ...options, schema: apiKeyCreated, body });

/** Oldest first. */
export const listApiKeys = (
  client: Client,
  options?: RequestOptions,
): Promise<ApiResult<readonly ApiKeyDetail[]>> =>
  client
    .request('GET', '/api/v1/api-keys', { ...options, schema: apiKeyList })
    .then((result) => mapResult(result, (list) => list.apiKeys));

/** When this resolves, no machine accepts the API key any more. */
export const deleteApiKey = (
  client: Client,
  id: string,
  options?: RequestOptions,
): Promise<ApiResult<undefined>> =>
  client.request('DELETE', `/api/v1/api-keys/${segmentOf(id)}`, {
    ...options,
    schema: ignoredBody,
  });
