import fc from 'fast-check';
import { expect, it } from 'vitest';
import { alignedTimeoutMs } from './aligned-timeout.ts';

it('never shortens a time limit, and extends it by a fortieth at most', () => {
  const nowMs = fc.double({ min: 0, max: 1e10, noNaN: true });
  fc.assert(
    fc.property(nowMs, fc.integer({ min: 1, max: 10_000 }), (now, timeoutMs) => {
      const aligned = alignedTimeoutMs(now, timeoutMs);
      expect(Number.isInteger(aligned)).toBe(true);
      expect(aligned).toBeGreaterThanOrEqual(timeoutMs);
      expect(aligned).toBeLessThanOrEqual(timeoutMs * 1.025);
    }),
  );
});

it('lets the limits of a second of entries expire in a few distinct milliseconds', () => {
  const startsMs = Array.from({ length: 3_000 }, (_, n) => n / 3);
  const ends = startsMs.map((nowMs) => Math.floor(nowMs + alignedTimeoutMs(nowMs, 10_000)));
  expect(new Set(ends).size).toBeLessThanOrEqual(21);
});
