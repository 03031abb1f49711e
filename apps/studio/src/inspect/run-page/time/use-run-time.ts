/** The times of the run on the screen. While it continues, its open bars grow. */
import type { DagDetail, InvocationStatus } from '@stormglass/contract';
import { useMemo } from 'react';
import { useBackend } from '../../../base/backend/backend.ts';
import { isOpen, useRun } from '../../../base/backend/run-store.ts';
import { useNowMs } from '../../../base/backend/use-now-ms.ts';
import { boxesOf } from '../../../base/blocks/drawn-names.ts';
import { type RunTime, runTimeOf } from './run-time.ts';

const TICK_MS = 500;

export function useRunTime(run: InvocationStatus, dag: DagDetail | undefined): RunTime | undefined {
  const backend = useBackend();
  const records = useRun((state) => state.invocation === run.invocation && state.records);
  const tracedFrom = useRun((state) => state.trace?.clusterStartedAt);
  const nowMs = useNowMs(isOpen(run.status), TICK_MS);
  const epochMs =
    tracedFrom === undefined ? backend.clock.getState().epochMs : Date.parse(tracedFrom);
  const nowAt = isOpen(run.status) && epochMs !== undefined ? (nowMs - epochMs) * 1_000 : undefined;
  const queuedUs = (run.queuedMs ?? 0) * 1_000;
  return useMemo(
    () =>
      records === false
        ? undefined
        : runTimeOf(records, {
            queuedUs,
            nowAt,
            nodes: dag?.nodes,
            boxes: dag && boxesOf(dag).map(({ nodes }) => nodes),
          }),
    [records, queuedUs, nowAt, dag],
  );
}
