import { parseLesson } from '@stormglass/lessons/read';
import { playStory } from '@stormglass/lessons/engine';
import { assert, expect, test } from 'vitest';
import { lessonText } from '../testkit/lesson-text.ts';
import { resultWords } from './task-words.ts';

const LINES = ['ann.count@A get aboard', 'ann.count@A put aboard=1', 'ann.count@A get aboard'];

test.each([
  ['stored aboard=2 or stored aboard=3', 'Here: the store ends with aboard=1.'],
  ['stored aboard=1', 'Here it happens.'],
  ['trips aboard=2', 'Here: the store is asked for aboard exactly once.'],
  ['ann aboard changed', 'Here: Ann reads aboard=nothing, then aboard=1.'],
  ['ben aboard=*', 'Here: Ben does not read aboard.'],
  ['ann refused or ann restarted', 'Here: Ann is not refused and Ann does not restart.'],
])('says how "%s" came out', async (claim, words) => {
  const parsed = parseLesson(lessonText('the-lost-passenger').replace('stored aboard=2', claim));
  assert(parsed.ok);
  const { facts } = await playStory(LINES, 'lww');
  const results = parsed.lesson.task.rules.map((rule) => resultWords(rule.claim, facts));
  expect(results.join('').replaceAll(/[*`]/gu, '')).toBe(words);
});
