/**
 * One thread of a sweep: runs the ranges of seeds that it is sent, one after the other.
 */
import { parentPort } from 'node:worker_threads';
import { must } from '@stormglass/core';
import { runSchedule } from '../../run/run-schedule.ts';
import { drawSweptScenario } from '../../workload/swept-scenario.ts';
import { checksOf } from './seed-checks.ts';
import type { SeedRange } from './sweep-threads.ts';
import { countSchedule, emptyTally, type Tally } from './tally.ts';

const port = must(parentPort, 'this is a thread');

async function runRange(range: SeedRange): Promise<Tally> {
  const { level, firstSeed, schedules } = range;
  const tally = emptyTally();
  for (let seed = firstSeed; seed < firstSeed + schedules; seed += 1) {
    const schedule = {
      seed: `${seed}`,
      scenario: drawSweptScenario(`${seed}`, level, range.machines, range.hasReplicas),
    };
    const options = { ...checksOf(seed, range), keepsEvents: false };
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
