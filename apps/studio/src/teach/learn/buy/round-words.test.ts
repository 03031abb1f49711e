import type { RoundState, Tap } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { headlineOf, outcomeOf, remarksOn } from './round-words.ts';
import { withoutTaps } from './use-replay.ts';
import { comparedIn, fittingOf, stacksOf } from './stack-layout.ts';

/** One stack for each size, whose last tap counts. */
const tapsOf = (sizes: readonly number[], attempts = 1): Tap[] =>
  sizes.flatMap((size, index) =>
    Array.from({ length: size }, (_, at) => ({
      status: at === size - 1 ? ('counted' as const) : ('lost' as const),
      read: 500 - index,
      wrote: 499 - index,
      attempts,
      conflicts: attempts - 1,
    })),
  );

function roundOf(taps: Tap[], stock: number | undefined): RoundState {
  const counts = { waiting: 0, counted: 0, lost: 0, unjudged: 0, failed: 0 };
  for (const { status } of taps) counts[status] += 1;
  const shop = { dag: 'shop', key: 'tea', consistency: 'causal' } as const;
  return { round: 1, status: 'open', ...shop, stockBefore: 500, stock, counts, taps };
}

test.each([
  [tapsOf([1, 3]), 498, 'bad', '2 updates were lost at Causal'],
  [tapsOf([1, 1], 2), 498, 'good', '2 runs had to start again'],
  [tapsOf([1, 1]), 498, undefined, 'read what the one before'],
  [tapsOf([1, 1]).map((tap) => ({ ...tap, isAlone: true })), 498, undefined, 'each run was alone'],
  [tapsOf([1, 1], 2).map((tap) => ({ ...tap, conflicts: 0 })), 498, undefined, 'after a fault'],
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
  expect(remarksOn(round)).toBe('1 order is in progress. 1 order failed.');
  expect(stacksOf(round.taps!).map(({ id, taps }) => [id, taps[0]?.status])).toEqual([
    ['500', 'counted'],
    ['failed', 'failed'],
  ]);
});

test('the wall has the newest stacks that fit, and always the chosen one', () => {
  const shown = (sizes: number[], chosen?: number) => {
    const stacks = stacksOf(tapsOf(sizes));
    return fittingOf(stacks, stacks[chosen ?? -1]).map(({ taps }) => taps.length);
  };
  expect(shown([16, 14])).toEqual([16, 14]);
  expect(shown([3, 16, 16, 15])).toEqual([16, 15]);
  expect(shown([3, 16, 16, 15], 0)).toEqual([3, 15]);
  expect(shown([1, 200])).toEqual([200]);
});

test('a counted write stands beside a lost one of another worker, and a lone one after the one before', () => {
  const taps = tapsOf([4, 1]).map((tap, at) => ({ ...tap, worker: at === 1 ? 'w2' : 'w1' }));
  const stacks = stacksOf(taps);
  expect(comparedIn(stacks, stacks[0]!)).toEqual([taps[3], taps[1]]);
  expect(comparedIn(stacks, stacks[1]!)).toEqual([taps[3], taps[4]]);
});

test('a tap whose mark still travels is in progress, and has not changed the stock', () => {
  const shown = withoutTaps(roundOf(tapsOf([2, 2]), 498), [2, 3]);
  expect(headlineOf(shown, undefined)).toMatchObject({
    text: '2 bought a tea.',
    verdict: 'The stock fell by 1.',
  });
  expect(remarksOn(shown)).toBe('2 orders are in progress.');
});

test('a phone says who else read its stock', () => {
  const [mine, , counted] = tapsOf([3]);
  const round = { ...roundOf([], 499), others: [counted!], otherCount: 2 };
  expect(outcomeOf(mine!, round)).toEqual({
    title: 'Your update was lost.',
    detail: 'You and 2 others read 500, and all 3 wrote 499.',
  });
});
