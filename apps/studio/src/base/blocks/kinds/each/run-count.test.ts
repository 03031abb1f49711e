import { expect, test } from 'vitest';
import { countOf } from './run-count.ts';

const countResults = (ends: readonly unknown[]) =>
  countOf({ isRow: false, mayFail: true }, { items: ends.map((_, at) => at), failures: [] }, ends);

test.each([null, false, 0, ''])('a function that returns the error %j has succeeded', (error) => {
  const result = { data: 'saved', error };
  expect(countResults([result])).toMatchObject({ count: 1, failed: 0, results: [result] });
});

test('a function that throws or returns an error has failed', () => {
  const errors = [{ name: 'Error', message: 'No stock.' }, 'No stock.'];
  expect(countResults(errors.map((error) => ({ error })))).toMatchObject({
    count: 0,
    failures: errors.map((error, item) => ({ item, error })),
  });
});
