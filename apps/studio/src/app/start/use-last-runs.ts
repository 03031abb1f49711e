/** The last run of each DAG, however long ago; kept up to date from the stream. */
import { listLatestInvocations } from '@stormglass/client';
import type { DagDetail, LatestInvocation } from '@stormglass/contract';
import type { DagName } from '@stormglass/core';
import { useEffect, useState } from 'react';
import { type Backend, useBackend } from '../../base/backend/backend.ts';
import { throttle } from '../../base/backend/throttle.ts';

const REFRESH_INTERVAL_MS = 1_000;
/** The most DAGs that a request names. For more it asks for all, so that its address stays short. */
const NAMED_MAX = 50;

export interface LastRun {
  readonly run?: LatestInvocation | undefined;
  /** The DAG may have had runs that the history no longer holds. */
  readonly mayBeForgotten: boolean;
}

/** A DAG has no entry until its lookup has succeeded. */
type LastRuns = ReadonlyMap<DagName, LastRun>;

async function findLastRuns(backend: Backend, dags: readonly DagName[]): Promise<LastRuns> {
  if (dags.length === 0) return new Map();
  const query = dags.length > NAMED_MAX ? {} : { dag: dags.join(',') };
  const response = await listLatestInvocations(backend, query);
  if (!response.ok) return new Map();
  const { invocations, history } = response.value;
  const runs = new Map(invocations.map((run) => [run.dag, run]));
  const mayBeForgotten = history.forgottenUntil !== undefined || history.bytesMax === 0;
  return new Map(dags.map((dag) => [dag, { run: runs.get(dag), mayBeForgotten }]));
}

function followLastRuns(
  backend: Backend,
  dags: readonly DagName[],
  show: (found: LastRuns) => void,
): () => void {
  const stopped = new AbortController();
  const outdated = new Set(dags);
  let isLoading = false;
  const load = async () => {
    if (isLoading) return;
    isLoading = true;
    const batch = [...outdated];
    outdated.clear();
    const found = await findLastRuns(backend, batch);
    isLoading = false;
    if (stopped.signal.aborted) return;
    show(found);
    for (const [dag, { run }] of found) if (run?.status === 'running') outdated.add(dag);
    if (outdated.size > 0) loadSoon();
  };
  const loadSoon = throttle(REFRESH_INTERVAL_MS, () => void load());
  loadSoon();
  const unsubscribe = backend.live.subscribe((now, before) => {
    const isRestart = before.cluster !== undefined && now.cluster !== before.cluster;
    if (!isRestart && now.newestOf === before.newestOf) return;
    for (const dag of dags)
      if (isRestart || now.newestOf.get(dag) !== before.newestOf.get(dag)) outdated.add(dag);
    if (outdated.size > 0) loadSoon();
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
  const backend = useBackend();
  const [known, setKnown] = useState<{ readonly first: LastRuns; readonly now: LastRuns }>();
  useEffect(
    () =>
      dags &&
      followLastRuns(
        backend,
        dags.map(({ name }) => name),
        (found) =>
          setKnown((before) => ({
            first: before?.first ?? found,
            now: new Map([...(before?.now ?? []), ...found]),
          })),
      ),
    [backend, dags],
  );
  return known;
}
