import { experiment } from '@stormglass/contract/lab';
import { expect, test } from 'vitest';
import { crowdExperiment, summaryOf } from './concurrent-runs.ts';
import { crowdHeadline, crowdStory } from './concurrent-text.ts';

const shop = experiment.parse({
  stormglass: 1,
  dag: { name: 'shop', nodes: [{ id: 'buy', function: 'buy' }], edges: [] },
  functions: [],
  arguments: { buy: { item: 'tea', buyer: 'ann' } },
});

test('all runs start first, and one input numbers them', () => {
  const numbered = { node: 'buy', parameter: 'buyer' };
  const crowd = crowdExperiment(shop, { count: 3, numbered }, 'serializable');
  expect(crowd).toMatchObject({ level: 'serializable', schedule: 'start run2\nstart run3' });
  expect([crowd, ...crowd.runs].map((run) => run.arguments['buy'])).toEqual(
    [1, 2, 3].map((buyer) => ({ item: 'tea', buyer })),
  );
});

/** Each run is the stock that its attempts have read. They put one less, unless it is 0. */
function summarize(stock: number, ...runs: number[][]) {
  return summaryOf(shop, {
    runs: runs.map((seen, at) => ({
      name: `r${at}`,
      status: 'succeeded',
      attempts: seen.length,
      results: { buy: seen.at(-1) === 0 ? 'sold out' : 'bought' },
    })),
    accesses: runs.flatMap((seen, at) =>
      seen.flatMap((value, index) => {
        const access = (operation: string, left: number) => ({
          run: `r${at}`,
          step: 1,
          attempt: index + 1,
          operation,
          key: 'stock',
          value: left,
          version: { w: 9 - left },
        });
        return [access('get', value), ...(value === 0 ? [] : [access('put', value - 1)])];
      }),
    ),
    keys: [{ key: 'stock', value: stock, siblings: [stock], version: { w: 9 } }],
    records: [],
    steps: [],
  });
}

const racing = { level: 'lww', summary: summarize(1, [2], [2], [2]) } as const;
const inTurn = { level: 'serializable', summary: summarize(0, [2], [2, 1], [2, 0]) } as const;

test('an update is lost unless the last value descends from it', () => {
  expect(summarize(1, [3], [3], [2], [2], [2]).lostUpdates).toBe(3);
  expect(racing.summary).toMatchObject({ lostUpdates: 2, restarted: 0 });
  expect(crowdStory(racing).slice(0, 2)).toEqual(['3 runs read ', { key: 'stock = 2' }]);
});

test('refused attempts lose nothing', () => {
  expect(inTurn.summary).toMatchObject({ lostUpdates: 0, restarted: 2, attemptsMax: 2 });
  expect(inTurn.summary.endings.map(({ text, runs }) => [text, runs.length])).toEqual([
    ['"bought"', 2],
    ['"sold out"', 1],
  ]);
});

test('the headline names the key that ends differently', () => {
  expect(crowdHeadline(3, racing, inTurn)).toEqual([
    '3 concurrent runs: ',
    { key: 'stock' },
    ' ends as 1 at Last writer wins, and as 0 at Serializable.',
  ]);
  expect(crowdHeadline(3, inTurn, inTurn)).toEqual([
    '3 concurrent runs: no update is lost at either level.',
  ]);
});
