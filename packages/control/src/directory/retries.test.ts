import { succeed } from '@stormglass/core';
import { assert, expect, onTestFinished, test, vi } from 'vitest';
import { MemoryHistory } from '../memory/memory-history.ts';
import { startMemoryServer } from '../memory/memory-server.ts';
import { ManualClock, untilIdle } from '../testkit/manual-clock.ts';
import { hostOf, putFunction, testOptions } from '../testkit/test-server.ts';

const DAY_MS = 24 * 3_600_000;
const host = hostOf((_call, listener) =>
  listener.finished({ status: 'failed', failure: { type: 'function-failed', detail: 'Planned.' } }),
);

test('the cancellation of a failed run is removed when the history has forgotten the run, and no sooner', async () => {
  const clock = new ManualClock(Date.UTC(2030, 0));
  const { catalog, invocations, runs } = await startMemoryServer({ ...testOptions(), host, clock });
  await putFunction(catalog, 'f');
  const failAndCancel = async (): Promise<string> => {
    const target = { kind: 'function', name: 'f' } as const;
    const request = { target, arguments: new Map(), consistency: 'lww', trace: false } as const;
    const submitted = await invocations.submit(succeed(request), undefined, true);
    assert(submitted.ok && submitted.value.status === 'accepted');
    await clock.advance(1_000);
    expect(await runs.cancelFailed(submitted.value.invocation)).toBeUndefined();
    await untilIdle();
    return submitted.value.invocation;
  };
  const [forgotten, kept] = [await failAndCancel(), await failAndCancel()];
  const spy = vi.spyOn(MemoryHistory.prototype, 'hasForgotten');
  spy.mockImplementation((id) => id === forgotten);
  onTestFinished(() => spy.mockRestore());
  clock.set(clock.nowMs() + DAY_MS);
  const newest = await failAndCancel();
  const { retries } = invocations.accepted.store;
  expect(new Set(await retries.cancelled.ids())).toEqual(new Set([kept, newest]));
  expect(await retries.sequelOf(forgotten)).toBeUndefined();
  expect([await runs.find(forgotten), (await runs.find(kept))?.status]).toEqual([
    undefined,
    'cancelled',
  ]);
});
