/** A key's value in the store. */
import { type ApiResult, getKey } from '@stormglass/client';
import type { KeyDetail } from '@stormglass/contract';
import type { Key } from '@stormglass/core';
import { type Backend, useBackend } from '../../base/backend/backend.ts';
import { useRequest } from '../../base/backend/queries.ts';

/** Like `getKey`, but an absent key is a result rather than a problem. */
async function findKey(
  backend: Backend,
  key: Key,
): Promise<ApiResult<{ readonly detail?: KeyDetail }>> {
  const response = await getKey(backend, key);
  if (response.ok) return { ok: true, value: { detail: response.value } };
  return response.problem.type === 'key-not-found' ? { ok: true, value: {} } : response;
}

export function useKey(name: Key, intervalMs?: number) {
  const backend = useBackend();
  return useRequest(['key', name], () => findKey(backend, name), intervalMs);
}
