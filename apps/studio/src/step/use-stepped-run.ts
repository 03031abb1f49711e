/**
 * Loads a run for Step. While it runs, the stream only triggers reloads, because the trace has no gaps and
 * includes crashes and other runs' writes.
 */
import type { InvocationStatus, InvocationTrace } from '@stormglass/contract';
import { useEffect, useState } from 'react';
import { getInvocation, getTraceWithKeys } from '../api/invocations.ts';
import type { ApiProblem } from '../api/request.ts';
import { connectionStore, liveStore } from '../live/stream.ts';
import { loadGraph, type Graph } from './graph/load-graph.ts';

export interface SteppedRun {
  readonly trace: InvocationTrace;
  readonly status: InvocationStatus | undefined;
  readonly graph: Graph;
}

interface Loaded {
  readonly run?: SteppedRun | undefined;
  readonly problem?: ApiProblem;
}

const PAUSE_MIN_MS = 150;
/** Reload at least this often, since other runs' writes cause no event of this run. */
const QUIET_PAUSE_MS = 2_000;

function followRun(invocation: string, show: (loaded: Loaded) => void): () => void {
  let run: SteppedRun | undefined;
  let isStopped = false;
  let hasNews = false;
  let timer: ReturnType<typeof setTimeout> | undefined;

  const load = async () => {
    const startMs = performance.now();
    hasNews = false;
    const trace = await getTraceWithKeys(invocation);
    if (trace.ok) {
      const [graph, status] = await Promise.all([
        run?.graph ?? loadGraph(trace.value),
        getInvocation(invocation),
      ]);
      run = { trace: trace.value, graph, status: status.ok ? status.value : undefined };
    }
    if (isStopped) return;
    show(trace.ok ? { run } : { run, problem: trace.problem });
    if (trace.ok ? trace.value.status !== 'running' : trace.problem.status === 404) return;
    // The longer a trace takes to load, the longer the pause.
    wait(Math.max(PAUSE_MIN_MS, 2 * (performance.now() - startMs)), QUIET_PAUSE_MS);
  };
  const wait = (pauseMs: number, leftMs: number) => {
    timer = setTimeout(() => {
      if (hasNews || leftMs <= pauseMs) void load();
      else wait(PAUSE_MIN_MS, leftMs - pauseMs);
    }, pauseMs);
  };
  const subscriptions = [
    liveStore.subscribe((now, before) => {
      hasNews ||= now.invocations.get(invocation) !== before.invocations.get(invocation);
    }),
    connectionStore.subscribe((now, before) => {
      hasNews ||= now.status !== before.status;
    }),
  ];
  void load();
  return () => {
    isStopped = true;
    clearTimeout(timer);
    for (const unsubscribe of subscriptions) unsubscribe();
  };
}

export function useSteppedRun(invocation: string | undefined): Loaded {
  const [loaded, setLoaded] = useState<Loaded>({});
  useEffect(
    () => (invocation === undefined ? undefined : followRun(invocation, setLoaded)),
    [invocation],
  );
  return loaded;
}
