import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { CLOCK_JUMP_WAIT_MS } from '../limits.ts';
import { latestMsOf } from '../ports/clock.ts';
import { ServerClock } from './server-clock.ts';
import { Timekeeper } from './timekeeper.ts';

const START_MS = 1_600_000_000_000;
const HOUR_MS = 3_600_000;

/** Each reading of the machine's clock is followed by a pause of `pauseMs`. */
function setUp(saved = { watermarkMs: 0 }) {
  const time = { elapsedMs: 0, setByMs: 0, pauseMs: 0 };
  const monotonicMs = () => time.elapsedMs;
  const trueMs = () => START_MS + time.elapsedMs;
  const machineMs = () => {
    const nowMs = trueMs() + time.setByMs;
    time.elapsedMs += time.pauseMs;
    return nowMs;
  };
  const nowUs = () => time.elapsedMs * 1_000;
  const clock = new ServerClock({ nowUs, monotonicMs, machineMs, startedAtMs: START_MS, saved });
  const worker = new Timekeeper(monotonicMs, 0);
  worker.adopt(clock.keeper.setting);
  clock.onJump(() => worker.adopt(clock.keeper.setting));
  return { time, clock, worker, machineMs, trueMs };
}

test('brief jumps have no lasting effect, and during one the latest time is the later of both clocks', () => {
  fc.assert(
    fc.property(fc.array(fc.integer({ min: -48, max: 48 })), (settings) => {
      const { time, clock, worker, machineMs, trueMs } = setUp();
      for (const hours of [...settings, 0]) {
        time.elapsedMs += 5;
        time.setByMs = hours * HOUR_MS;
        const aheadMs = clock.controllerAheadMs() ?? 0;
        expect([clock.wallMs(), worker.wallMs()]).toEqual([trueMs(), trueMs()]);
        expect(latestMsOf(worker)).toBe(Math.max(trueMs(), machineMs()));
        expect(latestMsOf(worker) + aheadMs).toBe(machineMs());
        expect([clock.keeper.offByMs() + 0, clock.driftMs()]).toEqual([time.setByMs, time.setByMs]);
      }
    }),
  );
});

test.each([
  ['ahead is followed in one step', HOUR_MS, HOUR_MS],
  ['back is made up for by running slower', -HOUR_MS, -500],
])('a lasting jump %s', (_, byMs, followedMs) => {
  const { time, clock, worker, trueMs } = setUp();
  time.setByMs = byMs;
  clock.wallMs();
  time.elapsedMs += CLOCK_JUMP_WAIT_MS - 1;
  expect(clock.wallMs()).toBe(trueMs());
  time.elapsedMs += 10_001;
  for (const timeSource of [clock, worker]) expect(timeSource.wallMs() - trueMs()).toBe(followedMs);
  time.elapsedMs += 20 * HOUR_MS;
  expect([clock.wallMs() - trueMs(), clock.keeper.offByMs()]).toEqual([byMs, 0]);
});

test('a clock that is adjusted slightly every few seconds is still followed', () => {
  const { time, clock, trueMs } = setUp();
  for (time.setByMs = HOUR_MS; time.elapsedMs < 2 * CLOCK_JUMP_WAIT_MS; time.setByMs += 300) {
    clock.wallMs();
    time.elapsedMs += 4_000;
  }
  expect(clock.wallMs() - trueMs()).toBeGreaterThan(HOUR_MS);
});

test.each([
  [{ watermarkMs: START_MS - HOUR_MS }, START_MS],
  [{ watermarkMs: START_MS - HOUR_MS, wasWaiting: true }, START_MS - HOUR_MS],
  [{ watermarkMs: START_MS + HOUR_MS }, START_MS + HOUR_MS],
])('a start after %o continues from the right time', (saved, wallMs) => {
  expect(setUp(saved).clock.wallMs()).toBe(wallMs);
});

test('a jump that is reverted after a restart leaves only the downtime, which counts soon', () => {
  const { time, clock, trueMs } = setUp({ watermarkMs: START_MS - 2 * HOUR_MS, wasWaiting: true });
  time.setByMs = -HOUR_MS;
  clock.wallMs();
  time.elapsedMs += 10_000;
  expect(clock.wallMs()).toBe(trueMs() - HOUR_MS);
});

test.each([{ setByMs: 3 }, { pauseMs: 5_000 }])('%o is not a jump', (change) => {
  const { time, clock } = setUp();
  Object.assign(time, change);
  expect([clock.jumpedAheadMs(), clock.driftMs(), clock.keeper.offByMs()]).toEqual([0, 0, 0]);
});

test('a time beyond the range of timestamps is never followed', () => {
  const { time, clock, trueMs } = setUp();
  time.setByMs = 100 * 8_760 * HOUR_MS;
  clock.wallMs();
  time.elapsedMs += HOUR_MS;
  expect(clock.wallMs()).toBe(trueMs());
});
