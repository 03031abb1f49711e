import { experiment } from '@stormglass/contract/lab';
import { must } from '@stormglass/core';
import { assert, expect, test, vi } from 'vitest';
import { simulateInProcess } from '../../../base/backend/simulator/testkit/simulate-in-process.ts';
import { labStore, openExperiment, openInterleaving } from '../lab-store.ts';
import { playLines, shownLines } from '../play-cache.ts';
import { interceptMessage, takeClicked } from './play-actions.ts';
import { trayEntries } from './tray-entries.ts';

simulateInProcess();

const QUOTE = ['main.quote@w1 get price,tax', 'main.quote@w1 return'];

const order = experiment.parse({
  stormglass: 1,
  dag: {
    name: 'order',
    nodes: ['quote', 'bill'].map((id) => ({ id, function: id })),
    edges: [{ from: 'quote', to: 'bill', parameter: 'amounts' }],
  },
  functions: [
    {
      name: 'quote',
      source: `export default (cloud) => Promise.all([cloud.get('price'), cloud.get('tax')])`,
    },
    { name: 'bill', source: `export default (amounts) => 'total ' + (amounts[0] + amounts[1])` },
  ],
  data: [
    { key: 'price', value: 10 },
    { key: 'tax', value: 2 },
  ],
  placement: { bill: 'w2' },
  schedule: QUOTE.join('\n'),
});

async function shown() {
  const open = must(labStore.getState().open, 'an open Lab').experiment;
  const lines = shownLines(open);
  const play = await playLines(open, lines);
  assert(play.ok);
  const offered = trayEntries(open, play.value).map(({ line }) => line);
  return { lines, offered, runs: play.value.runs };
}

test('a dropped result makes the run start again, and each step of that is offered', async () => {
  vi.stubGlobal('reportError', expect.unreachable);
  openExperiment(order, { isTrusted: true });
  await new Promise<void>((resolve) => {
    const unsubscribe = labStore.subscribe(() => resolve(unsubscribe()));
    interceptMessage('drop', undefined);
  });
  expect((await shown()).lines.at(-1)).toBe('drop trigger main.quote>bill');
  for (const line of ['wait', ...QUOTE, 'trigger main.quote>bill', 'main.bill@w2 return']) {
    const { lines, offered } = await shown();
    expect(offered).toContain(line);
    openInterleaving([...lines, line]);
  }
  expect((await shown()).runs).toMatchObject([
    { status: 'succeeded', attempts: 2, results: { bill: 'total 12' } },
  ]);
});

test('clicks that outrun the picture all count, and a double click counts once', async () => {
  vi.stubGlobal('reportError', expect.unreachable);
  const dag = { ...order.dag, edges: [] };
  const runs = [{ name: 'rival', dag: 'order', arguments: { bill: { amounts: [1, 2] } } }];
  const both = { ...order, dag, runs, arguments: runs[0].arguments, schedule: '' };
  openExperiment(both, { isTrusted: true });
  const play = await playLines(both, []);
  assert(play.ok);
  const [first, second] = play.value.choices.map(({ line }) => line);
  const drawn = { experiment: both, play: play.value };
  for (const line of [first, first, second]) takeClicked(line, drawn);
  await expect.poll(async () => (await shown()).lines).toEqual([first, second]);
});
