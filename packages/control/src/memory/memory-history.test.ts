import { succeed } from '@stormglass/core';
import { assert, expect, test, vi } from 'vitest';
import { ManualClock } from '../testkit/manual-clock.ts';
import { putFunction, testOptions } from '../testkit/test-server.ts';
import { MemoryHistory } from './memory-history.ts';
import { startMemoryServer } from './memory-server.ts';

test('a history that has reloaded its runs still knows which runs it had forgotten', async () => {
  using open = vi.spyOn(MemoryHistory.prototype, 'open');
  const clock = new ManualClock();
  const { catalog, invocations } = await startMemoryServer({ ...testOptions(), clock });
  const [history] = open.mock.contexts;
  await putFunction(catalog, 'f');
  const run = async (): Promise<string> => {
    const target = { kind: 'function', name: 'f' } as const;
    const request = { target, arguments: new Map(), consistency: 'lww', trace: false } as const;
    const submitted = await invocations.submit(succeed(request), undefined, true);
    assert(submitted.ok && submitted.value.status === 'accepted');
    await clock.advance(1_000);
    return submitted.value.invocation;
  };
  history.runsMax = 1;
  const ids = [await run(), await run()];
  history.recallAll();
  ids.push(await run());
  history.recallAll();
  expect(ids.map((id) => history.hasForgotten(id))).toEqual([false, false, false]);
  expect(ids.map((id) => history.hadForgotten(id))).toEqual([true, false, false]);
});
