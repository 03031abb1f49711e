import { allLevels } from '@stormglass/core';
import { expect, test } from 'vitest';
import { shipped } from '../testkit/shipped.ts';

test('the built-in lessons parse, in the order of their numbers', () => {
  expect(shipped.map(({ lesson }) => lesson.number)).toEqual([
    0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16,
  ]);
});

test('each table has all seven levels, and names one that prevents its story', () => {
  for (const { lesson } of shipped.filter((file) => file.lesson.task !== undefined)) {
    expect(lesson.where, lesson.id).not.toEqual([]);
    for (const { verdicts } of lesson.where) {
      expect(Object.keys(verdicts), lesson.id).toEqual(allLevels);
      expect(verdicts.serializable, lesson.id).not.toBe('yes');
    }
  }
});

test('no lesson says that a level forbids stale reads, or that a cache can recognise one', () => {
  // Below Serializable a level refuses only what is too old for the session, and serves other stale copies.
  const falseClaim =
    /(?:nothing [^.]*|refuses [^.]*|(?:sees|know) that its [^.]*|turns? out (?:to be )?)stale/giu;
  for (const { lesson, text } of shipped) expect(text.match(falseClaim), lesson.id).toBeNull();
});
