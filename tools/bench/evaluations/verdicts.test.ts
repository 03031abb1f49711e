import { expect, test } from 'vitest';
import { compositionFinding } from './composition.ts';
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

test('throughput is quoted at the skew where Stormglass fares worst', () => {
  const puts = linesOf({
    Stormglass: [200, 100],
    'Stormglass with replicas': [200, 50],
    Redis: [1_600, 400],
  });
  const gets = linesOf({ Stormglass: [200, 300], Redis: [40, 100] });
  expect(throughputFinding(puts, gets)).toBe(
    'At its worst, Zipf 1, Stormglass takes 200 puts a second: 8 times slower than Redis. ' +
      'At its worst, Zipf 4, Stormglass serves 300 gets a second: 3 times faster than Redis. ' +
      'At the highest skew, puts with replicas are 2 times slower than without.',
  );
});
