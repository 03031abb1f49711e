// What the timeout of a call says when its cold start has used up some of the run's time.
import { expect, onTestFinished, test, vi } from 'vitest';
import { analyzeFunction } from './analyze-function.ts';
import { createIsolateHost } from './isolate-host.ts';

/** The timeout's message of a function that has 2000 ms, and waits for a request that is never answered. */
async function detailAfter(loadMs: number, leftMs: number) {
  vi.useFakeTimers({ toFake: ['performance', 'setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const source = `console.log('loading'); export default async (cloud) => await cloud.recv()`;
  const limits = { timeoutMs: 2_000, memoryMb: 32 };
  const analyzed = analyzeFunction({ name: 'f', source, version: 1, ...limits });
  if (!analyzed.ok) throw new Error(analyzed.failure.detail);
  const host = createIsolateHost();
  onTestFinished(() => host.close());
  const detail = Promise.withResolvers<string | undefined>();
  host.start(
    { id: 'run/f', definition: analyzed.value, arguments: [], leftMs },
    {
      request: () => undefined,
      log: () => void vi.advanceTimersByTime(loadMs),
      finished: (end) => detail.resolve(end.status === 'failed' ? end.failure.detail : undefined),
    },
  );
  await vi.advanceTimersByTimeAsync(3_000);
  return detail.promise;
}

test.each([
  [2_000, 2_000, 'The time ran out before the function f was called.'],
  [1_900, 2_000, 'The function f was stopped after 100 of its 2000 ms'],
  [1_900, 30_000, 'The function f ran longer than 2000 ms.'],
])('a call that loads for %i ms of the %i ms left says: %s', async (loadMs, leftMs, expected) => {
  expect(await detailAfter(loadMs, leftMs)).toContain(expected);
});

test('the time before a call is named as a cause only if it took most of the limit', async () => {
  expect(await detailAfter(1_900, 2_000)).toContain('cold starts');
  expect(await detailAfter(5, 2_000)).toBe(
    'The function f was stopped after 1995 of its 2000 ms, because the time of its run or its caller was up.',
  );
});

test("a cold start that runs out of time names the function's limit", async () => {
  expect(await detailAfter(2_000, 2_000)).toContain('may take at most 2000 ms');
});
