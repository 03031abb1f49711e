import { expect, test, vi } from 'vitest';
import { grownSet, growthOf, memoizedSetSum } from './set-growth.ts';

test.each([
  ['ab', 'abcd', 'cd'],
  ['ab', 'ab', ''],
  ['', 'a', 'a'],
  ['ab', 'bac', undefined],
  ['ab', 'ac', undefined],
  ['abc', 'ab', undefined],
])('from "%s" to "%s" a set grows by %s', (base, grown, added) => {
  const growth = growthOf(new Set(base), new Set(grown));
  expect(growth && [...growth].join('')).toBe(added);
});

test('a large set is measured once, and a set that has grown from it only where it has', () => {
  const base = new Set(Array.from({ length: 1_000 }, (_, n) => n));
  const grown = grownSet(base, new Set([5, 2_000]));
  const sums = new WeakMap<object, number>();
  const measure = vi.fn<(n: number) => number>((n) => n);
  const totals = [base, base, grown].map((set) => memoizedSetSum(set, measure, sums));
  expect(totals).toEqual([499_500, 499_500, 501_500]);
  expect(measure).toHaveBeenCalledTimes(1_001);
  expect([...grown]).toEqual([...base, 2_000]);
  expect(growthOf(base, grown)).toEqual([2_000]);
  expect(grownSet(grown, base)).toBe(grown);
});
