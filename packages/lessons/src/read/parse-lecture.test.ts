import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { builtInLectures, builtInLessons } from '../commands/built-in.ts';
import { isLectureText, minutesOf } from '../format/lecture.ts';
import { missingIn, parseLecture } from './parse-lecture.ts';

const HEAD = '---\nlecture: own\ntitle: Mine\n---\n';
const withItem = (body: string) => `${HEAD}## A part\n### An item (4 min)\n${body}\n`;
const stepCountOf = (id: string) =>
  builtInLessons().find(({ lesson }) => lesson.id === id)?.lesson.steps.length;

function problemsOf(text: string): string[] {
  const parsed = parseLecture(text);
  const problems = parsed.ok ? missingIn(parsed.lecture, stepCountOf) : parsed.problems;
  return problems.map(({ line, detail }) => `${line}: ${detail}`);
}

function itemOf(body: string) {
  const parsed = parseLecture(withItem(body));
  return parsed.ok ? parsed.lecture.items[0] : undefined;
}

test('the built-in lecture takes 50 minutes, and each item has notes and can play', () => {
  const { lecture, text } = builtInLectures()[0]!;
  expect(problemsOf(text)).toEqual([]);
  expect(minutesOf(lecture.items)).toBe(50);
  expect(lecture.items.filter(({ notes }) => notes.length === 0)).toEqual([]);
});

test('the manual’s example is a lecture, and no lesson is one', () => {
  const page = readFileSync(
    new URL('../../../../docs/teaching/lectures.md', import.meta.url),
    'utf8',
  );
  const example = /```markdown\n([^]*?)```/u.exec(page)![1]!;
  expect(isLectureText(example)).toBe(true);
  expect(problemsOf(example)).toEqual([]);
  expect(builtInLessons().filter(({ text }) => isLectureText(text))).toEqual([]);
});

test.each([
  ['/learn/a?step=1-3,5&told=1', { kind: 'lesson', id: 'a', steps: [1, 2, 3, 5], isTold: true }],
  ['/learn/a?against=causal&why=1', { against: 'causal', why: true, isTold: false }],
  ['https://example.org/proxy/learn?buy=1', { kind: 'round' }],
  ['/lab#example=deposit&many=12', { kind: 'lab', hash: '#example=deposit&many=12' }],
  ['/d/shop/live', { kind: 'live', dag: 'shop' }],
])('%s is played', (href, link) => {
  expect(itemOf(`[Go](${href})`)).toMatchObject({ minutes: 4, links: [link], slides: [] });
});

test('a divider ends a slide, also directly below a line, and a link elsewhere is text', () => {
  const item = itemOf('[The paper](https://example.org/paper)\n---\nTwo\n\n---\n\nThree\n\n> Mine');
  expect(item?.links).toEqual([]);
  expect(item?.slides).toHaveLength(3);
  expect(item?.notes).toHaveLength(1);
});

test.each([
  [HEAD, '1: The lecture is empty'],
  [`${HEAD}## A part\n`, '5: The part "A part" has no item'],
  [`${HEAD}### An item\nText\n`, '5: This item belongs to no part'],
  [withItem('> Only a note'), '6: The item "An item (4 min)" is empty'],
  [withItem('[Go](/keys)'), '7: A lecture cannot play "/keys"'],
  [withItem('[Go](/learn/none)'), '6: There is no lesson "none"'],
  [withItem('[Go](/learn/a-cache-hit?step=40)'), 'has no step 40'],
  [withItem('[Go](/learn/a-cache-hit?step=3,2)'), 'do not rise'],
  [withItem('[Go](/lab#example=none)'), '7: The Lab has no example "none"'],
  [withItem('[Go](/lab#example=deposit&many=41)'), '2 to 40 runs'],
  [withItem('[Go](/learn?buy=1)\n\nText'), '9: An item has links or text'],
])('a mistake is named at its line: %#', (text, problem) => {
  expect(problemsOf(text)).toEqual([expect.stringContaining(problem)]);
});

test('a sentence introduces a link that asks for it, and is a slide before any other link', () => {
  const body = 'Ann has read the time.\n\n[Lesson 1](/learn/a-cache-hit?step=4-5)';
  expect(itemOf(body)).toMatchObject({ links: [], slides: [{ prose: { length: 2 } }] });
  expect(itemOf(body.replace('4-5', '4-5&intro=1'))).toMatchObject({
    slides: [],
    links: [{ steps: [4, 5], intro: [{ children: [{ text: 'Ann has read the time.' }] }] }],
  });
});
