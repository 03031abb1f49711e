/** The strip, held against known anomalies (docs/reference/levels.md), with the real simulator. */
import { type Experiment, experiment, type SearchResult } from '@stormglass/contract/lab';
import { allLevels } from '@stormglass/core';
import { expect, test } from 'vitest';
import { simulateInProcess } from '../../../base/backend/simulator/testkit/simulate-in-process.ts';
import { labStore, openExperiment, selectInterleaving } from '../lab-store.ts';
import { floorsOf } from '../picture/lab-floors.ts';
import { playOrThrow } from '../open/sources.ts';
import { searchStore, startSearch } from '../search/lab-search.ts';
import { deposit } from '../start/deposit.ts';
import { outcomesOf, replayAt } from './replay-levels.ts';

simulateInProcess();

async function stripOf(played: Experiment, search = searchStore.getState().search) {
  const replays = await Promise.all(
    allLevels.map(async (level) => [level, await replayAt(played, level)]),
  );
  const outcomes = outcomesOf(played, Object.fromEntries(replays), search);
  return allLevels.map((level) => outcomes[level]?.text);
}

const times = (count: number, text: string) => Array.from({ length: count }, () => text);
const [A, B] = ['main.deposit@w1', 'run2.deposit@w2'];
const depositsIn = (...lines: string[]) => ({ ...deposit, schedule: lines.join('\n') });

/** Two runs of two functions, on workers whose caches hold x and y. */
const pairOf = (main: string, other: string, ...lines: string[]) =>
  experiment.parse({
    stormglass: 1,
    dag: { name: 'a', nodes: [{ id: 'a', function: 'a' }], edges: [] },
    functions: [
      { name: 'a', source: `export default async (cloud) => { ${main} }` },
      { name: 'b', source: `export default async (cloud) => { ${other} }` },
    ],
    runs: [{ name: 'other', function: 'b', placement: { b: 'w2' } }],
    placement: { a: 'w1' },
    data: [
      { key: 'x', value: 1 },
      { key: 'y', value: 1 },
    ],
    caches: { w1: ['x', 'y'], w2: ['x', 'y'] },
    schedule: lines.join('\n'),
  });

test('only Serializable saves a lost update, and a delivered update leaves no anomaly', async () => {
  expect(await stripOf(depositsIn(`${A} call`, `${B} call`))).toEqual([
    ...times(6, 'loses an update'),
    'B starts again',
  ]);
  expect(await stripOf(depositsIn(`${A} call`, 'push balance to w2', `${B} call`))).toEqual(
    times(7, 'no anomaly'),
  );
});

test('write skew happens below Serializable', async () => {
  const leave = (own: string, other: string) =>
    `if (await cloud.get('${other}')) await cloud.put('${own}', 0)`;
  const skew = pairOf(leave('x', 'y'), leave('y', 'x'), 'main.a@w1 call', 'other.b@w2 call');
  expect(await stripOf(skew)).toEqual([...times(6, 'has write skew'), 'B starts again']);
});

test('two reads differ except where a level repeats them', async () => {
  const reread = pairOf(
    `await cloud.get('x'); await cloud.get('x')`,
    `await cloud.put('x', 2)`,
    'main.a@w1 get x',
    'other.b@w2 call',
    'push x to w1',
    'main.a@w1 call',
  );
  const differs = (await stripOf(reread)).map((text) => text === 'two reads differ');
  expect(differs).toEqual([true, false, true, true, true, false, false]);
});

test('a level prevents an anomaly only after a complete search, whose find is played an access at a time', async () => {
  const alone = { ...deposit, runs: [], grain: undefined, schedule: `${A} get balance` };
  openExperiment(alone, { isTrusted: true });
  const opened = Promise.withResolvers<void>();
  await startSearch('races', { space: undefined, onOpened: opened.resolve });
  await opened.promise;
  const found = labStore.getState().open!.experiment;
  expect(found.schedule).toMatch(/get balance.*put balance.*return.*get balance/su);
  expect(await stripOf(found)).toEqual([...times(6, 'loses an update'), 'prevents it']);

  const search = searchStore.getState().search!;
  const [race] = search.report!.races;
  for (const weaker of [
    { status: 'sampled' },
    { grain: 'call' },
  ] satisfies Partial<SearchResult>[]) {
    const levels = { ...race!.levels, serializable: { ...race!.levels.serializable!, ...weaker } };
    const report = { ...search.report!, races: [{ ...race!, levels }] };
    expect((await stripOf(found, { ...search, report })).at(-1)).toMatch(/starts again/u);
  }

  const crashed = { ...found, schedule: `${found.schedule}\ncrash w1` };
  expect(await stripOf(crashed)).not.toContain('prevents it');

  selectInterleaving(0);
  expect(labStore.getState().open?.experiment).toMatchObject({
    runs: [],
    schedule: alone.schedule,
  });
  selectInterleaving(1);
  expect(labStore.getState().open?.experiment.runs).toEqual(found.runs);
});

test('the picture has the lines of accesses, the stale copy, and the update that is on its way', async () => {
  const played = depositsIn('start run2', `${A} call`);
  const play = await playOrThrow(played);
  expect(
    play.records.flatMap((record) => ('line' in record && 'key' in record ? record.line : [])),
  ).toEqual([2, 3]);
  expect(play.choices).toMatchObject([
    { sourceLine: 2 },
    { cargo: [{ key: 'balance', preview: '110' }] },
  ]);
  const { caches, stale, comparison } = floorsOf(played, play, 'balance');
  expect([[...caches.values()], stale, comparison?.kind]).toMatchObject([
    [[{ preview: '110' }], [{ preview: '100' }]],
    ['w2'],
    'stale',
  ]);
});
