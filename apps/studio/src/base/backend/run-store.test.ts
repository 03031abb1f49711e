import type { ApiResult } from '@stormglass/client';
import type {
  Down,
  EventRecord,
  InvocationStatus,
  InvocationTrace,
  RuntimeEvent,
} from '@stormglass/contract';
import { expect, test } from 'vitest';
import { createStore } from 'zustand/vanilla';
import { applyMessages, INITIAL_LIVE_STATE, type LiveState } from './live-store.ts';
import { DWELL_MS, RunStore, shownStatus, VIEW_INTERVAL_MS } from './run-store.ts';

const record = (seq: number, event: RuntimeEvent): EventRecord => ({ seq, at: seq, ...event });
const started = (seq: number, invocation: string): EventRecord =>
  record(seq, {
    kind: 'invocation.started',
    invocation,
    attempt: 1,
    dag: 'd',
    dagVersion: 1,
    consistency: 'lww',
    schedule: { a: { worker: 'w1', executor: 'w1/e1' } },
  });
const ran = (seq: number, invocation: string): EventRecord =>
  record(seq, {
    kind: 'function.started',
    invocation,
    attempt: 1,
    node: 'a',
    worker: 'w1',
    function: 'f',
  });
const finished = (seq: number, invocation: string): EventRecord =>
  record(seq, {
    kind: 'invocation.finished',
    invocation,
    status: 'succeeded',
    durationUs: 5,
    attempts: 1,
  });

const gone = {
  ok: false,
  problem: { type: 'invocation-not-found', title: 't', status: 404, detail: 'gone' },
} as const;

function start() {
  const live = createStore<LiveState>(() => ({ ...INITIAL_LIVE_STATE, cluster: 'c1' }));
  const traces = new Map<string, InvocationTrace>();
  const requested: string[] = [];
  const changes: Partial<InvocationStatus> = {};
  let nowMs = 0;
  let timers: { atMs: number; wake: () => void }[] = [];
  const outcome = (invocation: string): ApiResult<InvocationStatus> => ({
    ok: true,
    value: {
      invocation,
      status: 'succeeded',
      consistency: 'lww',
      startedAt: '2026-11-23T10:00:00Z',
      attempts: 1,
      result: 25,
      dag: 'd',
      ...(invocation.endsWith('draft') && { isDraft: true }),
      ...(invocation === 'dry' && { isDryRun: true }),
      ...changes,
    },
  });
  const listeners = new Set<(message: Down) => void>();
  const run = new RunStore(live, {
    source: {
      send: ({ type }) => requested.push(type),
      subscribe: (listener) => {
        listeners.add(listener);
        return () => listeners.delete(listener);
      },
    },
    nowMs: () => nowMs,
    after: (delayMs, wake) => timers.push({ atMs: nowMs + delayMs, wake }),
    loadTrace: async (id) => {
      requested.push(`trace ${id}`);
      const trace = traces.get(id);
      return trace === undefined ? gone : { ok: true, value: trace };
    },
    loadOutcome: async (id) => {
      requested.push(`outcome ${id}`);
      return outcome(id);
    },
  });
  return {
    run,
    requested,
    traces,
    changes,
    emit: (message: Down) => listeners.forEach((listener) => listener(message)),
    receiveEvents: (...events: EventRecord[]) => {
      live.setState(applyMessages(live.getState(), [{ type: 'events', events }]), true);
    },
    skip: (from: number, to: number) => {
      live.setState(applyMessages(live.getState(), [{ type: 'gap', from, to }]), true);
    },
    restart: () => {
      live.setState({ ...INITIAL_LIVE_STATE, cluster: 'c2' }, true);
    },
    pass: (durationMs: number) => {
      nowMs += durationMs;
      const due = timers.filter((timer) => timer.atMs <= nowMs);
      timers = timers.filter((timer) => timer.atMs > nowMs);
      for (const timer of due) timer.wake();
    },
    /** Waits until resolved promises have run their callbacks. */
    settle: () =>
      new Promise<void>((resolve) => {
        setTimeout(resolve, 0);
      }),
  };
}

const trace = (invocation: string, ...events: EventRecord[]): InvocationTrace => ({
  invocation,
  dag: 'd',
  status: 'succeeded',
  consistency: 'lww',
  nodes: [],
  edges: [],
  events,
});

test('a run whose end fell into a gap takes its status from the trace', async () => {
  const { run, receiveEvents, traces, settle, pass, skip } = start();
  run.show('d', undefined);
  receiveEvents(started(1, 'i1'), ran(2, 'i1'));
  pass(VIEW_INTERVAL_MS);
  expect(shownStatus(run.state.getState())).toBe('running');
  traces.set('i1', trace('i1'));
  skip(3, 9);
  pass(VIEW_INTERVAL_MS);
  await settle();
  expect(shownStatus(run.state.getState())).toBe('succeeded');
  expect(run.state.getState().nodes.get('a')?.status).toBe('succeeded');
});

test('following shows the newest invocation of the DAG, and a long one while it runs', () => {
  const { run, receiveEvents, pass } = start();
  run.show('d', undefined);
  expect(run.state.getState().invocation).toBeUndefined();
  receiveEvents(started(1, 'i1'));
  expect(run.state.getState().invocation).toBe('i1');
  pass(VIEW_INTERVAL_MS);
  receiveEvents(started(2, 'i2'));
  pass(DWELL_MS);
  expect(run.state.getState().invocation).toBe('i1');
  receiveEvents(ran(3, 'i2'));
  pass(VIEW_INTERVAL_MS);
  expect(run.state.getState().invocation).toBe('i2');
  run.setFollow(false);
  expect(run.state.getState().invocation).toBeUndefined();
  expect(run.state.getState().nodes.size).toBe(0);
});

test.each([
  ['own draft', 'own draft'],
  ['foreign draft', 'i1'],
])('after the run "%s", following shows %s', async (draft, shown) => {
  const { run, receiveEvents, pass, settle } = start();
  run.show('d', undefined, 'own draft');
  for (const [index, id] of ['i1', draft].entries()) {
    receiveEvents(started(2 * index + 1, id), finished(2 * index + 2, id));
    pass(DWELL_MS);
    await settle();
  }
  expect(run.state.getState().invocation).toBe(shown);
});

test.each([
  ['dry', 1],
  ['i1', undefined],
])('the run %s has %s uncommitted writes', async (invocation, count) => {
  const { run, receiveEvents, settle } = start();
  const place = { invocation, attempt: 1, node: 'a', worker: 'w1' };
  const write = record(3, {
    kind: 'cache.write',
    ...place,
    key: 'k',
    operation: 'put',
    version: {},
    dependencies: {},
    bytes: 1,
  });
  receiveEvents(started(1, invocation), ran(2, invocation), write, finished(4, invocation));
  run.show('d', invocation);
  await settle();
  expect(run.state.getState().nodes.get('a')?.uncommitted?.size).toBe(count);
});

test('the invocation in the address wins over following', () => {
  const { run, receiveEvents, pass } = start();
  receiveEvents(started(1, 'i1'), started(2, 'i2'));
  run.show('d', 'i1');
  pass(VIEW_INTERVAL_MS);
  receiveEvents(started(3, 'i3'));
  expect(run.state.getState().invocation).toBe('i1');
});

test('a running invocation comes from the stream, its result is asked for once it ended', async () => {
  const { run, receiveEvents, pass, requested, settle } = start();
  receiveEvents(started(1, 'i1'));
  run.show('d', 'i1');
  receiveEvents(ran(2, 'i1'));
  pass(VIEW_INTERVAL_MS);
  expect(run.state.getState().nodes.get('a')?.status).toBe('running');
  expect(requested).toEqual([]);
  receiveEvents(finished(3, 'i1'));
  pass(VIEW_INTERVAL_MS);
  await settle();
  expect(requested).toEqual(['outcome i1']);
  expect(run.state.getState().outcome?.result).toBe(25);
});

test('an earlier invocation comes from its trace', async () => {
  const { run, traces, requested, settle } = start();
  traces.set('old', trace('old', started(1, 'old'), ran(2, 'old'), finished(3, 'old')));
  run.show('d', 'old');
  expect(run.state.getState().isLoading).toBe(true);
  await settle();
  expect(run.state.getState().summary?.status).toBe('succeeded');
  expect(run.state.getState().records).toHaveLength(3);
  expect(requested).toEqual(['trace old', 'outcome old']);
});

test('an invocation that the stream joined in the middle is completed by its trace', async () => {
  const { run, traces, receiveEvents, settle } = start();
  traces.set('i1', trace('i1', started(1, 'i1'), ran(2, 'i1')));
  receiveEvents(ran(2, 'i1'), finished(3, 'i1'));
  run.show('d', 'i1');
  await settle();
  expect(run.state.getState().records.map(({ seq }) => seq)).toEqual([1, 2, 3]);
});

test('the end of a run without a trace is asked of the stream, on every connection', async () => {
  const { run, emit, traces, requested, settle } = start();
  traces.set('quiet', { ...trace('quiet'), status: 'running' });
  run.show('d', 'quiet');
  await settle();
  emit({ type: 'hello', seq: 0, oldest: 0, protocol: 1, cluster: 'c1' });
  expect(shownStatus(run.state.getState())).toBe('running');
  emit({ type: 'ended', invocation: 'quiet' });
  await settle();
  expect(requested).toEqual(['trace quiet', 'watch', 'watch', 'outcome quiet']);
  expect(shownStatus(run.state.getState())).toBe('succeeded');
  expect(run.state.getState().outcome?.result).toBe(25);
});

test('an unknown invocation is a problem, asked for once', async () => {
  const { run, requested, receiveEvents, pass, settle } = start();
  run.show('d', 'nowhere');
  await settle();
  pass(VIEW_INTERVAL_MS);
  receiveEvents(started(1, 'i1'));
  pass(VIEW_INTERVAL_MS);
  await settle();
  expect(run.state.getState().problem?.type).toBe('invocation-not-found');
  expect(requested).toEqual(['trace nowhere']);
});

test('a server that starts again does not wipe what is on the screen', async () => {
  const { run, receiveEvents, pass, restart, settle } = start();
  receiveEvents(started(1, 'i1'), ran(2, 'i1'), finished(3, 'i1'));
  run.show('d', 'i1');
  restart();
  pass(VIEW_INTERVAL_MS);
  await settle();
  expect(run.state.getState().records).toHaveLength(3);
  expect(run.state.getState().problem?.type).toBe('invocation-not-found');
});

test('records from a restarted server replace those from before the restart', async () => {
  const { run, receiveEvents, pass, restart, settle, traces } = start();
  const seqs = () => run.state.getState().records.map(({ seq }) => seq);
  traces.set('i1', { ...trace('i1', started(11, 'i1'), ran(12, 'i1')), status: 'running' });
  receiveEvents(ran(12, 'i1'));
  run.show('d', 'i1');
  pass(VIEW_INTERVAL_MS);
  await settle();
  pass(VIEW_INTERVAL_MS);
  expect(seqs()).toEqual([11, 12]);
  restart();
  receiveEvents(started(1, 'i1'));
  pass(VIEW_INTERVAL_MS);
  receiveEvents(ran(2, 'i1'));
  pass(VIEW_INTERVAL_MS);
  expect(seqs()).toEqual([1, 2]);
  expect(run.state.getState().nodes.get('a')).toMatchObject({ status: 'running', startedAt: 2 });
});

test('records from a restarted server are shown even if their number is unchanged', async () => {
  const { run, receiveEvents, pass, restart, settle, traces } = start();
  receiveEvents(started(11, 'i1'), ran(12, 'i1'));
  run.show('d', 'i1');
  traces.set('i1', { ...trace('i1', started(1, 'i1'), ran(2, 'i1')), status: 'running' });
  restart();
  pass(VIEW_INTERVAL_MS);
  await settle();
  pass(VIEW_INTERVAL_MS);
  expect(run.state.getState().nodes.get('a')).toMatchObject({ status: 'running', startedAt: 2 });
});

test('updates come at most once per interval', () => {
  const { run, receiveEvents, pass } = start();
  receiveEvents(started(1, 'i1'));
  run.show('d', 'i1');
  let commits = 0;
  run.state.subscribe(() => {
    commits += 1;
  });
  for (let seq = 2; seq < 102; seq += 1) receiveEvents(ran(seq, 'i1'));
  expect(commits).toBe(1);
  pass(VIEW_INTERVAL_MS);
  expect(commits).toBe(2);
  expect(run.state.getState().records).toHaveLength(101);
});

const whole = (seq: number, invocation: string) => [
  started(seq, invocation),
  ran(seq + 1, invocation),
  finished(seq + 2, invocation),
];

test('under traffic, following goes from one finished run to the newest finished one', () => {
  const { run, receiveEvents, pass } = start();
  const shown = () => [run.state.getState().invocation, shownStatus(run.state.getState())];
  run.show('d', undefined);
  receiveEvents(...whole(1, 'i1'));
  receiveEvents(...whole(4, 'i2'), ...whole(7, 'i3'), started(10, 'i4'));
  pass(DWELL_MS / 2);
  expect(shown()).toEqual(['i1', 'succeeded']);
  pass(DWELL_MS / 2);
  expect(shown()).toEqual(['i3', 'succeeded']);
  receiveEvents(ran(11, 'i4'), started(12, 'i5'));
  pass(DWELL_MS);
  expect(shown()).toEqual(['i3', 'succeeded']);
  receiveEvents(ran(13, 'i5'), finished(14, 'i5'), finished(15, 'i4'));
  pass(VIEW_INTERVAL_MS);
  expect(shown()).toEqual(['i5', 'succeeded']);
});

test('following keeps a finished run until the trace of one from a gap has loaded', async () => {
  const { run, receiveEvents, pass, skip, traces, settle, requested } = start();
  run.show('d', undefined);
  receiveEvents(...whole(1, 'i1'));
  receiveEvents(started(4, 'i2'));
  traces.set('i2', trace('i2', ...whole(4, 'i2')));
  skip(5, 9);
  pass(VIEW_INTERVAL_MS);
  pass(DWELL_MS);
  expect(run.state.getState()).toMatchObject({ invocation: 'i1', summary: { invocation: 'i1' } });
  await settle();
  expect(run.state.getState()).toMatchObject({
    invocation: 'i2',
    summary: { status: 'succeeded' },
  });
  expect(requested.filter((one) => one === 'trace i2')).toHaveLength(1);
});

test('a suspended run has its waits, and is followed to its end also without events', async () => {
  const { run, changes, receiveEvents, pass, settle } = start();
  const waits = [{ node: 'a', until: '2026-11-26T10:00:00Z' }];
  Object.assign(changes, { status: 'suspended', waits });
  run.show('d', 'i1');
  receiveEvents(
    started(1, 'i1'),
    record(2, { kind: 'invocation.suspended', invocation: 'i1', waits }),
  );
  pass(VIEW_INTERVAL_MS);
  await settle();
  expect(shownStatus(run.state.getState())).toBe('suspended');
  expect(run.state.getState().outcome?.waits).toEqual(waits);

  for (const status of ['running', 'succeeded'] as const) {
    Object.assign(changes, { status, waits: undefined });
    await run.reload();
    expect(shownStatus(run.state.getState())).toBe(status);
  }
});

test('a moved run is drawn from its trace, which has the new paths of its nodes', async () => {
  const { run, traces, changes, receiveEvents, pass, settle } = start();
  const suspendedAt = (node: string) =>
    record(2, {
      kind: 'invocation.suspended',
      invocation: 'i1',
      waits: [{ node, until: '2030-01-01T00:00:00Z' }],
    });
  Object.assign(changes, { status: 'suspended' });
  run.show('d', 'i1');
  receiveEvents(started(1, 'i1'), suspendedAt('review'));
  pass(VIEW_INTERVAL_MS);
  await settle();
  traces.set('i1', trace('i1', started(1, 'i1'), suspendedAt('approve')));
  changes.moves = [{ at: '2029-01-01T00:00:00Z', segment: 2, dagVersion: 1, functionVersions: {} }];
  await run.reload();
  await settle();
  expect(run.state.getState().summary?.waitsAt).toEqual(['approve']);
});
