/** The table of each step of each shipped lesson shows the reads that the lesson's file states. */
import { plainText } from '@stormglass/lessons';
import { parseLesson } from '@stormglass/lessons/read';
import { playStory } from '@stormglass/lessons/engine';
import { assert, expect, test } from 'vitest';
import { lessonTexts } from '../testkit/lesson-text.ts';
import { rowsOf } from './rows.ts';
import { scriptOf } from './script.ts';

const plain = (markdown: string) => markdown.replaceAll(/[*`]/gu, '');
const lessons = lessonTexts.map((text) => [/^id: (.+)/mu.exec(text)![1], text] as const);

test.each(lessons)('%s', async (_, text) => {
  const parsed = parseLesson(text);
  assert(parsed.ok);
  const steps = text.split(/^## /mu).filter((section) => /^\d+\. /u.test(section));
  expect(parsed.lesson.steps.map(({ title }) => plainText(title))).toEqual(
    steps.map((step) => plain(/^\d+\. (.+)/u.exec(step)![1]!)),
  );
  let statedCount = 0;
  for (const [index, step] of steps.entries()) {
    if (step.includes('```program')) continue;
    const script = { ...scriptOf(parsed.lesson, index + 1, false), picture: undefined };
    if (script.lines.length === 0) continue;
    const levels = [...new Set([script.level, script.against ?? script.level])];
    const stories = await Promise.all(levels.map((level) => playStory(script.lines, level)));
    const reads = rowsOf(stories, script)
      .flatMap(({ cells }) => cells)
      .flatMap((cell) => (cell?.text.includes('reads') ? `${cell.key} ${cell.value}` : []));
    // The table has two levels, so it shows only the first `again`.
    const shown = step.split('```again').slice(0, 2).join('');
    for (const [, key, value] of shown.matchAll(/ (?:get|all) (\S+) +→ ([^|\s]+)/gu)) {
      expect(reads).toContainEqual(expect.stringMatching(new RegExp(`^${key} .*${value}`, 'u')));
      statedCount += 1;
    }
  }
  expect(statedCount).toBeGreaterThan(0);
});
