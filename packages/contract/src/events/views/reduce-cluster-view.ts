/**
 * What events change in the picture of the cluster: its machines here, each run through `RunFold`.
 * The server makes images with it, and the studio follows with it.
 */
import type { EventKind, EventRecord } from '../runtime-event.ts';
import type { ClusterView, WorkerView } from './cluster-view.ts';
import { INVOCATIONS_IN_VIEW_MAX } from './cluster-view.ts';
import { RunFold } from './run-fold.ts';
import type { RecordOf } from './run-view.ts';

export const emptyClusterView: ClusterView = { workers: {}, storages: {}, invocations: [] };

/** The events that show in the image of a run. */
const imagedKinds: ReadonlySet<EventKind> = new Set<EventKind>([
  'invocation.started',
  'invocation.finished',
  'function.started',
  'function.finished',
  'cache.read',
  'cache.write',
]);

/** Returns `view` itself when nothing changes. A run is copied once, however many records it has. */
export function foldClusterView(view: ClusterView, records: readonly EventRecord[]): ClusterView {
  const folds = new Map<string, RunFold>();
  const changed = new Set<RunFold>();
  const foldOf = (record: EventRecord): RunFold | undefined => {
    const id = 'invocation' in record ? record.invocation : undefined;
    if (id === undefined || !imagedKinds.has(record.kind)) return undefined;
    if (!folds.has(id)) {
      const image = view.invocations.findLast(({ invocation }) => invocation === id);
      if (image !== undefined || record.kind === 'invocation.started')
        folds.set(id, new RunFold(image));
    }
    return folds.get(id);
  };
  let next = view;
  for (const record of records) {
    const fold = foldOf(record);
    const isCurrent = fold?.apply(record) ?? true;
    if (isCurrent && fold !== undefined) changed.add(fold);
    // A cache has served a read even if its attempt was given up.
    if (isCurrent || record.kind === 'cache.read') next = changeMachines(next, record);
  }
  if (changed.size === 0) return next;
  const invocations = [...view.invocations];
  for (const image of [...changed].flatMap((fold) => fold.image() ?? [])) {
    const at = invocations.findLastIndex(({ invocation }) => invocation === image.invocation);
    invocations[at === -1 ? invocations.length : at] = image;
  }
  return { ...next, invocations: invocations.slice(-INVOCATIONS_IN_VIEW_MAX) };
}

export const reduceClusterView = (view: ClusterView, record: EventRecord): ClusterView =>
  foldClusterView(view, [record]);

function changeMachines(view: ClusterView, record: EventRecord): ClusterView {
  switch (record.kind) {
    case 'invocation.started':
    case 'invocation.finished':
      return withoutRunning(view, record.invocation);
    case 'function.started':
    case 'function.finished': {
      if (record.node === undefined) return view;
      const name = runningName(record.invocation, record.node);
      return withWorker(view, record.worker, (worker) => {
        const idle = withoutNames(worker, (held) => held === name);
        return record.kind === 'function.started'
          ? { ...idle, running: [...idle.running, name] }
          : idle;
      });
    }
    case 'cache.read':
      return countReads(view, record.worker, { ...NO_COUNTS, [countOfOutcome[record.outcome]]: 1 });
    case 'storage.merged':
      return countMerges(view, record.storage, 1);
    case 'cluster.changed':
      return changeCluster(view, record);
    default:
      return view;
  }
}

/** Own properties only: a machine may be called `__proto__` or `constructor`. */
function own<T>(dictionary: Readonly<Record<string, T>>, name: string): T | undefined {
  return Object.hasOwn(dictionary, name) ? dictionary[name] : undefined;
}

const NO_COUNTS = { hits: 0, misses: 0, upstream: 0 };
const newWorker = (id: string): WorkerView => ({
  id,
  status: 'running',
  ...NO_COUNTS,
  running: [],
});
const runningName = (invocation: string, node: string): string => `${invocation}/${node}`;

function withWorker(
  view: ClusterView,
  id: string,
  change: (worker: WorkerView) => WorkerView,
): ClusterView {
  const known = own(view.workers, id);
  const changed = change(known ?? newWorker(id));
  return changed === known ? view : { ...view, workers: { ...view.workers, [id]: changed } };
}

function withoutNames(worker: WorkerView, isGone: (name: string) => boolean): WorkerView {
  if (!worker.running.some(isGone)) return worker;
  return { ...worker, running: worker.running.filter((name) => !isGone(name)) };
}

function withoutRunning(view: ClusterView, invocation: string): ClusterView {
  const prefix = runningName(invocation, '');
  return Object.keys(view.workers).reduce(
    (idle, id) =>
      withWorker(idle, id, (worker) => withoutNames(worker, (name) => name.startsWith(prefix))),
    view,
  );
}

export const countOfOutcome = { hit: 'hits', miss: 'misses', upstream: 'upstream' } as const;

export const countReads = (
  view: ClusterView,
  id: string,
  counts: Pick<WorkerView, 'hits' | 'misses' | 'upstream'>,
): ClusterView =>
  withWorker(view, id, (worker) => ({
    ...worker,
    hits: worker.hits + counts.hits,
    misses: worker.misses + counts.misses,
    upstream: worker.upstream + counts.upstream,
  }));

export function countMerges(view: ClusterView, id: string, count: number): ClusterView {
  const merges = (own(view.storages, id)?.merges ?? 0) + count;
  return { ...view, storages: { ...view.storages, [id]: { id, merges } } };
}

function changeCluster(view: ClusterView, record: RecordOf<'cluster.changed'>): ClusterView {
  const { change, id } = record;
  switch (change) {
    case 'worker-joined':
      return withWorker(view, id, () => newWorker(id));
    case 'worker-left':
      return withWorker(view, id, (worker) => ({ ...worker, status: 'left', running: [] }));
    case 'worker-crashed':
      return withWorker(view, id, (worker) => ({ ...worker, status: 'crashed', running: [] }));
    case 'worker-draining':
      return withWorker(view, id, (worker) => ({ ...worker, status: 'draining' }));
    case 'storage-joined':
      return own(view.storages, id) === undefined
        ? { ...view, storages: { ...view.storages, [id]: { id, merges: 0 } } }
        : view;
    case 'storage-left': {
      if (own(view.storages, id) === undefined) return view;
      const rest = Object.entries(view.storages).filter(([other]) => other !== id);
      return { ...view, storages: Object.fromEntries(rest) };
    }
    case 'function-registered':
    case 'function-deleted':
    case 'dag-registered':
    case 'dag-deleted':
      return view;
  }
}
