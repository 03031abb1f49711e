/** Finds the newest run that matches, however long ago. */
import { type ApiResult, type InvocationQuery, listInvocations } from '@stormglass/client';
import type { InvocationPage } from '@stormglass/contract';
import type { Backend } from './backend.ts';

/** The first page that has a run, or the last page. A long search can return empty pages before that. */
export async function findLastRun(
  backend: Backend,
  filters: InvocationQuery,
): Promise<ApiResult<InvocationPage>> {
  const response = await listInvocations(backend, { limit: 1, ...filters });
  if (!response.ok) return response;
  const { invocations, cursor } = response.value;
  return invocations.length === 0 && cursor !== undefined
    ? findLastRun(backend, { ...filters, cursor })
    : response;
}
