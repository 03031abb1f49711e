import { expect, test } from 'vitest';
import { totalText } from './total-text.ts';

test.each([
  [undefined, 'The newest 50 runs'],
  [{ runs: 0, exact: true }, '50 runs'],
  [{ runs: 86, exact: true }, 'The newest 50 of 136 runs'],
  [{ runs: 0, exact: false }, 'At least 50 runs'],
  [{ runs: 12_000, exact: false }, 'The newest 50 of at least 12,050 runs'],
])('a total says whether it is only a lower bound: %j', (older, text) => {
  expect(totalText(50, older)).toBe(text);
});
