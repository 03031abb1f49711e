import { setImmediate } from 'node:timers/promises';
import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { collectAll, watchIdleness } from './idle-collector.ts';

const INTERVALS = {
  '.': { utilisation: 0.01, usedBytes: 50e6 },
  w: { utilisation: 0.4, usedBytes: 50e6 },
  L: { utilisation: 0.01, usedBytes: 900e6 },
};

test.each([
  ['soon after a start, and once', '..........', [0]],
  ['a minute after work', 'w..........', [6]],
  ['not between bursts', 'w.....w.....w.....', []],
  ['again after more work', '..w........', [0, 8]],
  ['only when it has become small', 'wLLLLLLLL..', [9]],
])('[MEM2] an idle heap is collected %s', (_, intervals, expected) => {
  const isDue = watchIdleness();
  const due = intervals.split('').flatMap((letter, at) => (isDue(INTERVALS[letter]) ? at : []));
  expect(due).toEqual(expected);
});

test('[MEM2] the collection frees garbage, and leaves later contexts without `gc`', async () => {
  const garbage = new WeakRef({});
  // A weak reference holds its object until the turn ends.
  await setImmediate();
  collectAll();
  expect([garbage.deref(), runInNewContext('typeof gc')]).toEqual([undefined, 'undefined']);
});
