import { setImmediate } from 'node:timers/promises';
import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { followWork, ownHeap } from './idle-collector.ts';

const idle = (intervals) => Array.from({ length: intervals }, () => 0.01);
const WORK = 0.4;

test.each([
  ['a process that never works is left to V8', idle(30), 50, []],
  ['code is kept between bursts', [WORK, ...idle(11), WORK, ...idle(11)], 50, ['0 keep']],
  [
    'the heap shrinks once, a minute after work',
    [WORK, ...idle(30), WORK],
    50,
    ['0 keep', '12 release', '12 shrink', '31 keep'],
  ],
  ['a large heap is not stopped for', [WORK, ...idle(30)], 900, ['0 keep', '12 release']],
])('[MEM2] %s', (_, utilisations, usedMb, expected) => {
  const done = [];
  let at = 0;
  const onInterval = followWork({
    setKeepsCode: (keepsCode) => done.push(`${at} ${keepsCode ? 'keep' : 'release'}`),
    usedBytes: () => usedMb * 2 ** 20,
    shrink: () => done.push(`${at} shrink`),
  });
  for (; at < utilisations.length; at += 1) onInterval(utilisations[at]);
  expect(done).toEqual(expected);
});

test('[MEM2] shrinking frees garbage, and leaves later contexts without `gc`', async () => {
  const garbage = new WeakRef({});
  // A weak reference holds its object until the turn ends.
  await setImmediate();
  ownHeap.shrink();
  expect([garbage.deref(), runInNewContext('typeof gc')]).toEqual([undefined, 'undefined']);
});
