/** Searches runs. The server matches substrings, so matches of `user: 7` on `user: 70` are dropped here. */
import { type ApiResult, type InvocationQuery, listInvocations } from '@stormglass/client';
import type { InvocationPage } from '@stormglass/contract';
import type { Backend } from './backend.ts';

const NAMED_NUMBER = /^"\w+":-?\d+(?:\.\d+)?$/u;

export async function searchRuns(
  backend: Backend,
  filters: InvocationQuery,
): Promise<ApiResult<InvocationPage>> {
  const response = await listInvocations(backend, filters);
  const sought = String(filters.argument).toLowerCase();
  if (!response.ok || !NAMED_NUMBER.test(sought)) return response;
  const invocations = response.value.invocations.filter((run) => {
    // A long input is listed only in part, and may have the number further on.
    if (run.argumentsPreview !== undefined) return true;
    const text = JSON.stringify(run.arguments ?? {}).toLowerCase();
    return text.includes(`${sought},`) || text.includes(`${sought}}`);
  });
  return { ok: true, value: { ...response.value, invocations } };
}
