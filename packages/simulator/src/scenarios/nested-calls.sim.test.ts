// Lists, rounds, sub-DAGs and `cloud.invoke`: the rules that random flows do not reach.
import { type ConsistencyLevel, type DagNode, versionOf } from '@stormglass/core';
import { expect, test } from 'vitest';
import type { ClientStep, ScenarioDag } from '../schedule/scenario.ts';
import { BEGIN_MS, calling, type Play, playTransactions, times } from '../testkit/transactions.ts';
import { flush, get, invoke, merge, put, work } from '../world/script.ts';

const ONE = { kind: 'counter', add: 1 } as const;

const scripts: Play['scripts'] = {
  /** Fails if `a` is negative, after `b` milliseconds. */
  *item(a, b) {
    yield* merge('done', ONE);
    yield* work(Number(b ?? 1));
    if (Number(a) < 0) throw new Error(`item ${String(a)}`);
    return a;
  },
  idle: (_a, b) => work(Number(b)),
  *slowFirst(a) {
    yield* work(a === -1 ? 50 : 1);
    return yield* invoke('item', { a });
  },
  *quiet(a) {
    if (Number(a) < 0) throw new Error('negative');
    return yield* get('done');
  },
  *down(a) {
    yield* put('depth', a);
    return a === 0 ? 'bottom' : yield* invoke('down', { a: Number(a) - 1 });
  },
  *flushing() {
    yield* flush();
    yield* invoke('item', { a: 1 });
    yield* flush();
    yield* invoke('item', { a: 2 });
    throw new Error('late');
  },
};

const dagOf = (node: Partial<DagNode>, more: Partial<ScenarioDag> = {}): ScenarioDag => ({
  name: 'n',
  nodes: [{ id: 'n', function: 'item', ...node } as DagNode, ...(more.nodes ?? [])],
  edges: more.edges ?? [],
});

const CAUGHT = {
  nodes: [{ id: 'after', function: 'item' }],
  edges: [{ from: 'n', to: 'after', parameter: 'a', when: 'error', value: 'error.node' }],
};

function play(
  dags: readonly ScenarioDag[],
  args: readonly unknown[],
  level: ConsistencyLevel = 'causal',
  ...others: (readonly ClientStep[])[]
) {
  return playTransactions({
    scripts,
    dags,
    clients: [[calling('n', 'run', level, args)], ...others],
  });
}

test('[NEST8] too many calls in progress fail the run, and nothing catches that', async () => {
  const wide = { concurrency: 1000, continueOnError: true };
  const played = await play(
    [
      { name: 'row', nodes: [{ id: 'row', function: 'idle', each: 'a', ...wide }], edges: [] },
      { name: 'rows', nodes: [{ id: 'rows', dag: 'row', each: 'b', ...wide }], edges: [] },
      dagOf({ function: undefined, dag: 'rows' }, CAUGHT),
    ],
    [times(1000, () => 0), times(11, () => 1)],
  );
  expect(played.failures).toEqual(['value-too-large']);
});

test('[NEST1] [NEST2] a list runs on both workers, and its failures leave neither writes nor clock entries', async () => {
  const list = times(60, (index) => (index % 3 === 1 ? -index : index));
  const played = await play([dagOf({ each: 'a', concurrency: 3, continueOnError: true })], [list]);
  const errorAt = (index: number) => ({ error: expect.objectContaining({ node: `n[${index}]` }) });
  expect(played.resultsOf('run')).toEqual([list.map((one) => (one < 0 ? errorAt(-one) : one))]);
  expect(played.valueOf('done')).toBe(40);
  expect([...versionOf(played.capsuleOf('done')).keys()].toSorted()).toEqual([
    'w1.1',
    'w1.1-2',
    'w2.1',
  ]);
});

test('[NEST2] a list fails with its first failing item, although a later one fails sooner', async () => {
  const dag = dagOf({ function: 'slowFirst', each: 'a', concurrency: 4 }, CAUGHT);
  const played = await play([dag], [[0, -1, -2, 3, 4, 5, 6, 7]]);
  expect([played.resultsOf('run'), played.valueOf('done')]).toEqual([['n[1]'], 1]);
});

test('[NEST3] a trace has the first 1,000 items and the failed ones', async () => {
  const list = times(1_010, (index) => (index === 1_005 ? -1 : index));
  const { events } = await play(
    [dagOf({ function: 'quiet', each: 'a', continueOnError: true })],
    [list],
    'lww',
  );
  const finished = events.filter((event) => event.kind === 'function.finished');
  const traced = [...times(1_000, (index) => `n[${index}]`), 'n[1005]', 'n'];
  expect(new Set(finished.map(({ node }) => node))).toEqual(new Set(traced));
  expect(events.filter((event) => event.kind === 'events.omitted')).toMatchObject([
    { node: 'n', calls: 9 },
  ]);
});

test('[NEST4] a sub-DAG times out and is retried as a whole, and nothing inside catches that', async () => {
  const part = { ...dagOf({}, CAUGHT), name: 'part' };
  const node = {
    function: undefined,
    dag: 'part',
    timeoutMs: 20,
    retry: { maxRetries: 1, delayMs: 1 },
  };
  const handler = { ...CAUGHT, nodes: [{ id: 'after', function: 'item', arguments: { b: 1 } }] };
  const played = await play([part, dagOf(node, handler)], [1, 100]);
  const calls = played.history.filter((one) => one.kind === 'called');
  expect(calls.map(({ call }) => call.split('.').at(-1))).toEqual(['n/n', 'n~1/n', 'after']);
  expect([played.resultsOf('run'), played.valueOf('done')]).toEqual([['n'], 1]);
});

test('[NEST5] invokes lie 16 deep, and no deeper', async () => {
  const deepest = await play([dagOf({ function: 'down' })], [16]);
  expect([deepest.resultsOf('run'), deepest.valueOf('depth')]).toEqual([['bottom'], 0]);
  const beyond = await play([dagOf({ function: 'down' })], [17]);
  expect([beyond.failures, beyond.valueOf('depth')]).toEqual([['function-failed'], undefined]);
});

test('[NEST5] a failed caller keeps of its callees only what it has flushed', async () => {
  const played = await play([dagOf({ function: 'flushing' }, CAUGHT)], []);
  expect([played.resultsOf('run'), played.valueOf('done')]).toEqual([['n'], 2]);
});

test.each<[string, ClientStep[]]>([
  [
    'its worker',
    [
      { do: 'wait', durationMs: 10 },
      { do: 'crash-worker', worker: 'w2', restartAfterMs: 50 },
    ],
  ],
  [
    'its answer',
    [
      { do: 'wait', durationMs: 10 },
      { do: 'cut', from: 'w2', to: 'w1' },
      { do: 'wait', durationMs: BEGIN_MS },
      { do: 'heal', from: 'w2', to: 'w1' },
    ],
  ],
])('[NEST6] a share that loses %s restarts the attempt, and counts once', async (_, faults) => {
  const played = await play([dagOf({ each: 'a' })], [[1, 2, 3, 4], 30], 'causal', faults);
  expect(played.answers).toMatchObject([{ attempts: 2, result: [1, 2, 3, 4] }]);
  expect(played.valueOf('done')).toBe(4);
});

test('items that update one key lose no update', async () => {
  const played = await play([dagOf({ function: 'count', each: 'a' })], [times(5, () => 'visits')]);
  expect(played.answers).toMatchObject([{ attempts: 2, result: [1, 2, 3, 4, 5] }]);
});
