/** A key's value in the store. */
import { type ApiResult, getKey } from '@stormglass/client';
import type { KeyDetail } from '@stormglass/contract';
import type { Key } from '@stormglass/core';
import { type Backend, useBackend } from '../../base/backend/backend.ts';
import { loadedValueOf, useRequest } from '../../base/backend/queries.ts';

const NOT_MODIFIED = 304;

interface Found {
  readonly detail?: KeyDetail;
}

/** Like `getKey`, but an absent key is a result rather than a problem, and a known value is not sent again. */
async function findKey(backend: Backend, key: Key, known: Found = {}): Promise<ApiResult<Found>> {
  // The page shows the version of a counter, which may change under the same tag.
  const etag = known.detail?.kind === 'counter' ? undefined : known.detail?.etag;
  const headers = etag === undefined ? undefined : { 'if-none-match': `"${etag}"` };
  const response = await getKey(backend, key, { headers });
  if (response.ok) return { ok: true, value: { detail: response.value } };
  if (response.problem.status === NOT_MODIFIED) return { ok: true, value: known };
  return response.problem.type === 'key-not-found' ? { ok: true, value: {} } : response;
}

export function useKey(name: Key, intervalMs?: number) {
  const backend = useBackend();
  const key = ['key', name];
  return useRequest(key, () => findKey(backend, name, loadedValueOf(backend, key)), intervalMs);
}
