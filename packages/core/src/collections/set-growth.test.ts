import { expect, test } from 'vitest';
import { growthOf } from './set-growth.ts';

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
