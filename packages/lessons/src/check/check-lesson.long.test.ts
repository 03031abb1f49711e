import { analyzeFunction } from '@stormglass/functions/source';
import { expect, test } from 'vitest';
import { edited, lessonNumbered } from '../testkit/shipped.ts';
import { checkLesson } from './check-lesson.ts';

const problemsOf = async (text: string, ordinaryRuns = 0) =>
  (await checkLesson(text, { analyzeFunction, ordinaryRuns })).problems;

// Lesson 4 has the fewest interleavings. Claims are added here, and one `again` is enough.
const text = lessonNumbered(4)
  .text.replace(/```again serializable[^`]+```\n/u, '')
  .replace('→ 12\n', '$&→ stored aboard=12\n')
  .replace('→ 11|11\n', '$&→ stored aboard=11|11\n');

const falsifiers: readonly (readonly [RegExp, string])[] = [
  [/(?<= → ).+/gu, '7'],
  [/(?<=^→ .*)=/gmu, '!='],
  [/(?<=\| )(?:yes|no, both kept)/gu, 'no'],
  [/(?<=```)wrong/gu, 'right'],
  [/(?<=```)right/gu, 'wrong'],
];
const lies = falsifiers.flatMap(([pattern, lie]) =>
  [...text.matchAll(pattern)].map(({ 0: truth, index }) => ({
    line: text.slice(0, index).split('\n').length,
    lie,
    file: text.slice(0, index) + lie + text.slice(index + truth.length),
  })),
);

test('the lesson is true before each of its statements is falsified', async () => {
  expect(await problemsOf(text)).toEqual([]);
  expect(lies).toHaveLength(17);
});

test.each(lies)('$lie in line $line is found there, and nowhere else', async ({ file, line }) => {
  const problems = (await problemsOf(file)).filter(
    ({ detail }) => !detail.includes('needs one right'),
  );
  expect(new Set(problems.map((each) => each.line))).toEqual(new Set([line]));
});

test.each([
  [
    'causal-cut\ncleo.total@C all aboard → 11|11',
    'causal-cut',
    'Add "cleo.total@C all aboard → 11|11"',
  ],
  ['→ stored aboard=11|11', 'ann.count@A get aboard → 10', 'as at lww'],
  ['→ stored aboard=11|11', 'eve.count@A get aboard → 10', 'has no read'],
  ['init aboard=10', 'init aboard=10 → 10', 'reads nothing'],
  ['ben.count@B get aboard → 10', 'ben.count@B read aboard → 10', 'cannot be read'],
  ['ben.count@B get aboard\n', 'ben.count@B read aboard\n', 'cannot be read'],
  ['ann.count@A count aboard 1\n```', 'ann.count@A count aboard\n```', 'count KEY NUMBER'],
  ['always stored', 'never anne aboard=3\nalways stored', 'no run "anne"'],
  ['always stored', 'never ann aboard=ten\nalways stored', 'the value "ten"'],
  ['```\n\n| Last', 'cleo.total@C all aboard → 9\n```\n\n| Last', 'states no values'],
  ['always stored', 'never ann abord=3\nalways stored', 'the key "abord"'],
  ['for Ann only\n', 'for Ann only\nben after ann\n', 'changes order'],
  [
    /level, ann, ben\n[^`]+/u.exec(text)![0],
    'level, ann, ben\nann@A count aboard 1\nben@B count aboard 1\n',
    'Leave something to repair',
  ],
  ['Two gangways\n', `Two gangways\n${'word '.repeat(60)}`, 'Shorten it to 75'],
  ['return people;', 'return people +;', 'Unexpected'],
  ['dag gangway\ncount', 'dag gangway\ntotal > count.persons', 'persons'],
])('%j written as %j is found', async (from, to, detail) => {
  const { text: wrong, line } = edited(text, from, to);
  expect(await problemsOf(wrong)).toContainEqual({ line, detail: expect.stringContaining(detail) });
});

test('ordinary runs refute a try that holds only because the search delivers no update', async () => {
  const { text: wrong, line } = edited(
    lessonNumbered(3)
      .text.replace(
        'maybe warm B:price\nmaybe push price',
        'warm A:price\nmaybe warm B:price\ncleo after ann',
      )
      .replace('sometimes cleo', 'always cleo'),
    'right Read once',
    'right Read only once',
  );
  expect((await problemsOf(wrong)).map((each) => each.line)).not.toContain(line);
  expect(await problemsOf(wrong, 10)).toContainEqual({
    line,
    detail: expect.stringContaining('of 10 ordinary runs'),
  });
});
