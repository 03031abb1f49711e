import { clockOf, type Dependencies, EMPTY_CLOCK, must, registerOf } from '@stormglass/core';
import type { MessageOf } from '@stormglass/runtime';
import { expect, test } from 'vitest';
import { DependencyDecoder, DependencyEncoder } from './dependency-interning.ts';

const setOf = (size: number, writers = 1): Dependencies => {
  const clock = clockOf(Array.from({ length: writers }, (_, writer) => [`w${writer}.1`, 1]));
  return new Map(Array.from({ length: size }, (_, index) => [`k${index}`, clock]));
};
const getResult = (key: string, dependencies: Dependencies): MessageOf<'storage.get-result'> => ({
  ...{ type: 'storage.get-result', request: 1, from: 'storage/s1', keyspace: 'user', key },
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
  const [encoder, decoder, set] = [new DependencyEncoder(), new DependencyDecoder(), setOf(100)];
  const encoded = ['a', 'b', 'c'].map((key) => encoder.encode(getResult(key, set)));
  expect(encoded.map((message) => setIn(message).size)).toEqual([101, 1, 1]);
  const decoded = encoded.map((message) => setIn(decoder.decode(message)));
  expect(decoded[0]).toEqual(set);
  expect(new Set(decoded).size).toBe(1);
});

test('an evicted set is sent again', () => {
  const [encoder, decoder] = [new DependencyEncoder(), new DependencyDecoder()];
  const sets = Array.from({ length: 5 }, () => setOf(30_000));
  for (const set of [...sets, ...sets]) {
    expect(setIn(decoder.decode(encoder.encode(getResult('a', set))))).toEqual(set);
  }
});

test('the table is bounded by clock entries, not by keys', () => {
  const encoder = new DependencyEncoder();
  const sentSize = (set: Dependencies): number => setIn(encoder.encode(getResult('a', set))).size;
  const first = setOf(20, 100);
  expect([sentSize(first), sentSize(first)]).toEqual([21, 1]);
  for (let later = 0; later < 60; later += 1) sentSize(setOf(20, 100));
  expect(sentSize(first)).toBe(21);
});

test('after a failed send, all sets are sent again', () => {
  const [encoder, decoder] = [new DependencyEncoder(), new DependencyDecoder()];
  const [first, second] = [setOf(100), setOf(200)];
  decoder.decode(encoder.encode(getResult('a', first)));
  encoder.encode(getResult('b', second));
  encoder.forget();
  for (const set of [second, first, second]) {
    expect(setIn(decoder.decode(encoder.encode(getResult('c', set))))).toEqual(set);
  }
});
