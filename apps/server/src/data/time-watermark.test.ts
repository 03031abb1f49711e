// The time that a server saves is the time that the next one continues from.
import { CLOCK_OFF_MS_MIN, memoryStore } from '@stormglass/runtime';
import { expect, test } from 'vitest';
import { JUMP_ENTRY, latestWatermark, readSavedTime, savingWatermark } from './time-watermark.ts';

const START_MS = Date.UTC(2030, 0);
const HOUR_MS = 3_600_000;

/** Each step is a save: the store, the time since the start, and by how much the clock has jumped ahead. */
async function savedAfter(steps) {
  const now = { passedMs: 0, aheadMs: 0 };
  const clock = { wallMs: () => START_MS + now.passedMs, jumpedAheadMs: () => now.aheadMs };
  const stores = [memoryStore(), memoryStore()];
  const saves = stores.map((store) => savingWatermark(store, clock));
  for (const [at, passedMs, aheadMs] of steps) {
    Object.assign(now, { passedMs, aheadMs });
    await saves[at]([JUMP_ENTRY]);
  }
  const saved = await readSavedTime(stores, await latestWatermark(stores));
  return { leadMs: saved.watermarkMs - clock.wallMs(), wasWaiting: saved.wasWaiting };
}

test.each([
  ['no jump', [[0, 0, 0]], false],
  ['a jump that is waited for', [[0, 0, HOUR_MS]], true],
  ['a jump too small to count', [[0, 0, CLOCK_OFF_MS_MIN]], false],
  [
    'a jump right after a save',
    [
      [0, 0, 0],
      [0, 1, HOUR_MS],
    ],
    true,
  ],
  [
    'a jump that only one store has seen',
    [
      [0, 0, 0],
      [1, 1_000, HOUR_MS],
    ],
    true,
  ],
  [
    'a jump that is reverted',
    [
      [0, 0, HOUR_MS],
      [0, 1, 0],
    ],
    false,
  ],
  [
    'a jump whose end another store has seen',
    [
      [0, 0, HOUR_MS],
      [1, 1_000, 0],
    ],
    false,
  ],
  [
    'a save just as the watermark runs out',
    [
      [0, 0, 0],
      [0, 199, 0],
      [0, 201, 0],
    ],
    false,
  ],
])('after %s, no timestamp is later than the saved time', async (_, steps, wasWaiting) => {
  const saved = await savedAfter(steps);
  expect(saved.wasWaiting).toBe(wasWaiting);
  expect(saved.leadMs).toBeGreaterThan(0);
  expect(saved.leadMs).toBeLessThan(1_000);
});

test('new stores have no saved time', async () => {
  expect(await savedAfter([])).toEqual({ leadMs: -START_MS, wasWaiting: false });
});
