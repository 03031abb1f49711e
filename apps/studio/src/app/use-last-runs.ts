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
  /** The DAG may have had runs that the history no longer holds. */
  readonly mayBeForgotten: boolean;
}

/** A DAG has no entry until its lookup has succeeded. */
type LastRuns = ReadonlyMap<DagName, LastRun>;

async function findLastRun(dag: DagName, cursor?: string): Promise<LastRun | undefined> {
  const answer = await listInvocations({ dag, limit: 1, cursor });
  if (!answer.ok) return undefined;
  const {
    invocations: [run],
    history,
    cursor: next,
  } = answer.value;
  // A long search can return empty pages before the first match.
  if (run === undefined && next !== undefined) return findLastRun(dag, next);
  return { run, mayBeForgotten: history?.forgottenUntil !== undefined || history?.bytesMax === 0 };
}

/** Three requests at a time, because all tabs share the browser's six connections. */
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

/**
 * `first` is the first result and `now` the latest. Sorting by `first` keeps rows from moving under the
 * pointer.
 */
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
