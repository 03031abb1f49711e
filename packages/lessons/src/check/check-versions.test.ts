import { expect, test } from 'vitest';
import { storiesOf } from '../format/stories.ts';
import { parseLesson } from '../read/parse-lesson.ts';
import { lessonNumbered } from '../testkit/shipped.ts';
import { checkStory } from './check-story.ts';
import { Findings } from './findings.ts';

async function problemsOf(text: string): Promise<string[]> {
  const parsed = parseLesson(text);
  if (!parsed.ok) return parsed.problems.map(({ detail }) => detail);
  const findings = new Findings(text);
  await checkStory(storiesOf(parsed.lesson)[0]!, findings);
  return findings.problems.map(({ detail }) => detail);
}

test.each([13, 14])('the versions of lesson %i are true', async (number) => {
  expect(await problemsOf(lessonNumbered(number).text)).toEqual([]);
});

test.each([
  [14, 'south → {A: 3}', 'south → {A: 2}', 'Write "→ {A: 3}".'],
  [14, 'north, east → before', 'north, east → after', 'Write "→ before".'],
  [14, '- [x] Concurrent', '- [x] After all', 'Tick "concurrent".'],
  [14, 'north, east → before', 'north, harbour → before', '0 writes so far'],
  [14, 'north, east → before', 'north, north → before', 'two different writes'],
  [14, 'north, east → before', 'north, east → older', 'is not a comparison'],
  [14, 'versions route', 'versions log', 'has not written "log" yet'],
  [14, 'versions route', 'versions', 'Name one key'],
  [14, 'schedule new causal', 'schedule new lww', 'has a timestamp and no vector'],
  [13, 's1 → A: 1, C: 10', 's1 → C: 11', 'Write "→ A: 1, C: 10".'],
  [13, 's1 → A: 1, C: 10', 's4', '"s4" does not hold likes'],
  [13, 's1 → A: 1, C: 10', 's1, s2 → before', 'is a counter'],
])('lesson %i with %j as %j is refused', async (number, truth, lie, remedy) => {
  const problems = await problemsOf(lessonNumbered(number).text.replace(truth, lie));
  expect(problems).toContainEqual(expect.stringContaining(remedy));
});
