import { getHeapStatistics } from 'node:v8';
import { measureMemory } from 'node:vm';
import { expect, onTestFinished, test, vi } from 'vitest';
import { startGarbageWatch } from './garbage-watch.ts';
import { createIsolateHost } from './isolate-host.ts';
import { defineFunction } from './testkit/define-function.ts';
import { HostStage } from './testkit/describe-function-host-contract.ts';

const externalMb = () => getHeapStatistics().external_memory / 2 ** 20;

test('[HOST12] large results that nobody holds any more are collected', async () => {
  const stage = new HostStage(createIsolateHost());
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  const stop = startGarbageWatch();
  onTestFinished(() => {
    stop();
    vi.useRealTimers();
    stage.host.close();
  });
  const beforeMb = externalMb();
  const large = defineFunction(`export default () => 'x'.repeat(8 * 2 ** 20)`, { memoryMb: 128 });
  for (let call = 0; call < 20; call += 1) await stage.run(large);
  // The results become old, as those of a longer invocation do, so that no minor collection takes them.
  await measureMemory({ execution: 'eager' });
  await measureMemory({ execution: 'eager' });
  stage.outcomes.clear();
  expect(externalMb() - beforeMb).toBeGreaterThan(150);
  vi.runOnlyPendingTimers();
  vi.useRealTimers();
  await expect.poll(() => externalMb() - beforeMb).toBeLessThan(32);
});
