// Drawn scenarios whose keys are promoted and recalled, on a single server and on machines.
import { consistencyLevels } from '@stormglass/core';
import { expect, inject, test } from 'vitest';
import { drawSweptScenario } from '../workload/machines-workload.ts';
import { runSchedule, violationsOf } from './run-schedule.ts';

const SEEDS_PER_LEVEL = inject('suite') === 'long' ? 8 : 1;

test.each(consistencyLevels)(
  '[STO40] [STO41] [STO42] replicas break no rule at %s',
  async (level) => {
    let replicaWrites = 0;
    for (let count = 0; count < SEEDS_PER_LEVEL; count += 1) {
      const seed = `${2 + consistencyLevels.indexOf(level) + count}`;
      const scenario = drawSweptScenario(seed, level, undefined, true);
      const { simulation, violations } = await runSchedule(
        { seed, scenario },
        { isStrict: count === 1 },
      );
      expect(violations).toEqual([]);
      replicaWrites += simulation!.events.filter(({ event }) => 'isReplica' in event).length;
    }
    expect(replicaWrites).toBeGreaterThan(0);
  },
);

test.each([
  ['a node takes over during a start, with a value that is due', 'multi-key-causal', '201'],
  ['the last answer to a client ends a long chain of promises', 'lww', '322'],
  ['nothing else happens during a start', 'lww', '5688'],
  ['an ended machine gets a copy of a put after a compaction', 'multi-key-causal', '4487'],
  ['a get is answered during a compaction', 'multi-key-causal', '4511'],
] as const)('no false alarm when %s', async (_, level, seed) => {
  const schedule = { seed, scenario: drawSweptScenario(seed, level, undefined, true) };
  expect(await violationsOf(schedule, { isStrict: false, keepsEvents: false })).toEqual([]);
});
