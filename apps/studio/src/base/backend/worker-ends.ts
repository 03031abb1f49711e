/** The workers that have ended without being asked to, and the runs that this has cost an attempt. */
import { getClusterHistory, listInvocations } from '@stormglass/client';
import type { ClusterChange, ClusterHistory } from '@stormglass/contract';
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

export interface Restarted {
  /** Such as `Of the runs in progress, 3 started again.` */
  readonly text: string;
  /** When the oldest of them started. `undefined` if there is none. */
  readonly from: string | undefined;
}

/** `undefined` until they are counted. A run's record does not say why it started again, so neither does this. */
export function useRestarted({ id: worker, at }: ClusterChange): Restarted | undefined {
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
  const isCut = value?.invocations.length === RUNS_MAX && runs.length > 0;
  const count = `${isCut ? 'at least ' : ''}${runs.length === 0 ? 'none' : runs.length}`;
  return { text: `Of the runs in progress, ${count} started again.`, from: runs.at(-1)?.startedAt };
}
