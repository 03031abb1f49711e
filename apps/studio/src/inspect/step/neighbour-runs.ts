/** Finds the runs just before and after a run, in a list that can only be read newest first. */
import type { InvocationStatus } from '@stormglass/contract';

type Run = Pick<InvocationStatus, 'invocation' | 'startedAt'>;

/** One page of the runs that started within these times, both included. It is empty only at the end. */
export type ListRuns<T extends Run> = (query: {
  readonly from?: string | undefined;
  readonly to?: string | undefined;
  readonly cursor?: string | undefined;
}) => Promise<{ readonly invocations: readonly T[]; readonly cursor?: string | undefined }>;

const msOf = ({ startedAt }: Run): number => Date.parse(startedAt);

async function* runsIn<T extends Run>(list: ListRuns<T>, from: string | undefined, to: string) {
  let cursor: string | undefined;
  do {
    const page = await list({ from, to, cursor });
    yield* page.invocations;
    ({ cursor } = page);
  } while (cursor !== undefined);
}

export async function previousRun<T extends Run>(list: ListRuns<T>, run: Run) {
  let isPassed = false;
  for await (const other of runsIn(list, undefined, run.startedAt)) {
    if (isPassed || msOf(other) < msOf(run)) return other;
    isPassed = other.invocation === run.invocation;
  }
  return undefined;
}

/** Bisects the time after the run until one page reaches back to it, so a million later runs cost little. */
export async function nextRun<T extends Run>(list: ListRuns<T>, run: Run) {
  const from = run.startedAt;
  let oldest: T | undefined;
  let emptyUntilMs = msOf(run) - 1;
  let toMs: number | undefined;
  do {
    const to = toMs === undefined ? undefined : new Date(toMs).toISOString();
    const { invocations, cursor } = await list({ from, to });
    const index = invocations.findIndex(({ invocation }) => invocation === run.invocation);
    const last = (index === -1 ? invocations : invocations.slice(0, index)).at(-1);
    if (last !== undefined && (index !== -1 || cursor === undefined)) return last;
    oldest = last ?? oldest;
    if (oldest === undefined) return undefined;
    if (last === undefined) emptyUntilMs = toMs ?? emptyUntilMs;
    toMs = Math.floor((emptyUntilMs + msOf(oldest)) / 2);
  } while (toMs > emptyUntilMs);
  // More runs than fit a page can start in one millisecond.
  for await (const other of runsIn(list, from, oldest.startedAt)) {
    if (other.invocation === run.invocation) break;
    oldest = other;
  }
  return oldest;
}
