import fc from 'fast-check';
import { expect, test } from 'vitest';
import { edited, lessonNumbered, shipped } from '../testkit/shipped.ts';
import { parseLesson } from './parse-lesson.ts';
import { parseInline, parseProse, plainText } from './prose.ts';

const { text, lesson } = lessonNumbered(3);

test('a lesson has its steps, question, task, tables and DAG', () => {
  expect(lesson).toMatchObject({
    id: 'one-trip-two-prices',
    minutes: 8,
    task: { step: 7, mayChange: ['level', 'cleo'] },
  });
  expect(lesson.steps[2]).toMatchObject({
    title: 'Back in time',
    story: [{ lines: [{ line: 'cleo.quote@A get price', gives: '12' }, { gives: '10' }] }],
  });
  const question = lesson.steps[4]!;
  expect(question.answers?.map(({ isRight }) => isRight)).toEqual([false, true, false]);
  expect(plainText(question.prose)).toMatch(/^This time .* What does the bill say\?$/u);
  expect(lesson.where.map(({ verdicts }) => verdicts.causal)).toEqual(['no', 'yes']);
  expect(lesson.dag?.edges).toEqual([{ from: 'quote', to: 'bill', parameter: 'quoted' }]);
});

const habits: readonly (readonly [RegExp, string])[] = [
  [/ → /gu, '->'],
  [/ get /gu, '\tget\u00A0 '],
  [/^(init \S+)=/gmu, '  $1 = '],
  [/^ {2}(?=[A-Z])/gmu, '\t'],
  [/^- \[x\]/gmu, '* [X]'],
  [/^title: (.*)/gmu, 'Title:"$1"'],
  [/new lww/gu, 'new Last writer wins'],
  [/^```/gmu, '~~~~'],
  [/\|---/gu, '| :-: '],
  [/\n$/gu, ''],
  [/\n/gu, ' \t\n'],
  [/^/gu, '\uFEFF'],
];

test('the habits of editors and typists do not change a lesson', () => {
  fc.assert(
    fc.property(
      fc.constantFrom(...shipped),
      fc.subarray([...habits]),
      fc.constantFrom('\n', '\r\n', '\r'),
      (file, chosen, lineEnd) => {
        const saved = chosen.reduce((each, [from, to]) => each.replaceAll(from, to), file.text);
        expect(parseLesson(saved.replaceAll('\n', lineEnd))).toEqual({
          ok: true,
          lesson: file.lesson,
        });
      },
    ),
  );
});

test.each([
  ['---\n', '', 'Begin with id'],
  ['minutes: 8', 'minutes: eight', 'a whole number'],
  ['id: one', 'id: ../one', 'small letters'],
  ['## 3. Back', '## 4. Back', 'Number this step 3'],
  ['## Hints', '## Hint', 'use one of: Tries, Hints'],
  ['## Hints\n', '## Hints\n1. More', 'a list of three'],
  ['schedule new lww', 'schedule', 'schedule new LEVEL'],
  ['schedule new causal', 'schedule causal', 'schedule new LEVEL'],
  ['new causal', 'new casual', 'Use one of lww'],
  ['```again', '```agian', 'Use one of schedule, again'],
  ['```again', '```wrong', 'under "## Tries"'],
  ['new lww\ninit price=10\nwarm B:price\n```', 'new lww', 'not closed'],
  ['- [ ] The run', '- [x] The run', 'exactly one'],
  ['12\n  Newer', '12\nNewer', 'Add an indented line'],
  ['program level, cleo', 'program level, clea', 'Choose from level, order, ann, cleo'],
  ['maybe push price', 'maybe push price → 3', 'Remove "→"'],
  ['never cleo', 'seldom cleo', 'never, always or sometimes'],
  ['never cleo price=', 'never cleo price==', 'RUN KEY=VALUE'],
  ['| yes | no |', '| maybe | no |', '"no, both kept"'],
  ['| yes | no |', '| yes |', '5 cells'],
  ['| Causal |', '| Causal cut |', 'each level one column'],
  ['quote > bill.quoted', 'quote > bill', 'a > b.parameter'],
  ['quote > bill', 'quote > pay', 'Add a "js" block'],
  ['js raise', 'js bill', 'Rename one'],
])('%j written as %j names its line and the remedy', (from, to, remedy) => {
  const { text: wrong, line } = edited(text, from, to);
  expect(parseLesson(wrong)).toEqual({
    ok: false,
    problems: [{ line, detail: expect.stringContaining(remedy) }],
  });
});

test('any damage gives a lesson, or problems at lines that exist', () => {
  const lines = text.split('\n');
  const inserted = fc.oneof(fc.constantFrom(...lines), fc.string({ unit: 'binary' }));
  const splices = fc.array(fc.tuple(fc.nat(lines.length), fc.nat(30), inserted), { maxLength: 4 });
  fc.assert(
    fc.property(splices, (all) => {
      const damaged = all.reduce((each, splice) => each.toSpliced(...splice), lines).join('\n');
      const parsed = parseLesson(damaged);
      if (parsed.ok) return true;
      const count = damaged.split(/[\r\n\u2028\u2029]/u).length;
      return (
        parsed.problems.length > 0 &&
        parsed.problems.every(({ line }) => line >= 1 && line <= count)
      );
    }),
    { numRuns: 300 },
  );
});

const plain = (each: string) => ({ kind: 'text', text: each });

test('prose has bold, italic, code and lists', () => {
  expect(parseProse('**a *b***\n*c `*`*\n- d\n  e\n- _f_')).toEqual([
    {
      kind: 'paragraph',
      children: [
        { kind: 'bold', children: [plain('a '), { kind: 'italic', children: [plain('b')] }] },
        plain(' '),
        { kind: 'italic', children: [plain('c '), { kind: 'code', text: '*' }] },
      ],
    },
    {
      kind: 'list',
      isOrdered: false,
      items: [[plain('d e')], [{ kind: 'italic', children: [plain('f')] }]],
    },
  ]);
});

test.each([
  ['HTML', '<b>x</b> &amp;'],
  ['a link or an image', '[a](b) ![c](d.png)'],
  ['a lone mark', '2 * 3 * 4 in snake_case_name'],
  ['a long row of open marks', '*a '.repeat(20_000)],
])('%s stays text', (_name, markdown) => {
  expect(parseInline(markdown)).toEqual([plain(markdown)]);
});

test('combining marks are normalised 30 at a time, because sorting a long run is quadratic', () => {
  expect(plainText(parseProse('e\u0301\u0316'))).toBe('\u00E9\u0316');
  const run = `x${'\u0301'.repeat(30)}${'\u0316'.repeat(30)}`;
  expect(plainText(parseProse(run))).toBe(run);
});
