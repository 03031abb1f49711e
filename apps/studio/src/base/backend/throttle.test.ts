import { expect, test } from 'vitest';
import { throttle } from './throttle.ts';

function makeTime() {
  let nowMs = 0;
  let timers: { atMs: number; wake: () => void }[] = [];
  return {
    deps: {
      nowMs: () => nowMs,
      after: (delayMs: number, wake: () => void) => {
        timers.push({ atMs: nowMs + delayMs, wake });
      },
    },
    pass: (durationMs: number) => {
      nowMs += durationMs;
      const due = timers.filter((timer) => timer.atMs <= nowMs);
      timers = timers.filter((timer) => timer.atMs > nowMs);
      for (const timer of due) timer.wake();
    },
  };
}

test('the first happens immediately, a burst happens once more at the end of the interval', () => {
  const { deps, pass } = makeTime();
  let count = 0;
  const action = throttle(100, () => (count += 1), deps);
  action();
  expect(count).toBe(1);
  for (let call = 0; call < 20; call += 1) action();
  expect(count).toBe(1);
  pass(99);
  expect(count).toBe(1);
  pass(1);
  expect(count).toBe(2);
  pass(1_000);
  expect(count).toBe(2);
  action();
  expect(count).toBe(3);
});
