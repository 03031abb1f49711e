import { fail } from '@stormglass/core';
import { nodeTimers } from '@stormglass/node';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { TrafficFeed } from './traffic-feed.ts';

beforeEach(() => void vi.useFakeTimers({ now: 500 }));
afterEach(() => void vi.useRealTimers());

function start(readMs = 0) {
  const reads: number[] = [];
  // The feed's own timers: the fake clock also gets those of earlier test files in this process.
  const timers = { pending: 0 };
  const feed = new TrafficFeed({
    read: async () => {
      reads.push(Date.now());
      if (readMs > 0) await new Promise((resolve) => setTimeout(resolve, readMs));
      return fail({ type: 'dag-not-found', detail: 'None.' });
    },
    nowMs: () => Date.now(),
    timers: {
      after: (delayMs, then) => {
        timers.pending += 1;
        return nodeTimers.after(delayMs, () => {
          timers.pending -= 1;
          then();
        });
      },
    },
    onBug: (error) => expect.unreachable(String(error)),
  });
  return { feed, reads, timers };
}

const watch = { dag: 'shop', seconds: 60 };

test('viewers share one computation a second, and nothing runs without them', async () => {
  const { feed, reads, timers } = start();
  const [first, second]: [string[], string[]] = [[], []];
  const stopFirst = feed.watch(watch, (frame) => first.push(frame));
  await vi.advanceTimersByTimeAsync(100);
  const stopSecond = feed.watch(watch, (frame) => second.push(frame));
  expect(second.map((frame) => JSON.parse(frame))).toMatchObject([
    { type: 'traffic', ...watch, problem: { status: 404 } },
  ]);
  await vi.advanceTimersByTimeAsync(1_000);
  stopFirst();
  await vi.advanceTimersByTimeAsync(1_000);
  stopSecond();
  await vi.advanceTimersByTimeAsync(5_000);
  expect(reads).toEqual([500, 1_020, 2_020]);
  expect([first.length, second.length, timers.pending]).toEqual([2, 3, 0]);
});

test('watching again asks for no further computation', async () => {
  const { feed, reads } = start();
  for (let round = 0; round < 5; round += 1) {
    feed.watch(watch, () => undefined)();
    await vi.advanceTimersByTimeAsync(10);
  }
  expect(reads).toHaveLength(1);
});

test('slow computations do not overlap', async () => {
  const { feed, reads } = start(2_500);
  feed.watch(watch, () => undefined);
  await vi.advanceTimersByTimeAsync(6_000);
  expect(reads).toHaveLength(3);
});
