/** Reads a key that may well be absent. */
import { type ApiResult, getKey, summarizeKeys } from '@stormglass/client';
import type { KeyDetail } from '@stormglass/contract';
import type { Key } from '@stormglass/core';
import type { Backend } from './backend.ts';

/**
 * Like `getKey`, but an absent key is a result without `detail`. The key's summary is asked for first, because
 * a browser logs every 404 as an error in its console.
 */
export async function findKey(
  backend: Backend,
  key: Key,
): Promise<ApiResult<{ readonly detail?: KeyDetail }>> {
  const summaries = await summarizeKeys(backend, [key]);
  if (summaries.ok && summaries.value.keys.length === 0) return { ok: true, value: {} };
  const response = await getKey(backend, key);
  if (response.ok) return { ok: true, value: { detail: response.value } };
  return response.problem.type === 'key-not-found' ? { ok: true, value: {} } : response;
}
