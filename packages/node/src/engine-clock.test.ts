import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { EngineClock } from './engine-clock.ts';

const ORIGIN_MS = Date.UTC(2020, 0, 1);
const DAY_MS = 24 * 3_600_000;

/** A machine, a worker of it, and an engine whose generation is 400 days old. */
function setUp() {
  const time = { monotonicMs: 5_000, aheadMs: ORIGIN_MS + 400 * DAY_MS };
  const [clock, worker] = [1, 2].map(() => new EngineClock(() => time.monotonicMs));
  const engineMs = () => time.monotonicMs + time.aheadMs;
  const beat = (delayMs = 0) => {
    time.monotonicMs += 500;
    clock!.follow(engineMs() - delayMs, ORIGIN_MS);
    worker!.adopt(clock!.time);
  };
  return { time, clock: clock!, worker: worker!, engineMs, beat };
}

test("the first reading sets both times, also if the system's is later", () => {
  const { clock, worker, engineMs, beat } = setUp();
  expect(clock.wallMs()).toBeGreaterThan(engineMs());
  beat();
  for (const one of [clock, worker])
    expect([one.wallMs(), one.nowUs()]).toEqual([engineMs(), (engineMs() - ORIGIN_MS) * 1_000]);
});

test('readings that came late do not count', () => {
  const { clock, engineMs, beat } = setUp();
  for (const delayMs of [300, 1, 900, 2_000, 40]) beat(delayMs);
  expect(engineMs() - clock.wallMs()).toBe(1);
});

test("when the engine's clock is set back, the machine's slows down until they agree", () => {
  const { time, clock, engineMs, beat } = setUp();
  beat();
  time.aheadMs -= 2_000;
  for (let count = 0; count < 130; count += 1) beat();
  expect([clock.wallMs(), clock.nowUs()]).toEqual([engineMs(), (engineMs() - ORIGIN_MS) * 1_000]);
});

test('machines go on from later timestamps than the engine would give, and agree whenever they join', () => {
  const { time, clock, engineMs } = setUp();
  const originMs = engineMs();
  const late = new EngineClock(() => time.monotonicMs);
  for (const one of [clock, late]) {
    one.follow(engineMs(), originMs);
    one.goOnFrom(originMs + 60_000);
    time.monotonicMs += 10_000;
  }
  expect([clock.wallMs(), late.wallMs()]).toEqual([originMs + 79_000, originMs + 79_000]);
});

test('neither time goes back, and durations are within a twentieth, whatever the engine says', () => {
  const jumps = fc.array(fc.integer({ min: -DAY_MS, max: DAY_MS }), { maxLength: 100 });
  fc.assert(
    fc.property(jumps, (jumpsMs) => {
      const { time, worker, engineMs, beat } = setUp();
      beat();
      for (const jumpMs of jumpsMs) {
        const [wallMs, nowUs] = [worker.wallMs(), worker.nowUs()];
        time.aheadMs += jumpMs;
        beat();
        expect(worker.wallMs()).toBeGreaterThanOrEqual(Math.max(wallMs + 474, engineMs() - 0.01));
        expect(Math.abs(worker.nowUs() - nowUs - 500_000)).toBeLessThan(25_010);
      }
    }),
  );
});
