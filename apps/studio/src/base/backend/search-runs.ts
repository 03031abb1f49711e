/** Searches runs as people mean it: `user: 7` finds neither `user: 70` nor `superuser: 7`. */
import {
  type ApiResult,
  type Client,
  type InvocationQuery,
  listInvocations,
} from '@stormglass/client';
import type { InvocationPage, InvocationStatus } from '@stormglass/contract';
import type { Backend } from './backend.ts';

const BEGINS_WITH_NAME = /^[\p{L}_$][\p{L}\p{M}\d_$]*:(?:\s|-?\d+$)/u;
const ENDS_WITH_NAMED_NUMBER = /(?:^|[\s,{"])[\p{L}_$][\p{L}\p{M}\d_$]*"?:\s*-?\d+(?:\.\d+)?$/u;

export function searchRuns(
  backend: Backend,
  filters: InvocationQuery,
): Promise<ApiResult<InvocationPage>> {
  const typed = filters.argument?.trim() ?? '';
  return listInvocations(backend, {
    ...filters,
    wholeName: BEGINS_WITH_NAME.test(typed) || undefined,
    wholeNumber: ENDS_WITH_NAMED_NUMBER.test(typed) || undefined,
  });
}

/** The run as a list has it, since only lists have marks; `null` if the history no longer holds it. */
export async function findMarkedRun(
  client: Client,
  { invocation, startedAt }: Pick<InvocationStatus, 'invocation' | 'startedAt'>,
): Promise<ApiResult<InvocationStatus | null>> {
  const query = { from: startedAt, to: startedAt, with: 'marks', limit: 200 } as const;
  const listed = await listInvocations(client, query);
  if (!listed.ok) return listed;
  return {
    ok: true,
    value:
      listed.value.invocations.find((candidate) => candidate.invocation === invocation) ?? null,
  };
}
