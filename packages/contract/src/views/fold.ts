/**
 * The one incremental fold of events into views. `RunFold` holds the rules for a run: the newest attempt
 * wins, and late records of an earlier one change nothing. `RunCursor` drives it for the editor and Step;
 * `foldClusterView` drives it for the server's image and the live view, and adds workers and storage.
 */
import { isNestedPath, machineOfWorker, type NodeId, setOwn, topNodeOf } from '@stormglass/core';
import { dropsWrite } from '../events/dropped-writes.ts';
import type { EventKind, EventRecord } from '../events/runtime-event.ts';
import { coversVersion } from '../values/version-vector.ts';
import {
  type ClusterView,
  INVOCATIONS_IN_VIEW_MAX,
  type InvocationView,
  type NodeView,
  type WorkerView,
} from './cluster-view.ts';
import {
  type CallRun,
  hasEnded,
  type InvocationSummary,
  type LogRecord,
  type NodeRun,
  type OmittedRecord,
  outcomeCountsOf,
  type ReadRecord,
  type RecordOf,
  type RunView,
  statusAfter,
  type TriggerRecord,
  type WriteRecord,
} from './run-view.ts';

type Mutable<T> = { -readonly [K in keyof T]: T[K] };

type Draft = Mutable<Omit<NodeRun, 'nested'>> & {
  nested?: Map<string, CallRun>;
  reads: ReadRecord[];
  writes: WriteRecord[];
  logs: LogRecord[];
  requests: RecordOf<'fetch.finished'>[];
  triggeredBy: TriggerRecord[];
  triggers: TriggerRecord[];
};

const segmentOf = ({
  segment = 1,
}: {
  readonly kind: string;
  readonly segment?: number | undefined;
}): number => segment;

class RunFold {
  #summary: InvocationSummary | undefined;
  /** The nodes of the image that this fold continues. A node gets a draft with its first record. */
  #imaged: InvocationView['nodes'] = {};
  readonly #drafts = new Map<NodeId, Draft>();
  /** The nodes as the last checkpoint has left them. Each attempt of a later segment begins with these. */
  #checkpoint: { imaged: InvocationView['nodes']; drafts: readonly Draft[] } = {
    imaged: {},
    drafts: [],
  };
  readonly #merges: RecordOf<'storage.merged'>[] = [];
  /** The newest count of each call, by path. */
  readonly #omitted = new Map<string, OmittedRecord>();
  #published: RunView['nodes'] = new Map();
  /** Drafts that have changed since the last `view()`. */
  readonly #changed = new Set<Draft>();

  constructor(image?: InvocationView) {
    if (image === undefined) return;
    const { nodes, ...summary } = image;
    this.#summary = summary;
    this.#imaged = nodes;
  }

  /** Returns false, and changes nothing, for a record of an abandoned attempt or a repeated start. */
  apply(record: EventRecord): boolean {
    const { attempt = 0, segment = 1 } = this.#summary ?? {};
    const ahead = 'attempt' in record ? segmentOf(record) - segment || record.attempt - attempt : 0;
    if (ahead < 0) return false;
    if (record.kind === 'invocation.started') {
      if (ahead === 0) return false;
      this.#start(record);
    } else if (record.kind === 'invocation.suspended') {
      if (segmentOf(record) < segment) return false;
      this.#summary &&= { ...this.#summary, waitsAt: record.waits.map(({ node }) => node) };
    } else if (record.kind === 'invocation.finished') {
      this.#finish(record);
    } else if (record.kind === 'storage.merged') {
      this.#merges.push(record);
    } else if (record.kind === 'function.triggered') {
      if (isNestedPath(record.from)) return true;
      this.#edit(record.from).triggers.push(record);
      this.#edit(record.to).triggeredBy.push(record);
    } else if ('node' in record && record.node !== undefined) {
      const draft = this.#edit(topNodeOf(record.node));
      if (record.kind === 'events.omitted') this.#countOmitted(draft, record.node, record);
      else applyToNode(draft, record.node, record);
      if (record.kind === 'function.finished' && record.dropped === true) this.#markDropped(record);
    }
    return true;
  }

  /** An immutable view. Unchanged nodes keep their identity, so that only changed nodes render again. */
  view(): RunView {
    if (this.#changed.size > 0) {
      const nodes = new Map(this.#published);
      for (const draft of this.#changed) nodes.set(draft.node, copyOf(draft));
      this.#changed.clear();
      this.#published = nodes;
    }
    return { summary: this.#summary, nodes: this.#published };
  }

  /** The run in the compact form of an image: counts instead of records. */
  image(): InvocationView | undefined {
    if (this.#summary === undefined) return undefined;
    const { invocation, dag, consistency, status, attempt, startedAt, durationUs } = this.#summary;
    const nodes = { ...this.#imaged };
    for (const [id, draft] of this.#drafts) {
      // An image has no such status, and would infer from the run's end that the node has succeeded.
      if (draft.skipped === undefined) setOwn(nodes, id, imageOf(draft, this.#imagedNode(id)));
      else Reflect.deleteProperty(nodes, id);
    }
    const { segment, waitsAt } = this.#summary;
    const waiting = { ...(segment !== undefined && { segment }), ...(waitsAt && { waitsAt }) };
    return {
      invocation,
      dag,
      consistency,
      status,
      attempt,
      startedAt,
      durationUs,
      nodes,
      ...waiting,
    };
  }

  #imagedNode(node: NodeId): NodeView | undefined {
    return Object.hasOwn(this.#imaged, node) ? this.#imaged[node] : undefined;
  }

  #edit(node: NodeId): Draft {
    const draft = this.#drafts.get(node) ?? {
      node,
      status: 'waiting',
      attempt: this.#summary?.attempt ?? 1,
      cause: this.#summary?.cause,
      ...this.#imagedNode(node),
      reads: [],
      writes: [],
      logs: [],
      requests: [],
      triggeredBy: [],
      triggers: [],
    };
    this.#drafts.set(node, draft);
    this.#changed.add(draft);
    return draft;
  }

  #start(record: RecordOf<'invocation.started'>): void {
    const { invocation, dag, dagVersion, consistency, attempt, cause, segment } = record;
    if (segment !== this.#summary?.segment)
      this.#checkpoint = { imaged: this.#imaged, drafts: [...this.#drafts.values()] };
    const startedAt = this.#summary?.startedAt ?? record.at;
    this.#summary = {
      invocation,
      dag,
      dagVersion,
      consistency,
      status: 'running',
      attempt,
      cause,
      startedAt,
      ...(segment !== undefined && { segment }),
    };
    this.#imaged = this.#checkpoint.imaged;
    this.#published = new Map();
    this.#drafts.clear();
    this.#omitted.clear();
    this.#changed.clear();
    for (const draft of this.#checkpoint.drafts) this.#drafts.set(draft.node, copyOf(draft));
    for (const [node, place] of Object.entries(record.schedule)) {
      const draft = this.#edit(node);
      if (!hasEnded(draft.status)) Object.assign(draft, place);
    }
  }

  /** Ends every open node. The node that the error names has failed, even without an event of its own. */
  #finish(finished: RecordOf<'invocation.finished'>): void {
    const { status, durationUs, error, watched, dropped, at } = finished;
    this.#summary &&= { ...this.#summary, status, durationUs, error, ...(watched && { watched }) };
    if (this.#summary?.waitsAt) this.#summary = { ...this.#summary, waitsAt: undefined };
    if (status !== 'succeeded' || dropped === true) this.#markUncommitted();
    for (const [node, known] of new Map<NodeId, NodeView | Draft>([
      ...Object.entries(this.#imaged),
      ...this.#drafts,
    ])) {
      if (hasEnded(known.status)) continue;
      const draft = this.#edit(node);
      draft.status = statusAfter(status, draft.status);
      for (const [path, call] of draft.nested ?? [])
        draft.nested?.set(path, { ...call, status: statusAfter(status, call.status) });
      if (status === 'succeeded') continue;
      if (error?.node !== undefined && topNodeOf(error.node) === node) {
        draft.status = 'failed';
        draft.error = { type: error.type, name: error.type, message: error.detail };
      }
      if (draft.startedAt !== undefined) draft.durationUs ??= at - draft.startedAt;
    }
  }

  /** A write counts as committed if storage merged a version that covers it. */
  #markUncommitted(): void {
    const merges = Map.groupBy(this.#merges, ({ key }) => key);
    const isLost = ({ key, version }: WriteRecord) =>
      !(merges.get(key) ?? []).some(({ incoming }) => coversVersion(incoming, version));
    for (const [node, { writes, uncommitted = [] }] of this.#drafts)
      this.#edit(node).uncommitted = new Set([...uncommitted, ...writes.filter(isLost)]);
  }

  #markDropped(finished: RecordOf<'function.finished'>): void {
    const draft = this.#edit(topNodeOf(finished.node ?? ''));
    const dropped = draft.writes.filter((write) => dropsWrite(finished, write));
    if (dropped.length > 0) draft.uncommitted = new Set([...(draft.uncommitted ?? []), ...dropped]);
  }

  /** A call's later count supersedes its earlier one, and a node has the sum of its calls. */
  #countOmitted(draft: Draft, path: string, record: OmittedRecord): void {
    const [sum, before] = [draft.omitted, this.#omitted.get(path)];
    this.#omitted.set(path, record);
    const total = (field: 'reads' | 'writes' | 'messages' | 'requests' | 'calls'): number =>
      (sum?.[field] ?? 0) - (before?.[field] ?? 0) + (record[field] ?? 0);
    draft.omitted =
      sum === before
        ? record
        : {
            ...record,
            reads: total('reads'),
            writes: total('writes'),
            messages: total('messages'),
            requests: total('requests'),
            calls: total('calls'),
          };
  }
}

type CallRecord = RecordOf<
  'function.started' | 'function.skipped' | 'function.retried' | 'function.finished'
>;

function applyToCall(call: Mutable<CallRun>, record: CallRecord): void {
  if (record.kind === 'function.skipped') {
    call.status = 'skipped';
    call.skipped = record;
    return;
  }
  if (record.kind === 'function.retried') {
    call.status = 'running';
    call.retries = [...(call.retries ?? []), record];
    call.error = undefined;
    call.durationUs = undefined;
    return;
  }
  call.function = record.function;
  call.worker = record.worker;
  call.executor = record.executor ?? call.executor;
  if (record.kind === 'function.started') {
    call.status = 'running';
    call.startedAt = record.at;
    call.arguments = record.arguments;
    if (record.items !== undefined) call.items = record.items;
  } else {
    call.status = record.status;
    call.durationUs = record.durationUs;
    call.result = record.result;
    if ((record.timedOut ?? call.timedOut) !== undefined) call.timedOut = record.timedOut;
    call.error = record.error;
  }
}

function applyToNested(draft: Draft, path: string, record: CallRecord): void {
  const known = draft.nested?.get(path);
  const isFirst =
    record.kind === 'function.skipped' ||
    (record.kind === 'function.started' && record.retry === undefined);
  const call: CallRun = isFirst || !known ? { node: path, status: 'waiting' } : { ...known };
  applyToCall(call, record);
  (draft.nested ??= new Map()).set(path, call);
}

/** A retry makes its nested calls again. */
function forgetCallsBelow({ nested }: Draft, outer: string): void {
  for (const path of nested?.keys() ?? [])
    if (path.startsWith(`${outer}/`) || path.startsWith(`${outer}[`)) nested?.delete(path);
}

function applyToNode(draft: Draft, path: string, record: EventRecord): void {
  switch (record.kind) {
    case 'function.started':
    case 'function.skipped':
    case 'function.retried':
    case 'function.finished':
      if (record.kind === 'function.retried') forgetCallsBelow(draft, path);
      if (path === draft.node) applyToCall(draft, record);
      else applyToNested(draft, path, record);
      break;
    case 'cache.read':
      draft.reads.push(record);
      break;
    case 'cache.write':
      draft.writes.push(record);
      break;
    case 'log':
      draft.logs.push(record);
      break;
    case 'fetch.finished':
      draft.requests.push(record);
      break;
    default:
      break;
  }
}

const copyOf = (draft: Draft): Draft => ({
  ...draft,
  ...(draft.nested && { nested: new Map(draft.nested) }),
  reads: [...draft.reads],
  writes: [...draft.writes],
  logs: [...draft.logs],
  requests: [...draft.requests],
  triggeredBy: [...draft.triggeredBy],
  triggers: [...draft.triggers],
});

function imageOf(draft: Draft, before: NodeView | undefined): NodeView {
  const { worker, executor, status, startedAt, durationUs } = draft;
  const counts = outcomeCountsOf([draft]);
  return {
    worker,
    executor,
    status: status === 'skipped' ? 'waiting' : status,
    startedAt,
    durationUs,
    hits: (before?.hits ?? 0) + counts.hit,
    misses: (before?.misses ?? 0) + counts.miss,
    upstream: (before?.upstream ?? 0) + counts.upstream,
    writes: (before?.writes ?? 0) + counts.write,
  };
}

/** A position in the records of one run. Seeking forward folds only new records; seeking back starts over. */
export class RunCursor {
  #fold = new RunFold();
  #position = 0;
  #last: EventRecord | undefined;

  /**
   * The view after the first `count` records. The list may have grown or been replaced since the last
   * call.
   */
  seek(records: readonly EventRecord[], count = records.length): RunView {
    if (count < this.#position || records[this.#position - 1] !== this.#last) {
      this.#fold = new RunFold();
      this.#position = 0;
    }
    for (const record of records.slice(this.#position, count)) this.#fold.apply(record);
    this.#position = count;
    this.#last = records[count - 1];
    return this.#fold.view();
  }
}

export const emptyClusterView: ClusterView = { workers: {}, storages: {}, invocations: [] };

/** The events that show in the image of a run. */
const imagedKinds: ReadonlySet<EventKind> = new Set<EventKind>([
  'invocation.started',
  'invocation.suspended',
  'invocation.finished',
  'function.started',
  'function.finished',
  'function.skipped',
  'function.retried',
  'cache.read',
  'cache.write',
]);

/** Returns `view` itself when nothing changes. A run is copied once, however many records it has. */
export function foldClusterView(view: ClusterView, records: readonly EventRecord[]): ClusterView {
  const end = records.find(isEndOfMachine);
  if (end === undefined) return foldRecords(view, records);
  const at = records.indexOf(end);
  const before = foldRecords(view, records.slice(0, at));
  return foldClusterView(withoutRunsOf(before, end.id), records.slice(at + 1));
}

const isEndOfMachine = (record: EventRecord): record is RecordOf<'cluster.changed'> =>
  record.kind === 'cluster.changed' &&
  (record.change === 'machine-left' || record.change === 'machine-lost');

function foldRecords(view: ClusterView, records: readonly EventRecord[]): ClusterView {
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
    // A read counts for its cache even if its attempt was abandoned.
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
    case 'invocation.suspended':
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

/** A machine that has gone does not report the end of its runs. */
function withoutRunsOf(view: ClusterView, machine: string): ClusterView {
  const isThere = (worker: string | undefined): boolean =>
    worker !== undefined && machineOfWorker(worker) === machine;
  const invocations = view.invocations.filter(
    ({ status, nodes }) =>
      status !== 'running' || !Object.values(nodes).some(({ worker }) => isThere(worker)),
  );
  return invocations.length === view.invocations.length ? view : { ...view, invocations };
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
    case 'machine-joined':
    case 'machine-left':
    case 'machine-lost':
    case 'storage-moved':
    case 'controller-moved':
    case 'compacted':
      return view;
  }
}
