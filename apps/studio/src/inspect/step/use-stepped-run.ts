/**
 * Loads a run for Step. While it runs, the stream only triggers reloads, because the trace has no gaps and
 * includes crashes and other runs' writes.
 */
import { getInvocation, getProgram, getTrace } from '@stormglass/client';
import type {
  FunctionDetail,
  InvocationStatus,
  InvocationTrace,
  Problem,
} from '@stormglass/contract';
import { useEffect, useState } from 'react';
import { type Backend, useBackend } from '../../base/backend/backend.ts';
import { recallAside } from '../../base/class/aside-memory.ts';
import type { ShownDag } from '../../base/dag-picture/use-drawing.ts';

/** The DAG and the functions as they ran. */
export interface Graph extends ShownDag {
  readonly name: string;
  readonly functions: readonly FunctionDetail[];
  /** The run's program could not be loaded, so the graph comes from the trace, without the user's layout. */
  readonly isFromTrace: boolean;
}

async function loadGraph(backend: Backend, trace: InvocationTrace): Promise<Graph> {
  const program = await getProgram(backend, trace.invocation);
  const { dag, functions = [] } = program.ok ? program.value : {};
  const { nodes, edges } = dag ?? trace;
  const name = dag?.name ?? nodes[0]?.id ?? '';
  return { name, nodes, edges, layout: dag?.layout, functions, isFromTrace: !program.ok };
}

export interface SteppedRun {
  readonly trace: InvocationTrace;
  readonly status: InvocationStatus | undefined;
  readonly graph: Graph;
}

interface Loaded {
  readonly run?: SteppedRun | undefined;
  readonly problem?: Problem;
}

const PAUSE_MIN_MS = 150;
/** Reload at least this often, since other runs' writes cause no event of this run. */
const QUIET_PAUSE_MS = 2_000;
/** A whole class opens the presenter's run at the same time, so its requests are spread over this time. */
const CLASS_SPREAD_MS = 500;

function spreadMs({ auth }: Backend): number {
  const role = auth.getState().person?.role;
  const isFollowing = (role === 'follow' || role === 'edit') && recallAside() !== true;
  return isFollowing ? Math.random() * CLASS_SPREAD_MS : 0;
}

/** Gossip follows the answer, so the trace of a run that has just ended is loaded again, up to so often. */
const GOSSIP_RELOADS_MAX = 3;

function lacksGossip({ events }: InvocationTrace): boolean {
  const commit = events.findLast(
    (event) => event.kind === 'storage.merged' && event.of === undefined,
  );
  if (commit?.kind !== 'storage.merged') return false;
  const gossip = events
    .filter((event) => event.kind === 'storage.gossip')
    .filter(({ key }) => key === commit.key);
  const nodes = gossip.at(-1)?.replicas?.length ?? (commit.isReplica === true ? 2 : 1);
  return gossip.filter(({ seq }) => seq > commit.seq).length < nodes - 1;
}

function followRun(
  backend: Backend,
  invocation: string,
  show: (loaded: Loaded) => void,
): () => void {
  let run: SteppedRun | undefined;
  let isStopped = false;
  let hasUpdates = false;
  let gossipReloads = 0;
  let timer: ReturnType<typeof setTimeout> | undefined;

  const load = async () => {
    const startMs = performance.now();
    hasUpdates = false;
    const trace = await getTrace(backend, invocation, { with: 'keys' });
    if (trace.ok) {
      const [graph, status] = await Promise.all([
        run?.graph ?? loadGraph(backend, trace.value),
        getInvocation(backend, invocation),
      ]);
      run = { trace: trace.value, graph, status: status.ok ? status.value : undefined };
    }
    if (isStopped) return;
    show(trace.ok ? { run } : { run, problem: trace.problem });
    if (!trace.ok && trace.problem.status === 404) return;
    if (trace.ok && trace.value.status !== 'running' && trace.value.status !== 'suspended') {
      if (gossipReloads === GOSSIP_RELOADS_MAX || !lacksGossip(trace.value)) return;
      hasUpdates = gossipReloads === 0;
      gossipReloads += 1;
    }
    // The longer a trace takes to load, the longer the pause.
    wait(
      Math.max(PAUSE_MIN_MS, 2 * (performance.now() - startMs)) + spreadMs(backend),
      QUIET_PAUSE_MS,
    );
  };
  const wait = (pauseMs: number, leftMs: number) => {
    timer = setTimeout(() => {
      if (hasUpdates || leftMs <= pauseMs) void load();
      else wait(PAUSE_MIN_MS, leftMs - pauseMs);
    }, pauseMs);
  };
  const subscriptions = [
    backend.live.subscribe((now, before) => {
      hasUpdates ||= now.invocations.get(invocation) !== before.invocations.get(invocation);
    }),
    backend.connection.subscribe((now, before) => {
      hasUpdates ||= now.status !== before.status;
    }),
  ];
  timer = setTimeout(() => void load(), spreadMs(backend));
  return () => {
    isStopped = true;
    clearTimeout(timer);
    for (const unsubscribe of subscriptions) unsubscribe();
  };
}

export function useSteppedRun(invocation: string | undefined): Loaded {
  const backend = useBackend();
  const [loaded, setLoaded] = useState<Loaded>({});
  useEffect(
    () => (invocation === undefined ? undefined : followRun(backend, invocation, setLoaded)),
    [backend, invocation],
  );
  return loaded;
}
