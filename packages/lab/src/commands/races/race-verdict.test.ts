import { expect, test } from 'vitest';
import { cutOffAdvice } from './race-verdict.ts';

test('a search that is cut off suggests a larger budget only while there is one', () => {
  expect(cutOffAdvice(30)).toContain('--budget 100 tries more');
  expect(cutOffAdvice(100)).not.toContain('tries more');
});
