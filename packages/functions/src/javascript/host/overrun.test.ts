import { expect, test } from 'vitest';
import { Overrun } from './overrun.ts';

/** Polls every 10 ms, and returns how late the entry is when its worker is ended. */
function endedAfterMs(shareOfCore: number, showsState = true): number {
  let lateMs = -500;
  const overrun = new Overrun(100, { cpuMs: () => (lateMs + 500) * shareOfCore, showsState });
  while (!overrun.isOverdue(lateMs)) lateMs += 10;
  return lateMs;
}

test.each([
  [1, 120],
  [1 / 4, 420],
  [1 / 16, 1_620],
])('with %s of a core, an entry has 100 ms of CPU time to end', (share, lateMs) => {
  expect(endedAfterMs(share)).toBe(lateMs);
});

test('a thread that never runs is given up, and sooner where it may be parked', () => {
  expect([endedAfterMs(0), endedAfterMs(0, false)]).toEqual([10_010, 1_010]);
});
