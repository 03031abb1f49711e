// The search itself is tested on real runs, beside its route.
import { expect, test } from 'vitest';
import { fillHistory } from '../../testkit/test-history.ts';
import { reachOf } from './reach.ts';

test.for([
  [60_000, []],
  [-1, ['limit']],
] as const)('with %i ms left, a search has the gaps %j', ([leftMs, reasons]) => {
  const runs = Array.from({ length: 6 }, () => ({ dag: 'd', arguments: 1, reads: ['rate'] }));
  const steps = reachOf(fillHistory(runs, 2)(), {
    ...{ key: 'rate', etag: 'tag', isCurrent: true, direction: 'forward' },
    ...{ skippedPrefixes: [], skippedTargets: [], leftMs },
  });
  let step = steps.next();
  while (step.done !== true) step = steps.next();
  expect(step.value?.gaps.map(({ reason }) => reason)).toEqual(reasons);
});
