/**
 * Replays a draft on the newest runs that called it, a few at a time, so that the verdicts show as they
 * come.
 */
import { type ApiResult, replayRuns } from '@stormglass/client';
import type { InvocationStatus } from '@stormglass/contract';
import { useState } from 'react';
import { type Backend, useBackend } from '../../../base/backend/backend.ts';
import { listNewestRuns } from '../../../base/backend/last-run.ts';
import { useCancellable } from '../../../base/backend/use-cancellable.ts';
import type { ReplayedDraft } from '../../../base/run/compare/replayed-draft.ts';
import type { ReplayRow } from './replay-summary.ts';

const BATCH_LENGTH = 10;
const PAGE_LENGTH = 100;

async function findCallers(
  backend: Backend,
  names: readonly string[],
  count: number,
): Promise<ApiResult<readonly InvocationStatus[]>> {
  const runs: InvocationStatus[] = [];
  let cursor: string | undefined;
  do {
    const limit = Math.min(PAGE_LENGTH, count - runs.length);
    const page = await listNewestRuns(backend, {
      calls: names.join(','),
      trials: false,
      status: 'succeeded,failed,cancelled',
      limit,
      cursor,
    });
    if (!page.ok) return page;
    runs.push(...page.value.invocations);
    ({ cursor } = page.value);
  } while (cursor !== undefined && runs.length < count);
  return { ok: true, value: runs };
}

/** @param names the changed definitions, such as `functions/addTax` */
export function useReplays(draft: ReplayedDraft, names: readonly string[], count: number) {
  const backend = useBackend();
  const [rows, setRows] = useState<readonly ReplayRow[]>([]);
  const request = useCancellable(`${count} ${names.join()}`, async (signal) => {
    const found = await findCallers(backend, names, count);
    if (!found.ok || signal.aborted) return found;
    let known = found.value.map((run): ReplayRow => ({ run, replay: undefined }));
    setRows(known);
    for (let at = 0; at < known.length; at += BATCH_LENGTH) {
      const invocations = known.slice(at, at + BATCH_LENGTH).map(({ run }) => run.invocation);
      const answer = await replayRuns(backend, { draft, invocations }, { signal });
      if (!answer.ok) return answer;
      known = known.map((row, index) => ({
        ...row,
        replay: row.replay ?? answer.value.runs[index - at],
      }));
      if (!signal.aborted) setRows(known);
    }
    return found;
  });
  return { ...request, rows };
}
