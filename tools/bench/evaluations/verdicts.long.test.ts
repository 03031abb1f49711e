import { expect, test } from 'vitest';
import { compositionFinding } from './composition.ts';
import { elasticityFinding } from './elasticity.ts';
import { localityFinding } from './locality.ts';
import { judge, overloadFinding } from './overload.ts';
import { throughputFinding } from './throughput.ts';
import { checkReceipt, workflowsFinding } from './workflows.ts';

const barsOf = (group: string, medians: Record<string, number>) =>
  Object.entries(medians).map(([name, median]) => ({ name, group, median }));
const linesOf = (rates: Record<string, number[]>) =>
  Object.entries(rates).map(([name, [low, high]]) => ({
    name,
    points: [
      { x: 1, y: low },
      { x: 4, y: high },
    ],
  }));

test('composition names losses, ties and wins among those of the same durability', () => {
  const bars = [
    ...barsOf('memory', {
      Stormglass: 1,
      Dask: 12,
      Fastify: 0.25,
      Redis: 1.05,
      'Stormglass, Python': 3,
    }),
    ...barsOf('disk', { 'Stormglass, two puts': 2 }),
  ];
  expect(compositionFinding(bars)).toBe(
    'Stormglass answers in a median of 1 ms: 4 times slower than Fastify, about as fast as Redis and 12 times faster than Dask. With Python functions it takes 3 ms: 4 times faster than Dask. With both results on disk it takes 2 ms.',
  );
});

test('locality compares with Redis, and without it hot with cold', () => {
  const own = barsOf('8 MB', { 'Stormglass, hot': 1, 'Stormglass, cold': 6 });
  expect(localityFinding([...own, ...barsOf('8 MB', { 'Fastify with Redis': 2 })])).toMatch(
    /hot.* 2 times faster than Redis at 8 MB\. Cold.* 3 times slower/u,
  );
  expect(localityFinding(own)).toBe('A hot call is 6 times faster than a cold one at 8 MB.');
  expect(localityFinding([...own, ...barsOf('8 MB', { 'Stormglass, hot, Python': 3 })])).toMatch(
    /in Python is 3 times slower than JavaScript at 8 MB\.$/u,
  );
});

test('throughput is quoted at the skews where Stormglass fares worst and best', () => {
  const puts = linesOf({
    Stormglass: [200, 100],
    'Stormglass with replicas': [200, 50],
    Redis: [1_600, 400],
  });
  const gets = linesOf({ Stormglass: [200, 300], Redis: [40, 100] });
  expect(throughputFinding(puts, gets)).toBe(
    'At its worst, Zipf 1, Stormglass takes 200 durable puts a second: 8 times slower than Redis. ' +
      'At its best, Zipf 4, it takes 100: 4 times slower than Redis. ' +
      'At its worst, Zipf 4, Stormglass serves 300 gets a second: 3 times faster than Redis. ' +
      'At its best, Zipf 1, it serves 200: 5 times faster than Redis. ' +
      'At the highest skew, puts with replicas are 2 times slower than without.',
  );
});

test('workflows are compared within their granularity of saving, and losses are named', () => {
  const bars = [
    ...barsOf('Saved at the wait', {
      Stormglass: 20,
      'Stormglass, items in one function': 5,
      Restate: 10,
    }),
    ...barsOf('Each item saved', { Stormglass: 30, Restate: 31 }),
  ];
  const rates = bars.map(({ name, group, median }) => ({
    name,
    group,
    count: 6_000 / median ** 2,
  }));
  expect(workflowsFinding(bars, rates)).toMatch(
    /20 ms.*2 times slower.*15 end.*4 times slower.* 5 ms.*2 times faster.*240 end.*30 ms.*about as fast/u,
  );
});

test('a workflow with a wrong total or a short wait is refused', () => {
  // A large order: 12 of the first article at 100, plus 1, less a tenth.
  const order = { id: 1, items: 1, waitMs: 50 };
  const receipt = { total: 1_081, isLarge: true, billedAtMs: 0, shippedAtMs: 50 };
  expect(() => checkReceipt(order, receipt)).not.toThrow();
  expect(() => checkReceipt(order, { ...receipt, total: 1_201 })).toThrow('not a total of 1081');
  expect(() => checkReceipt(order, { ...receipt, shippedAtMs: 9 })).toThrow('waited 9 ms');
});

test('goodput leaves out answers that are late, early in the load, or after its end', () => {
  const replies = [
    [200, 0, 4_000],
    [200, 3_000, 3_000],
    [200, 5_000, 100],
    [200, 5_000, 200],
    [503, 6_000, 1],
    [500, 1_000, 1],
    [0, 6_900, 200],
  ].map(([status = 0, sentMs = 0, tookMs = 0]) => ({ status, sentMs, tookMs, text: '' }));
  expect(judge(replies, 7_000)).toEqual({
    goodput: 0.8,
    medianMs: 200,
    slowestMs: 4_000,
    refusedPercent: 25,
    errors: 1,
  });
});

test('overload is quoted at the load where Stormglass fares worst', () => {
  const usual = { medianMs: 1_000, slowestMs: 3_000, refusedPercent: 70, errors: 0 };
  const steps = [
    { ...usual, name: 'Stormglass', times: 0.5, goodput: 50 },
    { ...usual, name: 'Stormglass', times: 2, goodput: 95 },
    { ...usual, name: 'Stormglass', times: 4, goodput: 80 },
    { ...usual, name: 'Fastify', times: 4, goodput: 99, errors: 2 },
  ];
  expect(overloadFinding(steps, 100)).toMatch(
    /4 times that, its goodput is 80 %.*99 % for "Fastify".*"Fastify" failed 2 calls/u,
  );
});

/** Four seconds at twice a capacity of 1, in which each machine answers one call. */
const stepOf = (counts: readonly number[]) => ({
  capacity: 1,
  seconds: counts.map((machines, at) => ({
    at,
    offered: 2,
    waitsMs: Array.from({ length: machines }, () => 30),
    scaling: { machines, wanted: 2 },
  })),
});

test('elasticity fails unless a machine comes, and does not call an objective met beside refusals', () => {
  expect(() => elasticityFinding(stepOf([1, 1, 1, 1]), 4)).toThrow(/No machine came.*wanted 2/u);
  expect(elasticityFinding(stepOf([1, 1, 1, 2]), 4)).toMatch(
    /from 1 to 2 machines, 3 s after.* 8 calls of the high load, 3 were refused.*still missed/u,
  );
});
