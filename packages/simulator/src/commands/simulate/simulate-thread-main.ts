/**
 * One thread of a sweep: runs the ranges of seeds that it is sent, one after the other.
 */
import { parentPort } from 'node:worker_threads';
import { must } from '@stormglass/core';
import { runSchedule } from '../../run/run-schedule.ts';
import { drawSweptScenario } from '../../workload/swept-scenario.ts';
import type { SeedRange } from './sweep-threads.ts';
import { countSchedule, emptyTally, type Tally } from './tally.ts';

/** One schedule in 64 has every message parsed with its schema, and one in eight of those has machines. */
const STRICT_PERIOD = 512;
const STRICT_SEEDS = new Set([0, 64, 128, 192, 255, 320, 384, 448]);
/** As many run twice, which shows whether a seed still means one history. */
const TWICE_SEEDS = new Set([32, 96, 160, 224, 287, 352, 416, 480]);

const port = must(parentPort, 'this is a thread');

async function runRange(range: SeedRange): Promise<Tally> {
  const { level, firstSeed, schedules } = range;
  const tally = emptyTally();
  for (let seed = firstSeed; seed < firstSeed + schedules; seed += 1) {
    const isStrict = range.isStrict || STRICT_SEEDS.has(seed % STRICT_PERIOD);
    const isTwice = range.isTwice || TWICE_SEEDS.has(seed % STRICT_PERIOD);
    const schedule = {
      seed: `${seed}`,
      scenario: drawSweptScenario(`${seed}`, level, range.machines, range.hasReplicas),
    };
    const options = { isTwice, isStrict, keepsEvents: false };
    countSchedule(tally, schedule, await runSchedule(schedule, options));
    if (Date.now() >= range.untilMs) break;
  }
  return tally;
}

port.on('message', (range: SeedRange) => {
  runRange(range).then(
    (tally) => port.postMessage(tally),
    (thrown: unknown) => {
      throw thrown;
    },
  );
});
