import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Timekeeper } from './timekeeper.ts';

const ORIGIN_MS = 1_600_000_000_000;
const DAY_MS = 24 * 3_600_000;
const WAIT_MS = 20_000;
const BEAT_MS = 500;
/** A step of this size cannot be told from the noise of readings (ADR 46). */
const NOISE_MS = 5;

/** Machines beat in turn, on an engine whose generation is 400 days old. */
function setUp() {
  const time = { monotonicMs: 5_000, aheadMs: ORIGIN_MS + 400 * DAY_MS };
  const engineMs = () => time.monotonicMs + time.aheadMs;
  const reports = new Map();
  const beat = (keeper, delayMs = 0) => {
    reports.set(keeper, keeper.report());
    keeper.read(engineMs() - delayMs, delayMs);
    keeper.countFrom(ORIGIN_MS);
    keeper.agreeWith(
      [...reports].flatMap(([other, one]) => (other !== keeper && one) || []),
      2_000,
    );
  };
  const add = () => {
    const keeper = new Timekeeper(() => time.monotonicMs, 0, WAIT_MS);
    beat(keeper);
    return keeper;
  };
  const pass = (ms, look = () => undefined) => {
    for (const untilMs = time.monotonicMs + ms; time.monotonicMs < untilMs;)
      for (const keeper of reports.keys()) {
        time.monotonicMs += BEAT_MS / reports.size;
        beat(keeper);
        look();
      }
  };
  const founder = add();
  founder.goOnFrom({ watermarkMs: 0 });
  return { time, founder, engineMs, beat, add, pass };
}

test('readings that came late do not count', () => {
  const { time, founder, engineMs, beat } = setUp();
  for (const delayMs of [300, 1, 900, 2_000, 40]) {
    time.monotonicMs += 500;
    beat(founder, delayMs);
  }
  expect(engineMs() - founder.wallMs()).toBeLessThan(1);
  expect(founder.nowUs() / 1_000).toBeCloseTo(engineMs() - ORIGIN_MS, 0);
});

test('machines agree at every moment, whatever the engine says and whenever they join', () => {
  const byMs = fc.oneof(fc.integer({ min: -DAY_MS, max: DAY_MS }), fc.constantFrom(-2_000, 300));
  const lastsMs = fc.constantFrom(1_500, 4_000, 15_000, 30_000);
  fc.assert(
    fc.property(
      fc.record({ byMs, lastsMs, isTakenBack: fc.boolean(), joinsMs: lastsMs }),
      (jump) => {
        const { time, founder, add, pass } = setUp();
        const all = [founder, add()];
        let last = { wallMs: 0, nowUs: founder.nowUs() };
        let seenByAllAtMs = 0;
        const step = (ms) => {
          time.aheadMs += ms;
          seenByAllAtMs = time.monotonicMs + BEAT_MS;
        };
        const noiseMs = Math.abs(jump.byMs) <= NOISE_MS ? Math.abs(jump.byMs) : 0;
        const look = () => {
          const apartMs = time.monotonicMs <= seenByAllAtMs ? noiseMs : 0;
          const now = { wallMs: founder.wallMs(), nowUs: founder.nowUs() };
          for (const one of all.filter(({ hasStarted }) => hasStarted)) {
            expect(Math.abs(one.wallMs() - now.wallMs)).toBeLessThan(apartMs + 1);
            expect(Math.abs(one.nowUs() - now.nowUs)).toBeLessThan(200_000);
          }
          expect(now.wallMs).toBeGreaterThan(last.wallMs);
          expect(now.nowUs - last.nowUs).toBeLessThan(265_000);
          last = now;
        };
        pass(2_000, look);
        step(jump.byMs);
        pass(jump.lastsMs, look);
        if (jump.isTakenBack && jump.lastsMs < 10_000) step(-jump.byMs);
        pass(jump.joinsMs, look);
        all.push(add());
        pass(25_000, look);
        expect(all[2].hasStarted).toBe(true);
      },
    ),
    {
      numRuns: 45,
      examples: [1, 5, -5, 6, -6].map((ms) => [
        { byMs: ms, lastsMs: 1_500, isTakenBack: true, joinsMs: 1_500 },
      ]),
    },
  );
});
