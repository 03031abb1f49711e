import type { RoundState, Tap } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { headlineOf, orderOf, outcomeOf, remarksOn } from './round-words.ts';
import { comparedIn, layoutOf, stacksOf } from './stack-layout.ts';

/** One stack for each size, whose last tap counts. */
const tapsOf = (sizes: readonly number[], attempts = 1): Tap[] =>
  sizes.flatMap((size, index) =>
    Array.from({ length: size }, (_, at) => ({
      status: at === size - 1 ? ('counted' as const) : ('lost' as const),
      read: 500 - index,
      wrote: 499 - index,
      attempts,
    })),
  );

function roundOf(taps: Tap[], stock: number | undefined): RoundState {
  const counts = { waiting: 0, counted: 0, lost: 0, unjudged: 0, failed: 0 };
  for (const { status } of taps) counts[status] += 1;
  const shop = { dag: 'shop', key: 'tea', consistency: 'causal' } as const;
  return { round: 1, status: 'open', ...shop, stockBefore: 500, stock, counts, taps };
}

test.each([
  [tapsOf([1, 3]), 498, 'bad', 'read the same stock'],
  [tapsOf([1, 1], 2), 498, 'good', '2 runs had to start again'],
  [tapsOf([1, 1]), 498, undefined, 'no two runs overlapped'],
  [[...tapsOf([1, 1], 2), { status: 'failed' }], 498, undefined, 'No update was lost'],
  [[...tapsOf([1, 1], 2), { status: 'unjudged' }], 497, undefined, ''],
  [tapsOf([1, 1], 2), 490, undefined, 'something else has changed the stock'],
  [tapsOf([1, 1], 2), undefined, undefined, 'no number for tea'],
] satisfies [Tap[], ...unknown[]][])(
  'the headline claims only what is known, %#',
  (taps, stock, tone, detail) => {
    const headline = headlineOf(roundOf(taps, stock), undefined);
    expect([headline.tone, headline.detail]).toEqual([tone, expect.stringContaining(detail)]);
  },
);

test('a failed or waiting tap is no sale, and the wall says so', () => {
  const round = roundOf([...tapsOf([2]), { status: 'failed' }, { status: 'waiting' }], 499);
  expect(headlineOf(round, undefined).text).toBe('2 bought a tea.');
  expect(remarksOn(round)).toBe('1 order is under way. 1 order failed.');
  expect(stacksOf(round.taps!).map(({ id, taps }) => [id, taps[0]?.status])).toEqual([
    ['500', 'counted'],
    ['failed', 'failed'],
  ]);
});

test('the wall has every name of 40 people, and beyond that the largest stacks', () => {
  const sizesShown = (sizes: number[]) =>
    layoutOf(stacksOf(tapsOf(sizes))).stacks.map(({ taps }) => taps.length);
  const alone = Array.from({ length: 40 }, () => 1);
  expect(sizesShown(alone)).toEqual(alone);
  expect(sizesShown([1, 16, 3, 16, 15, 2, 14, 13])).toEqual([16, 16, 15, 14]);
  expect(sizesShown([1, 200])).toEqual([200]);
});

test('lone taps are compared with those before them, and only vectors have an order', () => {
  const stacks = stacksOf(tapsOf([1, 4, 1, 1]));
  expect(comparedIn(stacks, stacks[1]!)).toHaveLength(3);
  expect(comparedIn(stacks, stacks[3]!).map(({ read }) => read)).toEqual([498, 497]);
  const order = (...versions: Record<string, number>[]) =>
    orderOf(versions.map((version) => ({ status: 'lost', version })));
  expect(order({ a: 1 }, { b: 1 })).toBe('concurrent');
  expect(order({ a: 1 }, { a: 1, b: 1 })).toBe('ordered');
  expect(order({ a: 1 }, { b: 1 }, { b: 2 })).toBe('mixed');
  expect(order({ lww: 1 }, { lww: 2 })).toBe('timestamps');
});

test('a phone says who else read its stock', () => {
  const [mine, , counted] = tapsOf([3]);
  const round = { ...roundOf([], 499), others: [counted!], otherCount: 2 };
  expect(outcomeOf(mine!, round)).toEqual({
    title: 'Your update was lost.',
    detail: 'You and 2 others read 500, and all 3 wrote 499.',
  });
});
