// Drawn scenarios with sets and maps, in the middle of which the cluster begins to use deltas.
import { consistencyLevels } from '@stormglass/core';
import { expect, inject, test } from 'vitest';
import { drawScenario, mergedKindsOf } from '../workload/workload.ts';
import { violationsOf } from './run-schedule.ts';

const SEEDS = Array.from({ length: inject('suite') === 'long' ? 60 : 12 }, (_, n) => `${n + 1}`);

test('[LAT13] no rule is broken while an upgrade ends', async () => {
  const seeds = SEEDS.filter((seed) => mergedKindsOf(seed) !== undefined);
  expect(seeds).not.toEqual([]);
  for (const [index, seed] of seeds.entries()) {
    const level = consistencyLevels.at(-1 - (index % consistencyLevels.length))!;
    const scenario = { ...drawScenario(seed, level), upgradeEndsAtMs: 200 };
    expect(await violationsOf({ seed, scenario }, { isStrict: false })).toEqual([]);
  }
});
