/** Finds the newest runs that match, however long ago. */
import {
  type ApiResult,
  type Client,
  type InvocationQuery,
  listInvocations,
} from '@stormglass/client';
import type { InvocationPage } from '@stormglass/contract';

/** The first page that has a run, or the last page. A long search can return empty pages before that. */
export async function listNewestRuns(
  client: Client,
  filters: InvocationQuery,
): Promise<ApiResult<InvocationPage>> {
  const response = await listInvocations(client, filters);
  if (!response.ok) return response;
  const { invocations, cursor } = response.value;
  return invocations.length === 0 && cursor !== undefined
    ? listNewestRuns(client, { ...filters, cursor })
    : response;
}

export const findLastRun = (
  client: Client,
  filters: InvocationQuery,
): Promise<ApiResult<InvocationPage>> => listNewestRuns(client, { limit: 1, ...filters });
