// Drawn scenarios whose keys are promoted and recalled, on a single server and on machines.
import { consistencyLevels } from '@stormglass/core';
import { expect, inject, test } from 'vitest';
import { drawSweptScenario } from '../workload/machines-workload.ts';
import { runSchedule } from './run-schedule.ts';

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
