/** The last run of each DAG, however long ago; kept up to date from the stream. */
import type { DagDetail, InvocationStatus } from '@stormglass/contract';
import type { DagName } from '@stormglass/core';
import { useEffect, useState } from 'react';
import { listInvocations } from '../api/invocations.ts';
import { paced } from '../live/pace.ts';
import { liveStore } from '../live/stream.ts';

const REFRESH_INTERVAL_MS = 1_000;

export interface LastRun {
  readonly run?: InvocationStatus | undefined;
  /** Without a run: the history may have had one. */
  readonly mayBeForgotten: boolean;
}

/** A DAG is missing while the server has not said. */
type LastRuns = ReadonlyMap<DagName, LastRun>;

async function findLastRun(dag: DagName, cursor?: string): Promise<LastRun | undefined> {
  const answer = await listInvocations({ dag, limit: 1, cursor });
  if (!answer.ok) return undefined;
  const {
    invocations: [run],
    history,
    cursor: next,
  } = answer.value;
  // A long search answers with empty pages on its way.
  if (run === undefined && next !== undefined) return findLastRun(dag, next);
  return { run, mayBeForgotten: history?.forgottenUntil !== undefined || history?.bytesMax === 0 };
}

/** Tabs share six connections, so there are few requests at a time. */
async function findLastRuns(dags: readonly DagName[], signal: AbortSignal): Promise<LastRuns> {
  const found = new Map<DagName, LastRun>();
  const waiting = dags.values();
  const work = async () => {
    for (const dag of waiting) {
      if (signal.aborted) return;
      const last = await findLastRun(dag);
      if (last !== undefined) found.set(dag, last);
    }
  };
  await Promise.all([work(), work(), work()]);
  return found;
}

function followLastRuns(dags: readonly DagName[], show: (found: LastRuns) => void): () => void {
  const stopped = new AbortController();
  const outdated = new Set(dags);
  let isAsking = false;
  const ask = async () => {
    if (isAsking) return;
    isAsking = true;
    const asked = [...outdated];
    outdated.clear();
    const found = await findLastRuns(asked, stopped.signal);
    isAsking = false;
    if (stopped.signal.aborted) return;
    show(found);
    for (const [dag, { run }] of found) if (run?.status === 'running') outdated.add(dag);
    if (outdated.size > 0) askSoon();
  };
  const askSoon = paced(REFRESH_INTERVAL_MS, () => void ask());
  askSoon();
  const unsubscribe = liveStore.subscribe((now, before) => {
    const isRestart = before.cluster !== undefined && now.cluster !== before.cluster;
    for (const dag of dags)
      if (isRestart || now.newestOf.get(dag) !== before.newestOf.get(dag)) outdated.add(dag);
    if (outdated.size > 0) askSoon();
  });
  return () => {
    stopped.abort();
    unsubscribe();
  };
}

/** `first` is what was found at first: a list that is ordered by it does not move under the pointer. */
export function useLastRuns(dags: readonly DagDetail[] | undefined) {
  const [known, setKnown] = useState<{ readonly first: LastRuns; readonly now: LastRuns }>();
  useEffect(
    () =>
      dags &&
      followLastRuns(
        dags.map(({ name }) => name),
        (found) =>
          setKnown((before) => ({
            first: before?.first ?? found,
            now: new Map([...(before?.now ?? []), ...found]),
          })),
      ),
    [dags],
  );
  return known;
}
