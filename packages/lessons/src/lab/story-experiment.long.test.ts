// Each story is played twice, by the lesson's simulation and by the Lab with real functions.
import { experiment as experimentSchema } from '@stormglass/contract/lab';
import { type ConsistencyLevel, consistencyLevels } from '@stormglass/core';
import { defineFunction, loadRule, PageFunctions } from '@stormglass/functions/page';
import { judgeSchedule, playExperiment } from '@stormglass/lab';
import { expect, test } from 'vitest';
import { isTrue, parseClaim } from '../format/claim.ts';
import { fitsTheLab } from '../format/fits-the-lab.ts';
import { storiesOf } from '../format/stories.ts';
import { playStory } from '../play/play-story.ts';
import { formatValue } from '../play/story-facts.ts';
import { shipped } from '../testkit/shipped.ts';
import { experimentOfStory } from './story-experiment.ts';

const code = { defineFunction, loadRule, PageFunctions };

const stories = shipped.flatMap(({ lesson }) =>
  storiesOf(lesson).map(({ lines, level }, index) => ({
    name: `${lesson.number}.${index + 1}`,
    lesson,
    level,
    lines: lines.map(({ line }) => line),
  })),
);

async function expectSamePlay(lesson, lines: readonly string[], level: ConsistencyLevel) {
  const { facts } = await playStory(lines, level);
  const experiment = experimentSchema.parse(experimentOfStory(lesson, lines, level));
  const played = await playExperiment(experiment, code, { furtherSteps: 100 });
  for (const { name, reads } of facts.runs) {
    const run = played.runs.find(
      (each) => each.name === (name === experiment.dag.name ? 'main' : name),
    )!;
    const seen = played.accesses
      .filter((access) => access.run === run.name && access.attempt === run.attempts)
      .filter(({ operation }) => ['get', 'all', 'argument'].includes(operation))
      .map(({ key, operation, value, siblings }) => ({
        key,
        value: formatValue(operation === 'all' ? siblings : value),
      }));
    expect(reads, `${name} at ${level}`).toMatchObject(seen);
  }
  for (const { key, stored } of facts.keys)
    expect(formatValue(played.keys.find((each) => each.key === key)?.siblings), key).toBe(stored);
  const { verdict } = await judgeSchedule(experiment, code);
  const hasAnomaly = lesson.where.some(({ claim }) => isTrue(claim, facts));
  expect(verdict?.status ?? 'holds', level).toBe(hasAnomaly ? 'broken' : 'holds');
  return played;
}

test('only the stories with a wrong clock or fixed owners do not fit the Lab', () => {
  const unfit = stories.filter(({ lines }) => !fitsTheLab(lines));
  expect(unfit.map(({ name }) => name)).toEqual(['6.1', '6.2', '6.3', '15.1']);
});

test.each(stories.filter(({ lines }) => fitsTheLab(lines)))(
  'story $name has the same reads, store and anomaly in the Lab, at each level',
  async ({ lesson, lines, level: own }) => {
    for (const level of consistencyLevels) {
      const { steps } = await expectSamePlay(lesson, lines, level);
      if (level === own) expect(steps.flatMap(({ reason }) => reason ?? [])).toEqual([]);
    }
  },
);

test.each([
  ['init new=1; zoë.f@A argument new; zoë.g@B put 2nd=new+1; zoë.g@B get 2nd', 'zoë 2nd=2'],
  ['init k=1; a@A get k; write k=2; push; a@A get k', 'a k changed'],
  ['init k=1; a@A get k; erase k; evict A:k; a@A get k', 'a k=1,nothing'],
  ["a@A all k; a@A put l=it's if k=nothing; b@B delete k", 'stored l=* and stored k!=1'],
  ['a@A put k=1; a@A fail; b@B get k', 'a refused and b k=nothing'],
])('the story "%s" keeps its anomaly "%s"', async (text, claim) => {
  const lesson = { title: 'Own', where: [{ claim: parseClaim(claim)! }] };
  const experiment = experimentSchema.parse(experimentOfStory(lesson, text.split('; '), 'lww'));
  expect((await judgeSchedule(experiment, code)).verdict?.status).toBe('broken');
});
