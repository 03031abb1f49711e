/** The Lab opens a real server's DAGs and recorded runs. `REPLAY_RUNS` sets the number of example runs. */
import { getTrace, invokeDagConcurrently, listExamples, unwrap } from '@stormglass/client';
import { consistencyLevels, must } from '@stormglass/core';
import { expect, test } from 'vitest';
import type { AddressQuery } from '../../../base/address/use-address-query.ts';
import { analyse } from '../../../base/backend/analyse-trace.ts';
import { simulateInProcess } from '../../../base/backend/simulator/testkit/simulate-in-process.ts';
import { fakeBackend } from '../../../base/backend/testkit/fake-backend.ts';
import { startRealServer } from '../../../base/backend/testkit/real-server.ts';
import { editFunction } from '../../../base/document/function-store.ts';
import { changeForm } from '../../../base/document/run-form-store.ts';
import { loadAddressed } from './load-addressed.ts';
import { replayText } from './replay-text.ts';

const RUNS = Number(process.env['REPLAY_RUNS'] ?? 18);

const { api, server } = await startRealServer();
const backend = fakeBackend(api.client);
simulateInProcess();

const open = (query: AddressQuery) => loadAddressed(backend, query, new AbortController().signal);
const reportOf = async (run: string) =>
  replayText(must((await open({ run })).origin.report, 'the report of a replay'));
const readsOf = async (run: string) =>
  (await api.trace(run)).filter(({ kind }) => kind === 'cache.read');

test(
  'runs of the examples at all levels replay, even after a restart',
  { timeout: 60_000 + RUNS * 10_000 },
  async () => {
    // The keys of gossip have the run's id in their names, and a replay has another id.
    // The election is Python.
    const examples = (await unwrap(listExamples(api.client))).filter(
      ({ id }) => id !== 'gossip' && id !== 'election',
    );
    for (const { id } of examples) await api.installExample(id);
    const runs: string[] = [];
    for (let index = 0; index < RUNS; index += 1) {
      const example = examples[Math.floor(index / consistencyLevels.length) % examples.length]!;
      const consistency = consistencyLevels[index % consistencyLevels.length];
      runs.push((await api.invokeDag(example.id, example.arguments, { consistency })).invocation);
    }
    await server.stop();
    await server.start();
    // The default sample has Timeline at every level, and one run of each other example.
    const timelineAt = examples.findIndex(({ id }) => id === 'timeline');
    const isSampled = (index: number) =>
      'REPLAY_RUNS' in process.env || Math.floor(index / 6) === timelineAt || index % 6 === 4;
    for (const run of runs.filter((_, index) => isSampled(index))) {
      const { length } = await readsOf(run);
      const proof =
        length === 0 ? 'It read no key' : `The same version at ${length} of ${length} read`;
      expect(await reportOf(run)).toContain(`The run replayed as recorded. ${proof}`);
    }
  },
);

test('a replay says that a value is gone, or that the run has no trace', async () => {
  await api.putFunction(
    'drawLot',
    'export default async (cloud) => { await cloud.get("lots"); await cloud.put("lot", Math.random()) }',
  );
  // Too large for the history, and alike in its preview and its size.
  await api.putKey('lots', `${'x'.repeat(300_000)}a`);
  const { invocation } = await api.invokeFunction('drawLot', {}, { consistency: 'causal' });
  await api.putKey('lots', `${'x'.repeat(300_000)}b`);
  await api.settled(invocation);
  expect(await reportOf(invocation)).toContain('the server no longer has the value of lots');

  const untraced = await api.invokeFunction('drawLot', {}, { trace: 'off' });
  await api.settled(untraced.invocation);
  expect(await reportOf(untraced.invocation)).toContain(
    'cannot be replayed. It ran with "trace": "off".',
  );
});

test('the race of a run that started again opens at Causal, where both runs commit', async () => {
  await api.putKey('jar', 1);
  await api.putFunction(
    'tip',
    'export default async (cloud) => cloud.put("jar", (await cloud.get("jar")) + 1)',
  );
  await api.putDag('tips', { nodes: [{ id: 'tip', function: 'tip' }] });
  const { invocations } = await unwrap(
    invokeDagConcurrently(api.client, 'tips', { trace: 'full' }),
  );
  for (const run of invocations) await api.settled(run);
  const traces = await Promise.all(
    invocations.map((run) => unwrap(getTrace(api.client, run, { with: 'keys' }))),
  );
  const races = traces.flatMap((trace) => {
    const { race } = analyse(trace);
    return race === undefined ? [] : { run: trace.invocation, ...race };
  });
  expect(races).toHaveLength(1);
  const { run, other, key, attempt } = races[0]!;
  expect([run, other].toSorted()).toEqual(invocations.toSorted());
  const { experiment, origin } = await open({ run, with: other, key, refused: `${attempt}` });
  expect(experiment).toMatchObject({
    level: 'causal',
    data: [{ key: 'jar', siblings: [{ value: 1 }] }],
  });
  expect(origin.report).toMatchObject({ isReproduced: true, wasRefused: true });
});

test('a DAG brings its draft and the keys that it touches, of every kind, up to a limit', async () => {
  await api.putFunction(
    'stock',
    `export default async (list, cloud) => {
      const values = { counter: 3, set: ['a'], map: { b: 1 }, max: 7 };
      for (const kind in values) await cloud.merge('stock:' + kind, cloud.lattice[kind](values[kind]));
      await cloud.put(list, Object.keys(values).map((kind) => 'stock:' + kind));
    }`,
  );
  await api.invokeFunction('stock', { list: 'shelf' });
  await api.putKey(
    'warehouse',
    Array.from({ length: 1_200 }, (_, index) => `box:${index}`),
  );
  await api.putDag('stocktaking', { nodes: [{ id: 'count', function: 'stock' }] });
  const source = 'export default async (list, cloud) => cloud.get(await cloud.get(list))';
  editFunction(backend, 'stock', { source, language: 'javascript' });
  const openWith = (list: string) => {
    changeForm('stocktaking', { texts: new Map([['count-list', list]]) });
    return open({ dag: 'stocktaking' });
  };
  await expect(openWith('warehouse')).rejects.toThrow(
    'It needs 1201 keys or more. The Lab takes at most 1000.',
  );
  expect((await openWith('shelf')).experiment).toMatchObject({
    functions: [{ source }],
    data: [
      { key: 'shelf' },
      { kind: 'counter', value: 3 },
      { kind: 'set', value: ['a'] },
      { kind: 'map', value: { b: 1 } },
      { kind: 'max', value: 7 },
    ],
  });
});
