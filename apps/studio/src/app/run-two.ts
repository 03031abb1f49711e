/** Starts two real runs at the same moment, and finds out whether they have lost an update. */
import {
  type ApiResult,
  getInvocation,
  getKey,
  getTrace,
  invokeDagConcurrently,
  listCachedKeys,
} from '@stormglass/client';
import type { DagInvocationBody, InvocationStatus, InvocationTrace } from '@stormglass/contract';
import type { DagName, InvocationId, Key, WorkerId } from '@stormglass/core';
import type { Backend } from '../base/backend/backend.ts';
import { findMarkedRun } from '../base/backend/search-runs.ts';
import { mergedKeyOf, type MergedRuns, mergedRunsOf } from '../base/dag-picture/merged-runs.ts';
import { twoRunsStore } from './two-runs-store.ts';
import { firstOfTwo, hasRestarted, twoRunsNoteOf } from './two-runs-text.ts';

export interface TwoRuns {
  /**
   * The run to show: the one that has lost an update, failed, put a new key or started again, or else the
   * later one.
   */
  readonly invocation: InvocationId;
  /** Set if an update of this key was lost, or the two have write skew on it. */
  readonly key?: Key;
  /** Set if both have merged into one key. */
  readonly merged?: MergedRuns | undefined;
  /** Says what has happened instead. */
  readonly note?: string;
}

async function markedRun(
  backend: Backend,
  id: InvocationId,
): Promise<InvocationStatus | undefined> {
  // A trace is answered only once the history has the run's events, from which the marks are made.
  const [run] = await Promise.all([getInvocation(backend, id), getTrace(backend, id)]);
  const marked = run.ok ? await findMarkedRun(backend, run.value) : run;
  return (marked.ok && marked.value) || undefined;
}

async function loadMergedRuns(
  backend: Backend,
  traces: readonly InvocationTrace[],
): Promise<MergedRuns | undefined> {
  const key = mergedKeyOf(traces);
  if (key === undefined) return undefined;
  const workers = new Set(
    traces.flatMap(({ events }) =>
      events.flatMap((event) => (event.kind === 'cache.write' ? event.worker : [])),
    ),
  );
  const cachedIn = async (worker: WorkerId) => {
    const page = await listCachedKeys(backend, worker, { contains: key });
    const held = page.ok ? page.value.keys.find((cached) => cached.key === key) : undefined;
    return held === undefined ? [] : [[worker, held.version] as const];
  };
  const [stored, cached] = await Promise.all([
    getKey(backend, key),
    Promise.all([...workers].map(cachedIn)),
  ]);
  return mergedRunsOf(traces, key, {
    stored: stored.ok ? stored.value : undefined,
    cached: new Map(cached.flat()),
  });
}

export async function runTwo(
  backend: Backend,
  dag: DagName,
  body: DagInvocationBody,
): Promise<ApiResult<TwoRuns>> {
  const started = await invokeDagConcurrently(backend, dag, { ...body, trace: 'full' });
  if (!started.ok) return started;
  const { invocations, refused } = started.value;
  const last = invocations.at(-1) ?? '';
  if (refused !== undefined)
    return {
      ok: true,
      value: { invocation: last, note: `Only one run started. ${refused.detail}` },
    };
  twoRunsStore.setState(invocations, true);
  const runs = await Promise.all(invocations.map((id) => markedRun(backend, id)));
  const [anomaly] = runs.flatMap((run) => {
    const [mark] = [
      ...(run?.marks?.['lost-update'] ?? []),
      ...(run?.marks?.['write-skew'] ?? []),
      ...(run?.marks?.['read-skew'] ?? []),
    ];
    return run && mark ? { invocation: run.invocation, key: mark.key } : [];
  });
  const shown = runs.find((run) => run?.status === 'failed') ?? runs.find(hasRestarted);
  const invocation = shown?.invocation ?? last;
  if (anomaly !== undefined) return { ok: true, value: anomaly };
  const hasSucceeded = runs.every((run) => run?.status === 'succeeded');
  const responses = await Promise.all(invocations.map((id) => getTrace(backend, id)));
  const traces = responses.flatMap((response) => (response.ok ? response.value : []));
  const first = runs.some((run) => run?.status === 'failed') ? undefined : firstOfTwo(traces);
  if (first !== undefined) return { ok: true, value: first };
  const merged = hasSucceeded ? await loadMergedRuns(backend, traces) : undefined;
  return {
    ok: true,
    value: merged ? { invocation, merged } : { invocation, note: twoRunsNoteOf(runs) },
  };
}
