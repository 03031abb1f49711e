import { expect, test } from 'vitest';
import { labelOfVersion } from './access-versions.ts';

test('a label is the whole vector with its real counts, or else the number of its entries', () => {
  expect(labelOfVersion({ 'w1.1': 1_000_018 })).toBe('{w1: 18}');
  expect(labelOfVersion({ 'w1.1': 3_000_006, 'w2.1': 3_000_004, 'w3.1': 1 })).toBe('3 entries');
});
