import { expect, test } from 'vitest';
import { periodOf, ticksOf, xOf } from './time-axis.ts';

test('a period has no empty time before the first data, and is a minute at least', () => {
  expect(periodOf(0, 900_000, 300_000).fromMs).toBe(600_000);
  expect(periodOf(700_000, 900_000, Infinity).fromMs).toBe(700_000);
  expect(periodOf(899_000, 900_000, 300_000).fromMs).toBe(840_000);
});

test('times stay on the axis, and ticks keep their distance at any width and length', () => {
  const axis = { fromMs: 0, toMs: 60_000, left: 50, right: 650 };
  expect([-1, 30_000, 99_000].map((atMs) => xOf(axis, atMs))).toEqual([50, 350, 650]);
  for (const right of [300, 1_000])
    for (const toMs of [60_000, 1_800_000, 30 * 86_400_000]) {
      const [first, second] = ticksOf({ ...axis, toMs, right });
      expect(second!.x - first!.x).toBeGreaterThanOrEqual(80);
    }
});
