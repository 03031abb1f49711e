import { expect, test } from 'vitest';
import { readingText } from './reading-text.ts';

test.each([
  [{ as: 'sum' }, 'as its sum'],
  [{ as: 'sum', of: ['total'] }, 'as the sum of total'],
  [{ as: 'largest', of: ['price', 'net'] }, 'as the largest of price.net'],
])('a reading names the field of the items that it uses: %j', (reading, text) => {
  expect(readingText({ $field: ['get', 'items'], ...reading })).toBe(text);
});
