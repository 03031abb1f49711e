// Shrunk schedules that once broke a rule. Those in this folder must pass, and still meet the case that they
// are kept for. Those in `planted` must still expose the defect that they are named after.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { must } from '@stormglass/core';
import { expect, test } from 'vitest';
import { allDefects } from '../defects/all-defects.ts';
import { withOldBatches } from '../defects/machine-defects.ts';
import { brokenByDefect } from '../defects/search-for-defect.ts';
import { findViolations } from '../run/run-schedule.ts';
import { parseScheduleText } from '../schedule/schedule-text.ts';
import { keptCases, playKept } from '../testkit/kept-cases.ts';
import { workloadFunctions } from '../workload/workload.ts';

const schedulesIn = (folder: string) =>
  readdirSync(folder)
    .filter((file) => file.endsWith('.json'))
    .map((file) => ({
      name: file.replace(/\.json$/u, ''),
      schedule: parseScheduleText(readFileSync(join(folder, file), 'utf8'), workloadFunctions),
    }));

const kept = schedulesIn(import.meta.dirname);
const planted = schedulesIn(join(import.meta.dirname, 'planted'));

/** Any new draw in the code shifts all later draws, so several seeds are tried. */
const seedsFrom = (seed: string, count: number): readonly string[] => [
  seed,
  ...Array.from({ length: count - 1 }, (_, index) => `${seed}+${index + 1}`),
];

// A rare defect may have a scripted scenario instead.
test('each planted defect has a kept schedule', () => {
  const names = new Set(planted.map(({ name }) => name));
  expect(
    allDefects.flatMap(({ name, isRare }) => (isRare === true || names.has(name) ? [] : name)),
    '`npm run simulate:defects -- --defect NAME` writes the file for regressions/planted',
  ).toEqual([]);
});

test('each kept schedule has its case', () => {
  expect(kept.map(({ name }) => name).toSorted()).toEqual(Object.keys(keptCases).toSorted());
});

/** The rarest case occurs with about one seed in twenty. */
const KEPT_SEEDS_MAX = 200;

test.each(kept)('$name meets its case, and breaks no rule', async ({ name, schedule }) => {
  let hasMet = false;
  for (const seed of seedsFrom(schedule.seed, KEPT_SEEDS_MAX)) {
    const { violations, isMet } = await playKept(
      name,
      { ...schedule, seed },
      seed === schedule.seed,
    );
    expect([seed, violations]).toEqual([seed, []]);
    hasMet = isMet;
    if (hasMet) break;
  }
  expect(hasMet).toBe(true);
});

test.each(planted)('$name breaks no rule', async ({ schedule }) => {
  expect(await findViolations(schedule)).toEqual([]);
});

/**
 * A seed only times a kept schedule, and most defects show with the first few. One that needs a race may
 * show with one seed in a hundred, and must still show when a change has shifted the draws.
 */
const PLANTED_SEEDS_MAX = 1_000;

test.each(planted)('$name breaks a rule with the defect', async ({ name, schedule }) => {
  const defect = must(
    allDefects.find((candidate) => candidate.name === name),
    `There is no defect ${name}`,
  );
  let broken: readonly unknown[] = [];
  for (const seed of seedsFrom(schedule.seed, PLANTED_SEEDS_MAX)) {
    broken = await brokenByDefect(defect, { ...schedule, seed });
    if (broken.length > 0) break;
  }
  expect(broken).not.toEqual([]);
});

test("an earlier term's batch beside the next one's does no harm with the right engine", async () => {
  const { schedule } = planted.find(({ name }) => name === 'batch-by-store')!;
  expect(await findViolations(schedule, { plant: () => ({ machine: withOldBatches }) })).toEqual(
    [],
  );
});
