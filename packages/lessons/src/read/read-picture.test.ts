import { assert, expect, test } from 'vitest';
import { checkStory } from '../check/check-story.ts';
import { Findings } from '../check/findings.ts';
import { storiesOf } from '../format/stories.ts';
import { edited, lessonNumbered } from '../testkit/shipped.ts';
import { parseLecture } from './parse-lecture.ts';
import { parseLesson } from './parse-lesson.ts';

const { text } = lessonNumbered(15);
const lectureOf = (slide: string) =>
  parseLecture(`---\nlecture: own\ntitle: Own\n---\n\n## Part\n\n### Item\n\n${slide}\n`);

test.each([
  ['Architecture labels, 3', { name: 'architecture', messageCount: 3, hasLabels: true }],
  ['replicas Likes', { name: 'replicas', key: 'Likes' }],
  ['laws', { name: 'laws', operation: 'add', waitsForChoice: true }],
  ['laws join', { name: 'laws' }],
  ['composition LAMBDA', { name: 'composition', part: 'lambda' }],
])('a step reads "picture %s"', (words, picture) => {
  const file = edited(text, 'picture composition', `picture ${words}`);
  const parsed = parseLesson(file.text);
  assert(parsed.ok);
  expect(parsed.lesson.steps[5]?.picture).toEqual({ ...picture, lineNumber: file.line });
});

test.each([
  ['picture', 'has no name'],
  ['picture lattice', 'There is no picture "lattice"'],
  ['picture laws multiply', 'one of join, add, average, overwrite'],
  ['picture architecture 1 2', 'a number of messages'],
  ['picture laws\nx=1', 'is empty'],
  ['picture laws\n```\n```picture laws', 'one picture'],
  ['picture laws\n```\n```versions ticket', 'would hide this block'],
  ['rule\nnever ann restarted', 'has no task'],
])('a step refuses %j', (block, detail) => {
  expect(parseLesson(text.replace('picture composition', block))).toMatchObject({
    problems: [{ detail: expect.stringContaining(detail) }],
  });
});

test.each([
  ['architecture 2', 'architecture 9', 'The call has 8 messages'],
  ['architecture 2', 'replicas', 'Add "replicate KEY"'],
  ['ann.measure@A', 'ann.measure@B', 'two functions on two workers'],
])('the check refuses %j as %j', async (from, to, detail) => {
  const changed = text.replace(from, to);
  const parsed = parseLesson(changed);
  assert(parsed.ok);
  const findings = new Findings(changed);
  await checkStory(storiesOf(parsed.lesson)[0]!, findings);
  expect(findings.problems[0]?.detail).toContain(detail);
});

test.each([
  [
    'Text\n\n```picture composition published\n```',
    { prose: [{ kind: 'paragraph' }], picture: { part: 'published' } },
  ],
  [
    '```picture replicas\ninit k=1\nreplicate k\n```',
    { prose: [], story: ['init k=1', 'replicate k'] },
  ],
  ['```picture\no--o\n```', { prose: [{ kind: 'listing', text: 'o--o' }] }],
])('a slide reads %j', (slide, expected) => {
  expect(lectureOf(slide)).toMatchObject({ lecture: { items: [{ slides: [expected] }] } });
});

test.each([
  ['```picture architecture\n```', 'draws a story'],
  ['```picture lattice\n```', 'There is no picture'],
])('a slide refuses %j', (slide, detail) => {
  expect(lectureOf(slide)).toMatchObject({
    problems: [{ detail: expect.stringContaining(detail) }],
  });
});
