import { expect, test } from 'vitest';
import { compositionFinding } from './composition.ts';
import { elasticityFinding } from './elasticity.ts';
import { localityFinding } from './locality.ts';
import { throughputFinding } from './throughput.ts';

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
    ...barsOf('memory', { Stormglass: 1, Dask: 12, Fastify: 0.25, Redis: 1.05 }),
    ...barsOf('disk', { 'Stormglass, two puts': 2 }),
  ];
  expect(compositionFinding(bars)).toBe(
    'Stormglass answers in a median of 1 ms: 4 times slower than Fastify, about as fast as Redis and 12 times faster than Dask. With both results on disk it takes 2 ms.',
  );
});

test('locality compares with Redis, and without it hot with cold', () => {
  const own = barsOf('8 MB', { 'Stormglass, hot': 1, 'Stormglass, cold': 6 });
  expect(localityFinding([...own, ...barsOf('8 MB', { 'Fastify with Redis': 2 })])).toMatch(
    /hot.* 2 times faster than Redis at 8 MB\. Cold.* 3 times slower/u,
  );
  expect(localityFinding(own)).toBe('A hot call is 6 times faster than a cold one at 8 MB.');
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
