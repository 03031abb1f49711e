import { conclusionOf } from '@stormglass/contract/lab';
import { expect, test } from 'vitest';
import { code, experimentOf } from '../testkit/lab-experiments.ts';
import { searchExperiment } from './search-experiment.ts';

const add = `(item, cloud) => cloud.put('n', ((await cloud.get('n')) ?? 0) + item)`;

test.each([
  [1, 'holds'],
  [2, 'broken'],
])('with %i items at a time, that no increment is lost %s', async (concurrency, status) => {
  const nodes = [
    { id: 'a', function: 'add', each: 'item', concurrency, arguments: { item: [1, 2] } },
  ];
  const experiment = experimentOf({ add }, [], {
    level: 'lww',
    dag: { name: 'flow', nodes },
    rule: { title: '', source: 'export default ({ keys }) => keys.n === 3' },
    writes: [{ key: 'x', value: 1 }],
  });
  expect(conclusionOf(await searchExperiment(experiment, code))).toBe(status);
});

test('the budget decides whether a search is cut off', async () => {
  const experiment = experimentOf({ f: `(cloud) => cloud.update('n', (n = 0) => n + 1)` }, [], {
    runs: [{ name: 'run2', dag: 'test' }],
    grain: 'access',
    rule: { title: '', source: 'export default ({ keys }) => keys.n === 2' },
  });
  const statusAt = async (budget: number) =>
    (await searchExperiment(experiment, code, { budget })).status;
  expect([await statusAt(0.001), await statusAt(1)]).toEqual(['sampled', 'complete']);
});
