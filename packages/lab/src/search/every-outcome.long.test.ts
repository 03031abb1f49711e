import fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  anyPrograms,
  readersOfAWriter,
  searchHasEveryOutcome,
} from '../testkit/unsteered-outcomes.ts';

test(
  'an exhaustive search has every outcome of larger programs',
  { timeout: 600_000 },
  async () => {
    const checking = fc.assert(searchHasEveryOutcome(anyPrograms(6), 500, 30), {
      seed: 2,
      numRuns: 16,
    });
    await expect(checking).resolves.toBeUndefined();
  },
);

test('an exhaustive search has the outcomes that need a stale cache', async () => {
  const checking = fc.assert(searchHasEveryOutcome(readersOfAWriter, 500, 50, 25), {
    seed: 1,
    numRuns: 12,
  });
  await expect(checking).resolves.toBeUndefined();
});
