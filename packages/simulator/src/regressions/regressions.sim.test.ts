// Shrunk schedules that once broke a rule. Those in this folder must pass; those in `planted` must
// still expose the defect that they are named after.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { must } from '@stormglass/core';
import { expect, test } from 'vitest';
import { allDefects } from '../defects/all-defects.ts';
import { withOldBatches } from '../defects/machine-defects.ts';
import { violationsOf } from '../run/run-schedule.ts';
import { parseScheduleText } from '../schedule/schedule-text.ts';
import { workloadFunctions } from '../workload/workload.ts';

const schedulesIn = (folder: string) =>
  readdirSync(folder)
    .filter((file) => file.endsWith('.json'))
    .map((file) => ({
      name: file.replace(/\.json$/u, ''),
      schedule: parseScheduleText(readFileSync(join(folder, file), 'utf8'), workloadFunctions),
    }));

const planted = schedulesIn(join(import.meta.dirname, 'planted'));

/** Any new draw in the code shifts all later draws, so several seeds are tried. */
const seedsFrom = (seed: string): readonly string[] => [
  seed,
  ...Array.from({ length: 15 }, (_, index) => `${seed}+${index + 1}`),
];

test('there are schedules of planted defects', () => {
  expect(planted.length).toBeGreaterThan(0);
});

test.each([...schedulesIn(import.meta.dirname), ...planted])(
  '$name breaks no rule',
  async ({ schedule }) => {
    expect(await violationsOf(schedule)).toEqual([]);
  },
);

test.each(planted)('$name breaks a rule with the defect', async ({ name, schedule }) => {
  const defect = must(
    allDefects.find((candidate) => candidate.name === name),
    `There is no defect ${name}`,
  );
  const broken: string[] = [];
  for (const seed of seedsFrom(schedule.seed)) {
    const violations = await violationsOf({ ...schedule, seed }, { plant: defect.plant });
    if (violations.length === 0) continue;
    broken.push(seed);
    break;
  }
  expect(broken).not.toEqual([]);
});

test("an earlier term's batch beside the next one's does no harm with the right engine", async () => {
  const { schedule } = planted.find(({ name }) => name === 'batch-by-store')!;
  expect(await violationsOf(schedule, { plant: () => ({ machine: withOldBatches }) })).toEqual([]);
});
