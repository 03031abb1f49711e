/**
 * The state folded from a backend's live stream: the cluster view and the records of recent invocations.
 * Messages are batched into store updates, about ten a second at most.
 */
import {
  type ClusterView,
  type Down,
  emptyClusterView,
  type EventRecord,
  foldClusterView,
  type RecordOf,
  type Up,
} from '@stormglass/contract';
import { createStore, type StoreApi } from 'zustand/vanilla';

export interface LiveSource {
  /** Drops the message while disconnected. */
  readonly send: (message: Up) => void;
  /** Delivers validated messages in order. Returns a function that unsubscribes. */
  readonly subscribe: (listener: (message: Down) => void) => () => void;
}

/** The records of one invocation that came over the stream, in order. */
export interface StreamedInvocation {
  readonly records: readonly EventRecord[];
  /** False if the stream missed the start, or had a gap during the run. The trace is then needed. */
  readonly isComplete: boolean;
}

export interface LiveState {
  /** Identifies one start of one server; `undefined` before the first hello. */
  readonly cluster: string | undefined;
  readonly seq: number;
  readonly view: ClusterView;
  readonly invocations: ReadonlyMap<string, StreamedInvocation>;
  /** The id of the newest streamed invocation of each DAG. */
  readonly newestOf: ReadonlyMap<string, string>;
  /** The number of events lost in gaps. */
  readonly skipped: number;
  /** Counts `cluster.changed` events. Subscribers reload when it changes. */
  readonly clusterChanges: number;
  /** The most recent crashes of workers, oldest first. */
  readonly crashes: readonly RecordOf<'cluster.changed'>[];
}

export const INVOCATIONS_MAX = 60;
const RECORDS_MAX = 60_000;
const CRASHES_MAX = 60;

export const INITIAL_LIVE_STATE: LiveState = {
  cluster: undefined,
  seq: 0,
  view: emptyClusterView,
  invocations: new Map(),
  newestOf: new Map(),
  skipped: 0,
  clusterChanges: 0,
  crashes: [],
};

export interface LiveStoreDependencies {
  /** Calls back once, at a coming frame (or soon, when the page is hidden). */
  readonly nextFrame: (draw: () => void) => void;
}

const HIDDEN_INTERVAL_MS = 1_000;
/** Between two updates, so that steady traffic leaves a slow page time for its user. */
const REST_MS = 80;
let restUntilMs = 0;

const pageFrames: LiveStoreDependencies = {
  // A hidden page gets no animation frames, so a timer keeps the batch from growing without bound.
  nextFrame: (draw) => {
    let isDrawn = false;
    const once = () => {
      if (isDrawn) return;
      isDrawn = true;
      cancelAnimationFrame(frame);
      clearTimeout(timer);
      draw();
      // React renders in a microtask, and the rest begins after that.
      queueMicrotask(() => (restUntilMs = performance.now() + REST_MS));
    };
    const onFrame = () => {
      if (performance.now() < restUntilMs) frame = requestAnimationFrame(onFrame);
      else once();
    };
    let frame = requestAnimationFrame(onFrame);
    const timer = setTimeout(once, HIDDEN_INTERVAL_MS);
  },
};

/** Folds a batch of messages into the state. Pure. */
export function applyMessages(state: LiveState, messages: readonly Down[]): LiveState {
  let next = state;
  for (const message of messages) {
    switch (message.type) {
      case 'hello':
        if (next.cluster !== message.cluster) {
          next = { ...INITIAL_LIVE_STATE, cluster: message.cluster };
        }
        break;
      case 'events':
        next = applyRecords(next, message.events);
        break;
      case 'gap':
        next = {
          ...next,
          skipped: next.skipped + (message.to - message.from + 1),
          invocations: markUnfinishedIncomplete(next.invocations),
        };
        break;
      case 'image':
        next = {
          ...next,
          seq: message.seq,
          view: message.view,
          newestOf: withNewestIn(message.view, next.newestOf),
        };
        break;
      case 'problem':
      case 'ended':
      case 'pong':
      case 'traffic':
      case 'lead':
      case 'me':
      case 'people':
      case 'rounds':
      case 'question':
        break;
    }
  }
  return next;
}

function applyRecords(state: LiveState, records: readonly EventRecord[]): LiveState {
  let { seq, clusterChanges, crashes, newestOf } = state;
  const arrived = new Map<string, EventRecord[]>();
  for (const record of records) {
    seq = record.seq;
    if (record.kind === 'cluster.changed') {
      clusterChanges += 1;
      if (record.change === 'worker-crashed') crashes = [...crashes, record].slice(-CRASHES_MAX);
    }
    if (record.kind === 'invocation.started') {
      newestOf = new Map(newestOf).set(record.dag, record.invocation);
    }
    const invocation = invocationOf(record);
    if (invocation === undefined) continue;
    const group = arrived.get(invocation);
    if (group === undefined) arrived.set(invocation, [record]);
    else group.push(record);
  }
  return {
    ...state,
    view: foldClusterView(state.view, records),
    seq,
    clusterChanges,
    crashes,
    newestOf,
    invocations: arrived.size === 0 ? state.invocations : appendRecords(state.invocations, arrived),
  };
}

/** Takes the newest invocations from an image, since they may have started during a gap. */
const withNewestIn = (
  { invocations }: ClusterView,
  known: ReadonlyMap<string, string>,
): ReadonlyMap<string, string> =>
  new Map([...known, ...invocations.map(({ dag, invocation }) => [dag, invocation] as const)]);

const invocationOf = (record: EventRecord): string | undefined =>
  'invocation' in record ? record.invocation : undefined;

/** Appends the records, then evicts the least recently updated invocations beyond the limits. */
function appendRecords(
  known: ReadonlyMap<string, StreamedInvocation>,
  arrived: ReadonlyMap<string, readonly EventRecord[]>,
): ReadonlyMap<string, StreamedInvocation> {
  const next = new Map(known);
  for (const [invocation, records] of arrived) {
    const before = next.get(invocation);
    next.delete(invocation);
    next.set(invocation, {
      records: before === undefined ? records : [...before.records, ...records],
      isComplete:
        before?.isComplete ??
        (records[0]?.kind === 'invocation.started' && records[0].segment === undefined),
    });
  }
  let count = 0;
  for (const { records } of next.values()) count += records.length;
  for (const [invocation, { records }] of next) {
    if (next.size === 1) break;
    if (next.size <= INVOCATIONS_MAX && count <= RECORDS_MAX) break;
    next.delete(invocation);
    count -= records.length;
  }
  return next;
}

function markUnfinishedIncomplete(
  known: ReadonlyMap<string, StreamedInvocation>,
): ReadonlyMap<string, StreamedInvocation> {
  return new Map(
    [...known].map(([invocation, streamed]) => [
      invocation,
      streamed.records.some((record) => record.kind === 'invocation.finished')
        ? streamed
        : { ...streamed, isComplete: false },
    ]),
  );
}

/** Follows a source for as long as the store lives. */
export function createLiveStore(
  source: LiveSource,
  deps: LiveStoreDependencies = pageFrames,
): StoreApi<LiveState> {
  const store = createStore(() => INITIAL_LIVE_STATE);
  let waiting: Down[] = [];
  source.subscribe((message) => {
    waiting.push(message);
    if (waiting.length > 1) return;
    deps.nextFrame(() => {
      const messages = waiting;
      waiting = [];
      store.setState(applyMessages(store.getState(), messages), true);
    });
  });
  return store;
}
