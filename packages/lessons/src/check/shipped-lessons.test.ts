import { allLevels } from '@stormglass/core';
import { expect, test } from 'vitest';
import { shipped } from '../testkit/shipped.ts';

test('the fifteen lessons parse, in the order of their numbers', () => {
  expect(shipped.map(({ lesson }) => lesson.number)).toEqual([
    0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14,
  ]);
});

test('each table has all seven levels, and names one that prevents its story', () => {
  for (const { lesson } of shipped) {
    expect(lesson.where, lesson.id).not.toEqual([]);
    for (const { verdicts } of lesson.where) {
      expect(Object.keys(verdicts), lesson.id).toEqual(allLevels);
      expect(verdicts.serializable, lesson.id).not.toBe('yes');
    }
  }
});
