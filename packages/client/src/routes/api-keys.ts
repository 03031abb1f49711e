/** `/api/v1/api-keys`: the credentials for HTTP endpoints and Lambda Invoke. */
import {
  type ApiKeyBody,
  type ApiKeyCreated,
  type ApiKeyDetail,
  createApiKeyRoute,
  deleteApiKeyRoute,
  listApiKeysRoute,
} from '@stormglass/contract';
import { type Call, call, callForField } from '../http/calls.ts';

/** No later answer has the secret. */
export const createApiKey: Call<[body: ApiKeyBody], ApiKeyCreated> = call(createApiKeyRoute);

/** Oldest first. */
export const listApiKeys: Call<[], readonly ApiKeyDetail[]> = callForField(
  listApiKeysRoute,
  'apiKeys',
);

/** When this resolves, no machine accepts the API key any more. */
export const deleteApiKey: Call<[id: string], undefined> = call(deleteApiKeyRoute);
