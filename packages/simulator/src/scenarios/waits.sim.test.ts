// Waits and given outcomes: the rules that random DAGs do not reach.
import { allLevels, type DagEdge, type DagNode, valueOf } from '@stormglass/core';
import type { Given } from '@stormglass/runtime';
import { expect, test } from 'vitest';
import type { SimulationHandle } from '../run/run-simulation.ts';
import type { ScenarioDag } from '../schedule/scenario.ts';
import { type PlayedRun, playSegments, type WaitingRun } from '../testkit/play-segments.ts';
import { type Play, playTransactions } from '../testkit/transactions.ts';
import { get, invoke, put, work } from '../world/script.ts';

const scripts: Play['scripts'] = {
  *echo(a) {
    yield* work(1);
    return a;
  },
  *large(a) {
    yield* put('k', 'written');
    return 'x'.repeat(Number(a));
  },
  write: (a) => put('k', a ?? 'changed'),
  *read() {
    yield* work(5);
    return yield* get('k');
  },
  caller: () => invoke('approval', { a: 1 }),
};

const approval: ScenarioDag = {
  name: 'approval',
  nodes: [
    { id: 'ask', function: 'echo' },
    { id: 'ok', wait: {} },
  ],
  edges: [{ from: 'ask', to: 'ok', parameter: 'question' }],
};

async function play(
  nodes: readonly DagNode[],
  edges: readonly DagEdge[],
  run: (
    handle: SimulationHandle,
  ) => Partial<WaitingRun> | Promise<Partial<WaitingRun>> = () => ({}),
) {
  let played: PlayedRun | undefined;
  let stored: string | undefined;
  const { events } = await playTransactions(
    { scripts, dags: [approval, { name: 'n', nodes, edges }], clients: [] },
    {
      recordsRest: false,
      async steer(handle) {
        const own = await run(handle);
        played = await playSegments(handle, {
          id: 'run',
          dag: 'n',
          answer: (path) => path,
          ...own,
        });
        const capsule = handle.cluster.stored().get('k');
        stored = capsule && valueOf(capsule);
      },
    },
  );
  return { ...played!, events, stored };
}

const after = (...ids: string[]): DagEdge[] =>
  ids.slice(1).map((to, index) => ({ from: ids[index]!, to }));
const mock = (value: unknown): Given => ({
  status: 'returned',
  value: JSON.stringify(value),
  isNew: true,
  isMock: true,
});

test('[WAIT2] an item that waits keeps its place, and its list stays as it was read', async () => {
  const all = {
    id: 'all',
    dag: 'approval',
    each: 'a',
    concurrency: 2,
    arguments: { a: { $ref: 'k' } },
  };
  const { waits, result } = await play(
    [{ id: 'list', function: 'write', arguments: { a: [1, 2, 3] } }, all],
    after('list', 'all'),
    (handle) => ({
      answer: (_path, question) => question,
      meanwhile: () =>
        playSegments(handle, {
          id: `other${handle.queue.nowUs}`,
          dag: 'write',
          level: 'causal',
          answer: () => 0,
        }),
    }),
  );
  expect(waits[0]).toEqual(['all[0]/ok', 'all[1]/ok']);
  expect(waits.map((open) => open.length)).toEqual([2, 2, 1]);
  expect(result).toEqual([1, 2, 3]);
});

test.each(allLevels)(
  '[WAIT3] after a checkpoint a run reads its own write at a cache that lags, at %s',
  async (level) => {
    const nodes = [
      { id: 'write', function: 'write', arguments: { a: 'mine' } },
      { id: 'ok', wait: {} },
      { id: 'read', function: 'read' },
    ];
    const { result } = await play(nodes, after('write', 'ok', 'read'), async (handle) => {
      const { cluster } = handle;
      const read = (id: string) =>
        playSegments(handle, { id, dag: 'read', level, answer: () => 0 });
      await Promise.all(['r1', 'r2', 'r3', 'r4'].map(read));
      cluster.network.setGate(({ message }) => message.type.startsWith('cache.update'));
      const meanwhile = async () => {
        const [writer, other] = ['w1', 'w2'].toSorted((a) =>
          cluster.cached(a, 'k') === 'absent' ? 1 : -1,
        );
        expect(cluster.cached(other!, 'k')).toBe('absent');
        cluster.crashWorker(writer!, 1_000);
        await handle.wait(50);
      };
      return { level, meanwhile };
    });
    expect(result).toBe('mine');
  },
);

test('[WAIT4] a checkpoint keeps only the values that are still needed, and at most 16 MB', async () => {
  const nodes = [
    { id: 'large', function: 'large', arguments: { a: 9e6 } },
    { id: 'small', function: 'read' },
    { id: 'ok', wait: {} },
  ];
  const kept: unknown[] = [];
  const dropped = await play(nodes, after('large', 'small', 'ok'), () => ({
    meanwhile: ({ given }) => kept.push(given.get('large')),
  }));
  expect([dropped.result, kept]).toEqual(['ok', [{ status: 'returned', value: undefined }]]);
  const asked = await play(nodes, [{ from: 'large', to: 'ok', parameter: 'question' }]);
  expect([asked.answer.failure?.type, asked.stored]).toEqual(['value-too-large', undefined]);
});

test('[WAIT5] a wait ends at `until` if that is earlier, and refuses what is not a time', async () => {
  const waitUntil = (until: unknown) => [
    { id: 'ok', wait: { prompt: 'Go?' }, arguments: { until } },
  ];
  const open: unknown[] = [];
  await play(waitUntil('1970-01-02T01:00:00+01:00'), [], () => ({
    meanwhile: ({ given }) => open.push(given.get('ok')),
  }));
  expect(open).toEqual([{ status: 'waiting', untilMs: 86_400_000, prompt: 'Go?' }]);
  const { answer } = await play(waitUntil('tomorrow'), []);
  expect(answer.failure).toMatchObject({ type: 'invalid-request', node: 'ok' });
});

test('[WAIT6] a function cannot invoke a DAG that waits, and in a dry run waits time out immediately', async () => {
  expect((await play([{ id: 'n', function: 'caller' }], [])).answer.failure?.type).toBe(
    'nested-wait',
  );
  const dry = await play([{ id: 'n', dag: 'approval' }], [], () => ({ isDryRun: true }));
  expect([dry.result, dry.waits]).toEqual([null, []]);
});

test('[WAIT7] a mocked call is not made, also behind a wait; `only` names the results', async () => {
  const nodes = [
    { id: 'ok', wait: {} },
    { id: 'write', function: 'write', arguments: { a: 1 } },
    { id: 'echo', function: 'echo' },
  ];
  const edges = [...after('ok', 'write'), { from: 'write', to: 'echo', parameter: 'a' }];
  const mocked = await play(nodes, edges, () => ({ given: new Map([['write', mock(7)]]) }));
  expect([mocked.result, mocked.stored]).toEqual([7, undefined]);
  const given = new Map<string, Given>([
    ['ok', mock(0)],
    ['echo', { status: 'skipped' }],
  ]);
  const alone = await play(nodes, edges, () => ({ given, only: ['write'] }));
  expect([[...alone.answer.results.keys()], alone.stored]).toEqual([['write'], '1']);
});

test('[WAIT1] a condition that was decided before a wait does not need its result again', async () => {
  const { answer, result } = await play(
    [
      { id: 'amount', function: 'echo', arguments: { a: 900 } },
      { id: 'review', function: 'echo' },
      { id: 'ok', wait: {} },
    ],
    [
      { from: 'amount', to: 'review', parameter: 'a', when: 'result > 500' },
      { from: 'review', to: 'ok' },
    ],
  );
  expect([answer.failure, result]).toEqual([undefined, 'ok']);
});
