import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { TIME_SHARED_EVERY_MS, TimeSharing } from '../cluster/time-sharing.ts';
import { LEASE_SHARE_VALID } from '../limits.ts';
import { Timekeeper } from './timekeeper.ts';

const ORIGIN_MS = 1_600_000_000_000;
const DAY_MS = 24 * 3_600_000;
const WAIT_MS = 20_000;
const BEAT_MS = 500;
/** A step of this size is indistinguishable from measurement noise (ADR 46). */
const NOISE_MS = 5;

/** Machines send heartbeats in turn, to a database whose generation is 400 days old. */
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
  const bootstrapper = add();
  bootstrapper.continueFrom({ watermarkMs: 0 });
  return { time, founder: bootstrapper, engineMs, beat, add, pass };
}

test('clock readings that arrived late are ignored', () => {
  const { time, founder: bootstrapper, engineMs, beat } = setUp();
  for (const delayMs of [300, 1, 900, 2_000, 40]) {
    time.monotonicMs += 500;
    beat(bootstrapper, delayMs);
  }
  expect(engineMs() - bootstrapper.wallMs()).toBeLessThan(1);
  expect(bootstrapper.nowUs() / 1_000).toBeCloseTo(engineMs() - ORIGIN_MS, 0);
});

test('machines agree at every moment, whatever the engine says and whenever they join', () => {
  const byMs = fc.oneof(fc.integer({ min: -DAY_MS, max: DAY_MS }), fc.constantFrom(-2_000, 300));
  const lastsMs = fc.constantFrom(1_500, 4_000, 15_000, 30_000);
  fc.assert(
    fc.property(
      fc.record({ byMs, lastsMs, isReverted: fc.boolean(), joinsMs: lastsMs }),
      (jump) => {
        const { time, founder: bootstrapper, add, pass } = setUp();
        const all = [bootstrapper, add()];
        let last = { wallMs: 0, nowUs: bootstrapper.nowUs() };
        let seenByAllAtMs = 0;
        const step = (ms) => {
          time.aheadMs += ms;
          seenByAllAtMs = time.monotonicMs + BEAT_MS;
        };
        const noiseMs = Math.abs(jump.byMs) <= NOISE_MS ? Math.abs(jump.byMs) : 0;
        const look = () => {
          const apartMs = time.monotonicMs <= seenByAllAtMs ? noiseMs : 0;
          const now = { wallMs: bootstrapper.wallMs(), nowUs: bootstrapper.nowUs() };
          for (const timeSource of all.filter(({ hasStarted }) => hasStarted)) {
            expect(Math.abs(timeSource.wallMs() - now.wallMs)).toBeLessThan(apartMs + 1);
            expect(Math.abs(timeSource.nowUs() - now.nowUs)).toBeLessThan(200_000);
          }
          expect(now.wallMs).toBeGreaterThan(last.wallMs);
          expect(now.nowUs - last.nowUs).toBeLessThan(265_000);
          last = now;
        };
        pass(2_000, look);
        step(jump.byMs);
        pass(jump.lastsMs, look);
        if (jump.isReverted && jump.lastsMs < 10_000) step(-jump.byMs);
        pass(jump.joinsMs, look);
        all.push(add());
        pass(25_000, look);
        expect(all[2].hasStarted).toBe(true);
      },
    ),
    {
      numRuns: 45,
      examples: [1, 5, -5, 6, -6].map((ms) => [
        { byMs: ms, lastsMs: 1_500, isReverted: true, joinsMs: 1_500 },
      ]),
    },
  );
});

const STEP_MS = TIME_SHARED_EVERY_MS / 2;
const gain = fc.oneof(
  fc.constantFrom(0, 0.1, -0.1, 1 / 12),
  fc.integer({ min: -100, max: 100 }).map((thousandths) => thousandths / 1_000),
);
/** The gains of the database's clock and of the three machines' clocks. */
const gains = fc.tuple(gain, gain, gain, gain);

/** Each machine has its own clock, and a worker that follows the settings that it receives. */
function threeMachines() {
  const clocksMs = [ORIGIN_MS + DAY_MS, 7_000, 3_000_000, 11];
  const reports = new Map();
  const machines = [1, 2, 3].map((at) => {
    const [keeper, worker] = [0, 0].map(() => new Timekeeper(() => clocksMs[at], 0, WAIT_MS));
    keeper.onCorrected(() => worker.adopt(keeper.setting));
    const sharing = new TimeSharing({
      wallMs: keeper.wallMs,
      others: () => machines.filter((other) => other.keeper !== keeper),
      network: { send: (other, _to, { wallMs }) => other.keeper.reach(wallMs) },
    });
    return { keeper, worker, sharing };
  });
  let steps = 0;
  const pass = (ms, gainOf, look = () => undefined) => {
    for (let passedMs = 0; passedMs < ms; passedMs += STEP_MS) {
      for (const at of clocksMs.keys()) clocksMs[at] += STEP_MS * (1 + gainOf[at]);
      steps += 1;
      for (const [at, { keeper }] of machines.entries()) {
        if ((steps + 37 * at) % (BEAT_MS / STEP_MS) !== 1) continue;
        reports.set(keeper, keeper.report());
        keeper.read(clocksMs[0] - 0.2 - (steps % 7) / 10, 1);
        keeper.countFrom(ORIGIN_MS);
        if (at === 0 && !keeper.hasStarted) keeper.continueFrom({ watermarkMs: 0 });
        keeper.agreeWith(
          [...reports].flatMap(([other, one]) => (other !== keeper && one) || []),
          2_000,
        );
      }
      look();
    }
  };
  pass(3_000, [0, 0, 0, 0]);
  return { machines, pass, engineMs: () => clocksMs[0] };
}

const spreadOf = (numbers) => Math.max(...numbers) - Math.min(...numbers);
const FAST_ENGINE = [1 / 12, 0, 0, 0];

test('idle machines agree with each other and with the engine, while clocks run steadily fast or slow', () => {
  fc.assert(
    fc.property(gains, (gainOf) => {
      const { machines, pass, engineMs } = threeMachines();
      const wallsMs = () => machines.map(({ keeper }) => keeper.wallMs());
      let [shownMs, behindMs] = [0, -Infinity];
      pass(4_000, gainOf);
      pass(26_000, gainOf, () => {
        behindMs = Math.max(behindMs, shownMs - Math.min(...wallsMs()));
        shownMs = Math.max(...wallsMs());
      });
      // One step later, every machine has passed the time that any machine had shown.
      expect(behindMs).toBeLessThan(0);
      expect(spreadOf([engineMs(), ...wallsMs()])).toBeLessThan(5);
    }),
    { numRuns: 25, examples: [[FAST_ENGINE]] },
  );
});

test('no worker is 5 ms behind the time of a commit, however often the rates change', () => {
  const phases = fc.array(fc.tuple(gains, fc.constantFrom(300, 1_200, 4_000, 11_000)), {
    minLength: 1,
    maxLength: 4,
  });
  fc.assert(
    fc.property(phases, fc.constantFrom(1, 3, 50), (all, stepsPerCommit) => {
      const { machines, pass, engineMs } = threeMachines();
      let [steps, behindMs] = [0, 0];
      const commit = () => {
        if ((steps += 1) % stepsPerCommit !== 0) return;
        const { worker, sharing } = machines[steps % 3];
        const stampedMs = worker.wallMs();
        sharing.share();
        for (const other of machines)
          behindMs = Math.max(behindMs, stampedMs - other.worker.wallMs());
      };
      for (const [gainOf, ms] of all) pass(ms, gainOf, commit);
      expect(behindMs).toBeLessThan(5);
      // Machines that adopt each other's time must not push each other ever further ahead.
      pass(40_000, [0, 0, 0, 0], commit);
      expect(spreadOf([engineMs(), machines[0].keeper.wallMs()])).toBeLessThan(5);
    }),
    {
      numRuns: 25,
      examples: [
        [[[FAST_ENGINE, 11_000]], 1],
        // A commit comes between the steps of a machine and of its worker at the end of a wait.
        [[[[1 / 12, 0, 0.041, -0.024], 11_000]], 1],
      ],
    },
  );
});

test("a cache's share of a registration ends before the whole does on another machine", () => {
  fc.assert(
    fc.property(gains, gains, (first, then) => {
      const { machines, pass } = threeMachines();
      pass(2_000, first);
      const sinceUs = machines.map(({ keeper }) => keeper.nowUs());
      pass(10_000, then);
      const passedUs = machines.map(({ keeper }, at) => keeper.nowUs() - sinceUs[at]);
      expect(Math.min(...passedUs) / Math.max(...passedUs)).toBeGreaterThan(LEASE_SHARE_VALID);
    }),
    { numRuns: 25 },
  );
});
