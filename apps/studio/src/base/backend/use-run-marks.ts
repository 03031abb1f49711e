/** The marks of a run that has succeeded, such as a lost update. */
import type { InvocationStatus } from '@stormglass/contract';
import { type Backend, nowOf, useBackend } from './backend.ts';
import { POLL_INTERVAL_MS, useRequest } from './queries.ts';
import { findMarkedRun } from './search-runs.ts';

/** Events and marks may come this long after a run's end. */
const SETTLING_MS = 10_000;

export const isSettling = (backend: Backend, run: InvocationStatus | undefined): boolean =>
  run?.durationMs !== undefined &&
  nowOf(backend).getTime() - Date.parse(run.startedAt) - run.durationMs < SETTLING_MS;

export function useRunMarks(record: InvocationStatus | undefined): InvocationStatus['marks'] {
  const backend = useBackend();
  const isDone = record?.status === 'succeeded';
  return useRequest(
    ['marks', record?.invocation, isDone],
    () => (isDone ? findMarkedRun(backend, record) : Promise.resolve({ ok: true, value: null })),
    () => isDone && isSettling(backend, record) && POLL_INTERVAL_MS,
  ).value?.marks;
}
