import { expect, test } from 'vitest';
import { sparedText } from './spared-text.ts';

test('the medians need twenty hits and twenty misses', () => {
  const spared = { hits: 1204, misses: 20, hitMs: 0.021, missMs: 0.43 };
  expect(sparedText(spared, false)).toBe(
    '1,204 hits spared a trip to the store. Here a hit took 0.02 ms, and a miss 0.4 ms (medians).',
  );
  expect(sparedText({ ...spared, misses: 19 }, true)).toBe(
    '≈1,204 hits spared a trip to the store.',
  );
  expect(sparedText({ ...spared, hits: 1 }, false)).toBe('1 hit spared a trip to the store.');
  expect(sparedText({ ...spared, hits: 0 }, false)).toBeUndefined();
});
