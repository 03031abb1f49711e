// A schedule that a planted defect breaks shrinks to a readable size.
import { expect, test } from 'vitest';
import { isSameClass } from '../checks/violation.ts';
import { findViolations } from '../run/run-schedule.ts';
import { lengthOf } from '../schedule/describe-schedule.ts';
import { innerPartsOf, outerPartsOf, scenarioOf } from '../shrink/schedule-parts.ts';
import { drawScenario } from '../workload/workload.ts';
import { allDefects } from './all-defects.ts';
import { searchForDefect, shrinkFound } from './search-for-defect.ts';

/** One schedule in ten shows the defect below, or more. */
const SCHEDULES_MAX = 300;

const isEverything = () => true;

test('no two defects have one name', () => {
  expect(new Set(allDefects.map(({ name }) => name)).size).toBe(allDefects.length);
});

// Thousands of runs.
const SHRINKING = { timeout: 200_000 };

test(
  'a schedule that a defect breaks shrinks to a few operations, none of which can go',
  SHRINKING,
  async () => {
    const defect = allDefects.find(({ name }) => name === 'closure-without-itself')!;
    const { found } = await searchForDefect(defect, SCHEDULES_MAX);
    const whole = { seed: found!.seed, scenario: drawScenario(found!.seed, defect.level) };
    const { schedule, violation, isMinimal } = await shrinkFound(defect, found!);
    expect(lengthOf(whole)).toBeGreaterThan(15);
    expect(lengthOf(schedule)).toBeLessThanOrEqual(lengthOf(whole) / 2);
    expect(isMinimal).toBe(true);
    expect(isSameClass(violation, found!.violation)).toBe(true);
    expect(await findViolations(schedule)).toEqual([]);
    const { scenario } = schedule;
    for (const gone of [...outerPartsOf(scenario), ...innerPartsOf(scenario, isEverything)]) {
      const smaller = scenarioOf(scenario, (part) => part !== gone);
      if (lengthOf({ ...schedule, scenario: smaller }) === lengthOf(schedule)) continue;
      const left = await findViolations(
        { ...schedule, scenario: smaller },
        { plant: defect.plant },
      );
      expect(left.filter((other) => isSameClass(other, violation))).toEqual([]);
    }
  },
);
