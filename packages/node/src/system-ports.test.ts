import { expect, test } from 'vitest';
import { monotonicNs, systemClock, systemRandom } from './system-ports.ts';

test('time does not go back', () => {
  const clock = systemClock(monotonicNs());
  let lastUs = 0;
  for (let draw = 0; draw < 100_000; draw += 1) {
    const nowUs = clock.nowUs();
    expect(nowUs).toBeGreaterThanOrEqual(lastUs);
    lastUs = nowUs;
  }
});

test('numbers are in [0, 1), spread, and two generators differ', () => {
  const random = systemRandom();
  const draws = Array.from({ length: 20_000 }, () => random.next());
  expect(draws.every((draw) => draw >= 0 && draw < 1)).toBe(true);
  expect(new Set(draws).size).toBe(draws.length);
  for (let tenth = 0; tenth < 10; tenth += 1) {
    const hits = draws.filter((draw) => Math.floor(draw * 10) === tenth).length;
    expect(Math.abs(hits - 2_000)).toBeLessThan(400);
  }
  expect(systemRandom().fork('a').next()).not.toBe(random.next());
});
