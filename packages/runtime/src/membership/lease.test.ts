import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { memberIdOf } from './cluster-state.ts';
import { Lease } from './lease.ts';
import { Silence } from './silence.ts';

const holder = { id: 'm1', incarnation: 1, leaseMs: 4_000 };
const rate = fc.integer({ min: 900, max: 1_100 }).map((thousandths) => thousandths / 1_000);

test('a member gives up its lease before another may evict it, if clock rates differ by up to a tenth', () => {
  fc.assert(
    fc.property(rate, rate, (holdersRate, othersRate) => {
      let trueMs = 0;
      const lease = new Lease({
        timers: { after: () => () => undefined },
        monotonicMs: () => trueMs * holdersRate,
        leaseMs: holder.leaseMs,
      });
      const silence = new Silence(holder.leaseMs);
      lease.renew(0);
      expect(lease.isHeld()).toBe(true);
      do {
        silence.observe([{ member: memberIdOf(holder), beat: 1 }], trueMs * othersRate);
        if (!silence.isSilent(holder)) trueMs += 10;
      } while (!silence.isSilent(holder));
      expect(lease.isHeld()).toBe(false);
    }),
    { numRuns: 20, examples: [[0.9, 1.1]] },
  );
});
