import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ServerClock } from './server-clock.ts';

const START_MS = Date.UTC(2020, 0, 1);
const HOUR_MS = 3_600_000;

/** Each reading of the machine's clock is followed by a pause of `pauseMs`. */
function setUp() {
  const time = { elapsedMs: 0, setByMs: 0, pauseMs: 0, toldMs: 0 };
  const steady = { nowUs: () => time.elapsedMs * 1_000, wallMs: () => START_MS + time.elapsedMs };
  const machineMs = () => {
    const nowMs = steady.wallMs() + time.setByMs;
    time.elapsedMs += time.pauseMs;
    return nowMs;
  };
  const wallMsMax = START_MS + 1_000 * HOUR_MS;
  const clock = new ServerClock({ steady, machineMs, startedAtMs: START_MS, wallMsMax });
  clock.onJump(() => (time.toldMs = clock.jumpedMs));
  return { time, clock, machineMs, workerMs: () => steady.wallMs() + time.toldMs };
}

test("server and worker follow the machine's clock forward, and never back", () => {
  fc.assert(
    fc.property(fc.array(fc.integer({ min: -48, max: 48 })), (settings) => {
      const { time, clock, machineMs, workerMs } = setUp();
      for (const hours of settings) {
        const beforeMs = clock.wallMs();
        time.elapsedMs += 5;
        time.setByMs = hours * HOUR_MS;
        const aheadMs = clock.controllerAheadMs() ?? 0;
        expect(workerMs()).toBe(Math.max(beforeMs + 5, machineMs()));
        expect(workerMs() + aheadMs).toBe(machineMs());
        expect([clock.wallMs(), clock.driftMs()]).toEqual([workerMs(), time.setByMs]);
      }
    }),
  );
});

test.each([{ setByMs: 3 }, { pauseMs: 5_000 }])('%o is no jump', (change) => {
  const { time, clock } = setUp();
  Object.assign(time, change);
  clock.wallMs();
  expect([clock.jumpedMs, clock.driftMs()]).toEqual([0, 0]);
});

test('a time beyond the range of timestamps is not followed', () => {
  const { time, clock } = setUp();
  time.setByMs = 2_000 * HOUR_MS;
  expect([clock.wallMs(), clock.controllerAheadMs()]).toEqual([START_MS, time.setByMs]);
});
