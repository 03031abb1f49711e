/**
 * The rows of the workers: the last polled status, updated with the stream's view. Pure.
 */
import type {
  ClusterStatus,
  ClusterView,
  ComputingStatus,
  WorkerStatus,
} from '@stormglass/contract';

export interface WorkerRow {
  readonly id: string;
  readonly state: 'starting' | 'running' | 'draining' | 'crashed' | 'left';
  readonly pid: number | undefined;
  readonly isJailed: boolean;
  /** One call has blocked the worker's thread for more than a second. */
  readonly isStuck: boolean;
  readonly executors: readonly ExecutorRow[];
  readonly keys: number | undefined;
  readonly bytes: number | undefined;
  /** Hits divided by all reads, upstream ones included; `undefined` before the first read. */
  readonly hitRate: number | undefined;
  readonly reads: number;
}

export interface ExecutorRow {
  readonly id: string;
  readonly isBusy: boolean;
  /** The ids of the nodes running on this executor. */
  readonly running: readonly string[];
  /** The call that blocks the worker's thread, as of the last poll. */
  readonly computing: ComputingStatus | undefined;
}

export function workerRowsOf(
  status: ClusterStatus | undefined,
  view: ClusterView,
): readonly WorkerRow[] {
  const reported = new Map((status?.workers ?? []).map((worker) => [worker.id, worker]));
  const streamed = new Map(Object.entries(view.workers));
  // The stream remembers the workers of a lost machine as crashed, and nothing replaces those.
  const isOnEngine = status?.epoch !== undefined;
  const ids = new Set([...reported.keys(), ...(isOnEngine ? [] : streamed.keys())]);
  return [...ids]
    .filter((id) => streamed.get(id)?.status !== 'left' || reported.has(id))
    .toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true }))
    .map((id) => rowOf(id, reported.get(id), view));
}

function rowOf(id: string, reported: WorkerStatus | undefined, view: ClusterView): WorkerRow {
  const seen = Object.hasOwn(view.workers, id) ? view.workers[id] : undefined;
  const hits = Math.max(seen?.hits ?? 0, reported?.cache.hits ?? 0);
  const misses = Math.max(seen?.misses ?? 0, reported?.cache.misses ?? 0);
  const upstream = Math.max(seen?.upstream ?? 0, reported?.cache.upstream ?? 0);
  const reads = hits + misses + upstream;
  const runningOn = runningByExecutor(id, view);
  return {
    id,
    state:
      seen?.status === 'crashed' || seen?.status === 'draining'
        ? seen.status
        : (reported?.state ?? seen?.status ?? 'starting'),
    pid: reported?.pid,
    isJailed: reported?.jailed ?? false,
    isStuck: reported?.thread === 'stuck',
    executors: (reported?.executors ?? []).map(({ id: executor, state, computing }) => {
      const running = runningOn.get(executor) ?? [];
      const isBusy = state === 'busy' || running.length > 0;
      return { id: executor, isBusy, running, computing };
    }),
    keys: reported?.cache.keys,
    bytes: reported?.cache.bytes,
    hitRate: reads === 0 ? undefined : hits / reads,
    reads,
  };
}

function runningByExecutor(
  worker: string,
  view: ClusterView,
): ReadonlyMap<string, readonly string[]> {
  const running = new Map<string, string[]>();
  for (const invocation of view.invocations) {
    if (invocation.status !== 'running' || invocation.waitsAt !== undefined) continue;
    for (const [node, { status, worker: at, executor }] of Object.entries(invocation.nodes)) {
      if (status !== 'running' || at !== worker || executor === undefined) continue;
      running.set(executor, [...(running.get(executor) ?? []), node]);
    }
  }
  return running;
}
