import { plainText } from '@stormglass/lessons';
import { parseLesson } from '@stormglass/lessons/read';
import { assert, expect, test } from 'vitest';
import { lessonText } from '../testkit/lesson-text.ts';
import { slideWordsOf } from './slide-words.ts';

function wordsOf(id: string, step: number, { isTold = false, isOver = false } = {}) {
  const parsed = parseLesson(lessonText(id));
  assert(parsed.ok);
  const { headline, prose } = slideWordsOf(parsed.lesson.steps[step - 1]!, isTold, isOver);
  return [typeof headline === 'string' ? headline : plainText(headline), plainText(prose).trim()];
}

test('a vote has its question as the headline, and its premise as the text', () => {
  expect(wordsOf('word-of-mouth', 4)).toEqual([
    'At the level Causal, can worker D know that its weather is too old?',
    'Dan never reads ferry, and Cleo never read weather.',
  ]);
});

test('a told question keeps its premise, and gets its answer after its events', () => {
  const [headline, premise = ''] = wordsOf('likes-in-any-order', 5, { isTold: true });
  const [, whole = ''] = wordsOf('likes-in-any-order', 5, { isTold: true, isOver: true });
  expect(headline).toBe('The same news twice');
  expect(premise).toContain('reaches s2 again');
  expect(premise).not.toContain('13');
  expect(whole.startsWith(premise)).toBe(true);
  expect(whole).toContain('13.');
});
