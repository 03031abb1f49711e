/** At every step of the Lab's examples, at every level, the verdicts and joins follow from the drawn rows. */
import { type Experiment, experiment } from '@stormglass/contract/lab';
import { allLevels } from '@stormglass/core';
import { defineFunction, PageFunctions } from '@stormglass/functions/page';
import { playExperiment } from '@stormglass/lab';
import { createElement } from 'react';
import { expect, test } from 'vitest';
import { checkDrawing } from '../../../base/clock-glyph/testkit/check-drawing.ts';
import { ComparisonCard } from '../../../base/caches-and-store/Cards.tsx';
import { labExamples } from '../start/examples.ts';
import { floorsOf } from './lab-floors.ts';
import { tableOf } from '../../../base/step-picture/comparison-table.tsx';

const STEPS_MAX = 200;

const play = (played: Experiment, furtherSteps: number, isRanked = false) =>
  playExperiment(played, { defineFunction, PageFunctions }, { furtherSteps, isRanked });

/** Checks the table of each key after each step of one order. */
async function checkOrder(played: Experiment, title: string, isRanked: boolean) {
  const { steps } = await play(played, STEPS_MAX, isRanked);
  const lines = steps.map(({ line }) => line);
  const checked: string[] = [];
  for (let step = 1; step <= lines.length; step += 1) {
    const schedule = lines.slice(0, step).join('\n');
    const result = await play({ ...played, schedule }, 0);
    for (const { key } of result.keys) {
      const { comparison } = floorsOf(played, result, key);
      if (comparison === undefined) continue;
      const card = createElement(ComparisonCard, { comparison: tableOf(comparison) });
      checked.push(...checkDrawing(card, `${title}, ${key}, after\n${schedule}\n`).checked);
    }
  }
  return checked;
}

test.each(allLevels)('at %s', async (level) => {
  const checked: string[] = [];
  for (const { title, load, compared } of labExamples) {
    const loaded = experiment.parse((await load()).experiment);
    const played = { ...loaded, level, schedule: compared?.join('\n') ?? loaded.schedule };
    // These two have a single order of writes, and Weather takes long to play.
    const orders = compared || ['Weather', 'Composition'].includes(title) ? [false] : [false, true];
    for (const isRanked of orders) checked.push(...(await checkOrder(played, title, isRanked)));
  }
  expect(checked).toEqual(
    expect.arrayContaining(level === 'causal' ? ['concurrent', 'covers', 'join'] : ['covers']),
  );
});
