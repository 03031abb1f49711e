/** Searches runs. The server matches substrings, so matches of `user: 7` on `user: 70` are dropped here. */
import { listInvocations, type InvocationPage } from '../api/invocations.ts';
import type { Query } from '../api/query.ts';
import type { Answer } from '../api/request.ts';

const NAMED_NUMBER = /^"\w+":-?\d+(?:\.\d+)?$/u;

export async function searchRuns(filters: Query): Promise<Answer<InvocationPage>> {
  const answer = await listInvocations(filters);
  const sought = String(filters['argument']).toLowerCase();
  if (!answer.ok || !NAMED_NUMBER.test(sought)) return answer;
  const invocations = answer.value.invocations.filter((run) => {
    // A long input is listed only in part, and may have the number further on.
    if (run.argumentsPreview !== undefined) return true;
    const text = JSON.stringify(run.arguments ?? {}).toLowerCase();
    return text.includes(`${sought},`) || text.includes(`${sought}}`);
  });
  return { ok: true, value: { ...answer.value, invocations } };
}
