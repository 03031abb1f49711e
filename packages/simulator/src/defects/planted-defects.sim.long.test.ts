// Every common planted defect is found within a few schedules, and a failing schedule shrinks to a
// readable size.
import { expect, test } from 'vitest';
import { isSameClass } from '../checks/violation.ts';
import { violationsOf } from '../run/run-schedule.ts';
import { lengthOf } from '../schedule/describe-schedule.ts';
import { innerPartsOf, outerPartsOf, scenarioOf } from '../shrink/schedule-parts.ts';
import { drawScenario } from '../workload/workload.ts';
import { allDefects } from './all-defects.ts';
import { searchForDefect, shrinkFound, tryDefect } from './search-for-defect.ts';

/** The search budget here; `npm run simulate:defects` has 20,000. */
const SMOKE_SCHEDULES = 300;

/**
 * The number of a schedule that has shown the defect, for those whose search takes seconds. It is tried
 * first, and a miss only costs the search. `npm run simulate:defects` prints the current numbers.
 */
const LAST_FOUND_AT = new Map([
  ['covered-condition', 14],
  ['early-start', 167],
  ['forgotten-value', 29],
  ['hang-after-outage', 10],
  ['merge-ignores-promise', 299],
  ['read-only-unvalidated', 54],
  ['repeat-without-record', 133],
  ['repeated-triggers', 169],
  ['validate-while-reopening', 62],
]);

const isEverything = () => true;

test('no two defects have one name', () => {
  expect(new Set(allDefects.map(({ name }) => name)).size).toBe(allDefects.length);
});

test.each(allDefects.filter(({ isRare }) => isRare !== true))('$name is found', async (defect) => {
  const number = LAST_FOUND_AT.get(defect.name) ?? Infinity;
  const again = number <= SMOKE_SCHEDULES ? await tryDefect(defect, number) : undefined;
  expect(again ?? (await searchForDefect(defect, SMOKE_SCHEDULES)).found).toBeDefined();
});

// Thousands of runs.
const SHRINKING = { timeout: 200_000 };

test(
  'a schedule that a defect breaks shrinks to a few operations, none of which can go',
  SHRINKING,
  async () => {
    const defect = allDefects.find(({ name }) => name === 'closure-without-itself')!;
    const { found } = await searchForDefect(defect, SMOKE_SCHEDULES);
    const whole = { seed: found!.seed, scenario: drawScenario(found!.seed, defect.level) };
    const { schedule, violation, isMinimal } = await shrinkFound(defect, found!);
    expect(lengthOf(whole)).toBeGreaterThan(15);
    expect(lengthOf(schedule)).toBeLessThanOrEqual(lengthOf(whole) / 2);
    expect(isMinimal).toBe(true);
    expect(isSameClass(violation, found!.violation)).toBe(true);
    expect(await violationsOf(schedule)).toEqual([]);
    const { scenario } = schedule;
    for (const gone of [...outerPartsOf(scenario), ...innerPartsOf(scenario, isEverything)]) {
      const smaller = scenarioOf(scenario, (part) => part !== gone);
      if (lengthOf({ ...schedule, scenario: smaller }) === lengthOf(schedule)) continue;
      const left = await violationsOf({ ...schedule, scenario: smaller }, { plant: defect.plant });
      expect(left.filter((other) => isSameClass(other, violation))).toEqual([]);
    }
  },
);
