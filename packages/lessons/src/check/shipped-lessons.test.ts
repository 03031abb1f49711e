import { consistencyLevels } from '@stormglass/core';
import { expect, test } from 'vitest';
import { isTrue } from '../format/claim.ts';
import { storiesOf } from '../format/stories.ts';
import { playStory } from '../play/play-story.ts';
import { lessonNumbered, shipped } from '../testkit/shipped.ts';

test('the fourteen lessons parse', () => {
  expect(shipped.map(({ lesson }) => lesson.number)).toEqual([
    1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14,
  ]);
});

test.each([
  [2, 'Without it, at all six.', 0, consistencyLevels],
  [8, 'With the telephone call, at all six.', 1, consistencyLevels],
  [
    9,
    'at every level but *Causal cut*',
    2,
    consistencyLevels.filter((level) => level !== 'causal-cut'),
  ],
  [10, 'Without the flush, at none', 0, []],
])('lesson %i is right to say %j', async (number, sentence, storyIndex, levels) => {
  const { lesson, text } = lessonNumbered(number);
  const lines = storiesOf(lesson)[storyIndex]!.lines.map(({ line }) => line);
  const plays = await Promise.all(consistencyLevels.map((level) => playStory(lines, level)));
  expect(text).toContain(sentence);
  expect(
    plays.filter(({ facts }) => isTrue(lesson.where[0]!.claim, facts)).map(({ level }) => level),
  ).toEqual(levels);
});
