import fc from 'fast-check';
import { expect, test } from 'vitest';
import { nextRun, previousRun } from './neighbour-runs.ts';

/** Runs with these pauses between their starts, and a list of them like the server's. */
function historyOf(pausesMs, limit) {
  let atMs = Date.UTC(2026, 2, 1);
  const runs = pausesMs.map((pauseMs, index) => ({
    invocation: `run-${index}`,
    startedAt: new Date((atMs += pauseMs)).toISOString(),
  }));
  const history = {
    runs,
    requests: 0,
    list: async ({ from = '', to = '9', cursor = '0' }) => {
      history.requests += 1;
      const found = runs
        .filter(({ startedAt }) => startedAt >= from && startedAt <= to)
        .toReversed();
      const end = Number(cursor) + limit;
      return {
        invocations: found.slice(Number(cursor), end),
        cursor: end < found.length ? String(end) : undefined,
      };
    },
  };
  return history;
}

test('the neighbours of a run are those in the list, also among runs of one millisecond', async () => {
  const pauses = fc.array(fc.constantFrom(0, 0, 1, 2, 700, 86_400_000), { maxLength: 20 });
  await fc.assert(
    fc.asyncProperty(pauses, fc.integer({ min: 1, max: 4 }), async (pausesMs, limit) => {
      const { runs, list } = historyOf(pausesMs, limit);
      for (const [index, run] of runs.entries()) {
        expect(await previousRun(list, run)).toBe(runs[index - 1]);
        expect(await nextRun(list, run)).toBe(runs[index + 1]);
      }
    }),
    { seed: 1, numRuns: 200 },
  );
});

test('the next run is found without paging through the 20,000 after it', async () => {
  const history = historyOf([0, 3_600_000, ...Array.from({ length: 20_000 }, () => 5)], 20);
  expect(await nextRun(history.list, history.runs[0])).toBe(history.runs[1]);
  expect(history.requests).toBeLessThan(30);
});
