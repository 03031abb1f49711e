import { deliveredLessons } from '@stormglass/lessons/built-in';
import { expect, test } from 'vitest';
import { fromShortJson, toShortJson } from './short-json.ts';

test('the shipped lessons come back whole, from the short form and from plain JSON', () => {
  const lessons = deliveredLessons();
  expect(fromShortJson(toShortJson(lessons))).toEqual(lessons);
  expect(fromShortJson(JSON.stringify(lessons))).toEqual(lessons);
});
