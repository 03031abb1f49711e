/** The workers that have ended without being asked to, and the runs that this has cost an attempt. */
import { getClusterHistory, listInvocations } from '@stormglass/client';
import type { ClusterChange, ClusterHistory } from '@stormglass/contract';
import { countText } from '../text/format-amount.ts';
import { timeText } from '../text/time-text.ts';
import { nowOf, useBackend } from './backend.ts';
import { useRequest } from './queries.ts';
import { useHasRole } from './use-rights.ts';

const INTERVAL_MS = 2_000;
/** For this long, the runs that a crash has interrupted may still be ending. */
const SETTLING_MS = 60_000;
const RUNS_MAX = 200;

export const isWorkerEnd = ({ change }: ClusterChange): boolean => change === 'worker-crashed';

/** Oldest first. */
export function useWorkerEnds(): readonly ClusterChange[] {
  const [backend, mayRead] = [useBackend(), useHasRole('present')];
  const { value } = useRequest<ClusterHistory | null>(
    ['worker ends', mayRead],
    async () => (mayRead ? getClusterHistory(backend) : ({ ok: true, value: null } as const)),
    INTERVAL_MS,
  );
  return value?.changes.filter(isWorkerEnd) ?? [];
}

export const workerEndText = ({ id, at }: ClusterChange, now: Date): string =>
  `${id} ended at ${timeText(at, now)} and was replaced`;

/** Such as `3 runs started again`. `undefined` until they are counted. */
export function useRestartedText({ id: worker, at }: ClusterChange): string | undefined {
  const backend = useBackend();
  const atMs = Date.parse(at);
  const { value } = useRequest(
    ['runs of an ended worker', worker, at],
    () => listInvocations(backend, { worker, restarted: true, to: at, limit: RUNS_MAX }),
    nowOf(backend).getTime() - atMs < SETTLING_MS ? INTERVAL_MS : undefined,
  );
  // Only a run that was in progress can have lost its attempt to this crash.
  const runs = value?.invocations.filter(
    ({ startedAt, durationMs = Infinity }) => Date.parse(startedAt) + durationMs >= atMs,
  );
  if (runs === undefined) return undefined;
  if (runs.length === 0) return 'No run started again';
  return `${runs.length === RUNS_MAX ? 'At least ' : ''}${countText(runs.length, 'run')} started again`;
}
