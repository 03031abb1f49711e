/** `/api/v1/key-replicas`: the storage nodes that take the writes of a key. */
import { isPathSafeKey, type KeyReplicas, keyReplicas } from '@stormglass/contract';
import type { ApiResult, Client, RequestOptions } from '../http/client.ts';

const pathOf = (key: string): string =>
  isPathSafeKey(key)
    ? `/api/v1/key-replicas/${encodeURIComponent(key)}`
    : `/api/v1/key-replicas?name=${encodeURIComponent(key)}`;

/** Fails with `key-not-found` if the key is absent. */
export const getKeyReplicas = (
  client: Client,
  key: string,
  options?: RequestOptions,
): Promise<ApiResult<KeyReplicas>> =>
  client.request('GET', pathOf(key), { ...options, schema: keyReplicas });

/** Fixes the number of replicas, the owner included. Resolves when they take writes. */
export const putKeyReplicas = (
  client: Client,
  key: string,
  count: number,
  options?: RequestOptions,
): Promise<ApiResult<KeyReplicas>> =>
  client.request('PUT', pathOf(key), { ...options, schema: keyReplicas, body: { count } });

/** Leaves the number of replicas to the policy. */
export const deleteKeyReplicas = (
  client: Client,
  key: string,
  options?: RequestOptions,
): Promise<ApiResult<KeyReplicas>> =>
  client.request('DELETE', pathOf(key), { ...options, schema: keyReplicas });
