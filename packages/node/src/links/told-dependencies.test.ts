import { clockOf, type Dependencies, EMPTY_CLOCK, must, registerOf } from '@stormglass/core';
import type { MessageOf } from '@stormglass/runtime';
import { expect, test } from 'vitest';
import { DependencyHearer, DependencyTeller } from './told-dependencies.ts';

const setOf = (size: number, writers = 1): Dependencies => {
  const clock = clockOf(Array.from({ length: writers }, (_, writer) => [`w${writer}.1`, 1]));
  return new Map(Array.from({ length: size }, (_, index) => [`k${index}`, clock]));
};
const got = (key: string, dependencies: Dependencies): MessageOf<'storage.get-result'> => ({
  ...{ type: 'storage.get-result', request: 1, from: 'storage/s1', space: 'user', key },
  found: registerOf({
    ...{ writer: 'w1.1', counter: 1, timestamp: 1, context: EMPTY_CLOCK, value: '1' },
    dependencies,
  }),
});
const setIn = (message: unknown): Dependencies => {
  const { found } = message as MessageOf<'storage.get-result'>;
  if (found === 'absent' || found.kind !== 'register') throw new Error('A register was sent');
  return must(found.writes[0], 'it has a write').dependencies;
};

test('a set crosses once, and is one object for all versions that have it', () => {
  const [teller, hearer, set] = [new DependencyTeller(), new DependencyHearer(), setOf(100)];
  const told = ['a', 'b', 'c'].map((key) => teller.shorten(got(key, set)));
  expect(told.map((message) => setIn(message).size)).toEqual([101, 1, 1]);
  const heard = told.map((message) => setIn(hearer.restore(message)));
  expect(heard[0]).toEqual(set);
  expect(new Set(heard).size).toBe(1);
});

test('an evicted set is sent again', () => {
  const [teller, hearer] = [new DependencyTeller(), new DependencyHearer()];
  const sets = Array.from({ length: 5 }, () => setOf(30_000));
  for (const set of [...sets, ...sets]) {
    expect(setIn(hearer.restore(teller.shorten(got('a', set))))).toEqual(set);
  }
});

test('the table is bounded by clock entries, not by keys', () => {
  const teller = new DependencyTeller();
  const sizesTold = (set: Dependencies): number => setIn(teller.shorten(got('a', set))).size;
  const first = setOf(20, 100);
  expect([sizesTold(first), sizesTold(first)]).toEqual([21, 1]);
  for (let later = 0; later < 60; later += 1) sizesTold(setOf(20, 100));
  expect(sizesTold(first)).toBe(21);
});

test('after a failed send, all sets are sent again', () => {
  const [teller, hearer] = [new DependencyTeller(), new DependencyHearer()];
  const [first, second] = [setOf(100), setOf(200)];
  hearer.restore(teller.shorten(got('a', first)));
  teller.shorten(got('b', second));
  teller.forget();
  for (const set of [second, first, second]) {
    expect(setIn(hearer.restore(teller.shorten(got('c', set))))).toEqual(set);
  }
});
