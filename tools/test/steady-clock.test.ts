import { setTimeout as delay } from 'node:timers/promises';
import { expect, test } from 'vitest';

const readings = () => [performance.now(), Date.now(), Number(process.hrtime.bigint()) / 1e6];
const passedSince = (before) => readings().map((ms, at) => ms - before[at]);

test('a pause of the process takes no time in a quick test, and a timer takes its own', async () => {
  const before = readings();
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20);
  expect(Math.max(...passedSince(before))).toBeLessThanOrEqual(1);
  await delay(3);
  expect(Math.min(...passedSince(before))).toBeGreaterThanOrEqual(3);
});
