/** `/api/v1/key-replicas`: the storage nodes that take the writes of a key. */
import {
  deleteKeyReplicasRoute,
  getKeyReplicasRoute,
  type KeyReplicas,
  putKeyReplicasRoute,
} from '@stormglass/contract';
import type { ApiResult, Client, RequestOptions } from '../http/client.ts';
import { requestKey } from './keys.ts';

/** Fails with `key-not-found` if the key is absent. */
export const getKeyReplicas = (
  client: Client,
  key: string,
  options?: RequestOptions,
): Promise<ApiResult<KeyReplicas>> => requestKey(client, getKeyReplicasRoute, key, options);

/** Fixes the number of replicas, the owner included. Resolves when they take writes. */
export const putKeyReplicas = (
  client: Client,
  key: string,
  count: number,
  options?: RequestOptions,
): Promise<ApiResult<KeyReplicas>> =>
  requestKey(client, putKeyReplicasRoute, key, { ...options, body: { count } });

/** Leaves the number of replicas to the policy. */
export const deleteKeyReplicas = (
  client: Client,
  key: string,
  options?: RequestOptions,
): Promise<ApiResult<KeyReplicas>> => requestKey(client, deleteKeyReplicasRoute, key, options);
