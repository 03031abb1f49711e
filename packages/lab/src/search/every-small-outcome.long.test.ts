import fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseProgram } from '../testkit/small-programs.ts';
import {
  anyPrograms,
  searchedOutcomes,
  searchHasEveryOutcome,
  simulatedOutcome,
} from '../testkit/unsteered-outcomes.ts';

test('an exhaustive search has every outcome that occurs on the unsteered cluster', async () => {
  const checking = fc.assert(searchHasEveryOutcome(anyPrograms(5), 150, 12), {
    seed: 1,
    numRuns: 6,
  });
  await expect(checking).resolves.toBeUndefined();
});

test('the unsteered cluster meets the stale cache that the search warms', async () => {
  const program = parseProgram(['get x > get x', 'put x 1']);
  const occurred = new Set();
  // One seed in about 75 meets it, and any new draw in the code shifts them.
  for (let seed = 0; seed < 100 || (occurred.size < 4 && seed < 2_000); seed += 1)
    occurred.add(await simulatedOutcome(program, 'lww', seed));
  expect(occurred.size).toBe(4);
  expect((await searchedOutcomes(program, 'lww', 500)).exhaustive).toEqual(occurred);
});
