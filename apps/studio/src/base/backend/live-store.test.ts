import {
  CONTRACT_VERSION,
  type Down,
  emptyClusterView,
  type EventRecord,
  reduceClusterView,
  type RuntimeEvent,
  type Up,
} from '@stormglass/contract';
import { expect, test } from 'vitest';
import {
  applyMessages,
  createLiveStore,
  INITIAL_LIVE_STATE,
  INVOCATIONS_MAX,
} from './live-store.ts';

const hello = (cluster: string): Down => ({
  type: 'hello',
  seq: 0,
  oldest: 1,
  protocol: CONTRACT_VERSION,
  cluster,
});
const record = (seq: number, event: RuntimeEvent): EventRecord => ({
  seq,
  at: seq * 1_000,
  ...event,
});
const events = (...records: EventRecord[]): Down => ({ type: 'events', events: records });
const started = (seq: number, invocation: string, dag = 'd'): EventRecord =>
  record(seq, {
    kind: 'invocation.started',
    invocation,
    attempt: 1,
    dag,
    dagVersion: 1,
    consistency: 'lww',
    schedule: { a: { worker: 'w1', executor: 'w1/e1' } },
  });
const finished = (seq: number, invocation: string): EventRecord =>
  record(seq, {
    kind: 'invocation.finished',
    invocation,
    status: 'succeeded',
    durationUs: 5,
    attempts: 1,
  });
const joined = (seq: number): EventRecord =>
  record(seq, { kind: 'cluster.changed', change: 'worker-joined', id: 'w1' });

const apply = (...messages: Down[]) => applyMessages(INITIAL_LIVE_STATE, messages);

test('the view is the fold of all records', () => {
  const records = [joined(1), started(2, 'i1'), finished(3, 'i1')];
  const state = apply(hello('c1'), events(...records));
  expect(state.view).toEqual(records.reduce(reduceClusterView, emptyClusterView));
  expect(state.seq).toBe(3);
  expect(state.clusterChanges).toBe(1);
});

test('records are kept by invocation, and the newest of each DAG is known', () => {
  const state = apply(
    hello('c1'),
    events(started(1, 'i1'), started(2, 'i2', 'other')),
    events(finished(3, 'i1'), started(4, 'i3')),
  );
  expect(state.invocations.get('i1')?.records.map(({ seq }) => seq)).toEqual([1, 3]);
  expect(state.invocations.get('i1')?.isComplete).toBe(true);
  expect([...state.newestOf]).toEqual([
    ['d', 'i3'],
    ['other', 'i2'],
  ]);
});

test('an invocation whose beginning was not seen is not complete', () => {
  expect(apply(events(finished(9, 'i1'))).invocations.get('i1')?.isComplete).toBe(false);
});

test('a gap marks unfinished invocations incomplete and counts the skipped events', () => {
  const state = apply(
    hello('c1'),
    events(started(1, 'done'), finished(2, 'done'), started(3, 'open')),
    { type: 'gap', from: 4, to: 10 },
    { type: 'image', seq: 10, view: reduceClusterView(emptyClusterView, joined(10)) },
  );
  expect(state.skipped).toBe(7);
  expect(state.invocations.get('done')?.isComplete).toBe(true);
  expect(state.invocations.get('open')?.isComplete).toBe(false);
  expect(state.seq).toBe(10);
  expect(Object.keys(state.view.workers)).toEqual(['w1']);
});

test('after a gap the newest run of a DAG is the one that the image shows', () => {
  const missed = [started(4, 'i2'), finished(5, 'i2'), started(6, 'i3')];
  const state = apply(
    hello('c1'),
    events(started(1, 'i1'), started(2, 'other', 'e')),
    { type: 'gap', from: 3, to: 6 },
    { type: 'image', seq: 6, view: missed.reduce(reduceClusterView, emptyClusterView) },
  );
  expect([...state.newestOf]).toEqual([
    ['d', 'i3'],
    ['e', 'other'],
  ]);
});

test('another cluster starts over, the same one continues', () => {
  const before = apply(hello('c1'), events(started(1, 'i1')));
  expect(applyMessages(before, [hello('c1')]).invocations.size).toBe(1);
  expect(applyMessages(before, [hello('c2')])).toEqual({ ...INITIAL_LIVE_STATE, cluster: 'c2' });
});

test('only recent invocations are kept', () => {
  let state = apply(hello('c1'));
  for (let seq = 1; seq <= INVOCATIONS_MAX + 5; seq += 1) {
    state = applyMessages(state, [events(started(seq, `i${seq}`))]);
  }
  expect(state.invocations.size).toBe(INVOCATIONS_MAX);
  expect(state.invocations.has('i5')).toBe(false);
  expect(state.invocations.has('i6')).toBe(true);
});

test('however many messages come, there is one commit per frame', () => {
  const frames: (() => void)[] = [];
  let emit: (message: Down) => void = () => {};
  const store = createLiveStore(
    {
      send: (_message: Up) => {},
      subscribe: (listener) => {
        emit = listener;
        return () => {};
      },
    },
    { nextFrame: (draw) => frames.push(draw) },
  );
  let commits = 0;
  store.subscribe(() => {
    commits += 1;
  });
  emit(hello('c1'));
  for (let seq = 1; seq <= 50; seq += 1) emit(events(started(seq, `i${seq}`)));
  expect(frames).toHaveLength(1);
  expect(commits).toBe(0);
  frames.shift()?.();
  expect(commits).toBe(1);
  expect(store.getState().seq).toBe(50);
  emit(events(started(51, 'i51')));
  expect(frames).toHaveLength(1);
});
