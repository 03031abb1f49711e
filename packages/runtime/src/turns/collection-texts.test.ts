import { type Capsule, EMPTY_CLOCK, NO_DEPENDENCIES, valueOf } from '@stormglass/core';
import { expect, test } from 'vitest';
import { collectionText, valueLengthOf } from './collection-texts.ts';

const metadata = { epoch: 0, clock: EMPTY_CLOCK, dependencies: NO_DEPENDENCIES };
const setOf = (values: readonly unknown[]) =>
  ({
    kind: 'set',
    ...metadata,
    elements: new Set(values.map((value) => JSON.stringify(value))),
  }) as const;

/** Distinct numbers in no order. */
const numbers = (count: number): number[] =>
  Array.from({ length: count }, (_, n) => (n * 7_919) % 100_003);

const texts = setOf(numbers(30_000).map((n) => `${['a', 'é', '😀', '\uffff'][n % 4]}${n}`));
const map = {
  kind: 'map',
  ...metadata,
  fields: new Map(
    numbers(7_000).map((n) => [
      `${n}${['', '"', ' '][n % 3]}`,
      { timestamp: 1, writer: 'w', value: `${n}` },
    ]),
  ),
} as const satisfies Capsule;
const withDuplicates = setOf(numbers(3_000).flatMap((n) => [{ b: n, a: 1 }, { a: 1, b: n }, n]));
const longElements = setOf(numbers(5).map((n) => `${n}`.padEnd(100_000)));

function finish(steps: Generator<undefined, string>): { text: string; turns: number } {
  for (let turns = 1; ; turns += 1) {
    const next = steps.next();
    if (next.done === true) return { text: next.value, turns };
  }
}

test.each(Object.entries({ texts, map, withDuplicates, longElements }))(
  'every read of %s takes several turns and gives the text of valueOf',
  (_name, capsule) => {
    const reads = [finish(collectionText(capsule)), finish(collectionText(capsule))];
    for (const { text, turns } of reads) {
      expect(text).toBe(valueOf(capsule));
      expect(turns).toBeGreaterThan(3);
    }
  },
);

test('a second reader continues the work that the first has begun', () => {
  const { text, turns } = finish(collectionText(texts));
  const first = collectionText(texts);
  first.next();
  expect(finish(collectionText(texts))).toEqual({ text, turns: turns - 1 });
  expect(finish(first)).toEqual({ text, turns: 1 });
});

test.each(Object.entries({ texts, map, longElements }))(
  'the length of %s is that of its text',
  (_name, capsule) => {
    expect(valueLengthOf(capsule)).toBe(valueOf(capsule)?.length);
  },
);
