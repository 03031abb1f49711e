// The invariants of all levels over drawn scenarios with several machines and all their faults.
import { consistencyLevels } from '@stormglass/core';
import { expect, inject, test } from 'vitest';
import { drawMachinesScenario, drawSweptScenario } from '../workload/machines-workload.ts';
import { runSchedule, violationsOf } from './run-schedule.ts';

const SCHEDULES = inject('suite') === 'long' ? 10 : 2;

test.each(consistencyLevels)(
  `%s: ${SCHEDULES} seeds break no rule`,
  { timeout: 120_000 },
  async (level) => {
    const first = 1 + 100 * consistencyLevels.indexOf(level);
    for (let number = first; number < first + SCHEDULES; number += 1) {
      const schedule = { seed: `${number}`, scenario: drawMachinesScenario(`${number}`, level) };
      const violations = await violationsOf(schedule, { isStrict: false, keepsEvents: false });
      expect([number, violations]).toEqual([number, []]);
    }
  },
);

test('a seed means one history, and every message between machines passes the codec of links', async () => {
  const schedule = { seed: '7', scenario: drawSweptScenario('7', 'causal') };
  expect(schedule.scenario.machines).toBeDefined();
  expect((await runSchedule(schedule, { isTwice: true })).violations).toEqual([]);
});
