/** Loads all that a run's page shows, and keeps it current while the run or its family continues. */
import { getEffects, getInvocation, getProgram, getWaits } from '@stormglass/client';
import type {
  InvocationEffects,
  InvocationStatus,
  InvocationWaits,
  Problem,
} from '@stormglass/contract';
import type { InvocationId } from '@stormglass/core';
import { useEffect, useRef } from 'react';
import { useBackend } from '../../base/backend/backend.ts';
import type { PastRun } from '../../base/backend/past-run.ts';
import { POLL_INTERVAL_MS, reloadQueries, useRequest } from '../../base/backend/queries.ts';
import { isOpen, runStoreOf, shownStatus, useRun } from '../../base/backend/run-store.ts';
import { isSettling, useRunMarks } from '../../base/backend/use-run-marks.ts';

export interface RunPage extends PastRun {
  readonly effects: InvocationEffects | undefined;
  /** Why `effects` is missing or old. */
  readonly effectsProblem: Problem | undefined;
  readonly waits: InvocationWaits | undefined;
  readonly marks: InvocationStatus['marks'];
}

/** No event of a run tells that somebody has retried or dismissed it, or answered an untraced wait. */
const QUIET_POLL_MS = 5_000;

const stageOf = ({
  status,
  waits = [],
  retriedBy,
  supersededBy,
  handledBy,
  moves,
}: InvocationStatus): string =>
  JSON.stringify([
    status,
    waits.map(({ node, until }) => node + until),
    retriedBy,
    supersededBy,
    handledBy,
    moves,
  ]);

/** The stream and the polled record each reload the other when they are ahead. */
function useInStep(invocation: InvocationId, record: InvocationStatus | undefined): void {
  const backend = useBackend();
  const polled = record && stageOf(record);
  const streamed = useRun((run) => {
    if (run.invocation !== invocation) return polled;
    if (run.outcome !== undefined) return stageOf(run.outcome);
    const status = shownStatus(run);
    return status === undefined || status === record?.status ? polled : status;
  });
  const last = useRef({ streamed, polled });
  useEffect(() => {
    const before = last.current;
    last.current = { streamed, polled };
    if (before.polled === undefined) return;
    if (polled !== before.polled && polled !== streamed) void runStoreOf(backend).reload();
    if (polled !== before.polled || polled !== streamed) void reloadQueries(backend);
  }, [backend, streamed, polled]);
}

export function useRunPage(invocation: InvocationId) {
  const backend = useBackend();
  const { value: record, problem } = useRequest(
    ['run', invocation],
    () => getInvocation(backend, invocation),
    (run) =>
      run !== undefined &&
      run.status !== 'succeeded' &&
      run.retriedBy === undefined &&
      QUIET_POLL_MS,
  );
  const program = useRequest(['program', invocation], () => getProgram(backend, invocation));
  const effects = useRequest(
    ['effects', invocation],
    () => getEffects(backend, invocation),
    (value) => {
      const newest = value?.runs.at(-1);
      if (newest?.status === 'running' || isSettling(backend, record)) return POLL_INTERVAL_MS;
      return (
        newest !== undefined &&
        newest.invocation !== invocation &&
        isOpen(newest.status) &&
        QUIET_POLL_MS
      );
    },
  );
  const waits = useRequest(['waits', invocation], () => getWaits(backend, invocation));
  const marks = useRunMarks(record);
  useInStep(invocation, record);
  // Cards that came later would push the graph and the buttons away under the pointer.
  const isWhole = effects.isAnswered && waits.isAnswered;
  const page: RunPage | undefined =
    isWhole && record !== undefined && program.value !== undefined
      ? {
          ...{ record, program: program.value, waits: waits.value, marks },
          ...{ effects: effects.value, effectsProblem: effects.problem },
        }
      : undefined;
  return { page, problem: problem ?? program.problem };
}
