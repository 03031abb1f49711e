import { memoryStore, type Store } from '@stormglass/runtime';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { makeTestPorts } from '../testkit/test-ports.ts';
import { KeyCounts } from './key-counts.ts';

test('a count is exact, however its scan interleaves with writes', async () => {
  const { ports } = makeTestPorts();
  const keys = fc.array(fc.record({ isStored: fc.boolean(), writes: fc.nat(3) }), { maxLength: 6 });
  await fc.assert(
    fc.asyncProperty(fc.scheduler(), keys, async (scheduler, plans) => {
      const base = memoryStore();
      const pause = () => scheduler.schedule(Promise.resolve());
      const scan: Store['scan'] = async (range) => {
        await pause();
        const page = await base.scan({ ...range, limit: 2 });
        return pause().then(() => page);
      };
      const counts = new KeyCounts({ ownStore: { ...base, scan }, ports });
      const put = (key: string) => base.save([{ key, bytes: Uint8Array.of(1) }]);
      for (const [at, { isStored }] of plans.entries()) if (isStored) await put(`a/${at}`);
      const writers = plans.map(async ({ isStored, writes }, at) => {
        const [key, none] = [new Set([`a/${at}`]), new Set<string>()];
        for (let [left, has] = [writes, isStored]; left > 0; [left, has] = [left - 1, !has]) {
          await pause();
          const onEnded = has ? counts.follow(key, none) : counts.follow(none, key);
          await pause();
          await (has ? base.remove([...key]) : put(`a/${at}`));
          await pause();
          onEnded(true);
        }
      });
      await scheduler.waitFor(Promise.all([...writers, pause().then(() => counts.count('a/'))]));
      expect(await counts.count('a/')).toBe(await base.count('a/'));
    }),
  );
});
