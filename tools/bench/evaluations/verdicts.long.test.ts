import { expect, test } from 'vitest';
import { compositionFinding } from './composition.ts';
import { localityFinding } from './locality.ts';
import { throughputFinding } from './throughput.ts';

const barsOf = (group: string, medians: Record<string, number>) =>
  Object.entries(medians).map(([name, median]) => ({ name, group, median }));
const linesOf = (rates: Record<string, number>) =>
  Object.entries(rates).map(([name, y]) => ({
    name,
    points: [
      { x: 1, y: 1 },
      { x: 4, y },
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

test('a lower throughput is a loss', () => {
  const puts = linesOf({ Stormglass: 100, 'Stormglass with replicas': 50, Redis: 1_000 });
  expect(throughputFinding(puts, linesOf({ Stormglass: 300, Redis: 100 }))).toMatch(
    /100 puts a second: 10 times slower than Redis\. With replicas it is 2 times slower.* 3 times faster/u,
  );
});
