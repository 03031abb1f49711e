import fc from 'fast-check';
import { assert, expect, test } from 'vitest';
import { edited, lessonNumbered, shipped } from '../testkit/shipped.ts';
import { parseLesson, parseStoredLesson } from './parse-lesson.ts';
import { plainText } from '../format/prose.ts';

const { text, lesson } = lessonNumbered(3);

test('a lesson has its steps, question, task, tables and DAG', () => {
  expect(lesson).toMatchObject({
    id: 'one-trip-two-prices',
    minutes: 8,
    task: { step: 7, mayChange: ['level', 'cleo'] },
  });
  expect(lesson.steps[2]).toMatchObject({
    title: [{ children: [{ text: 'Back in time' }] }],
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
  [/^## /gmu, '  ##'],
  [/^- \[ \] /gmu, '-[]'],
  [/^~~~~/gmu, '\t~~~~'],
  [/^(?=\d\. )/gmu, '     '],
  [/^goal: "(.*)"/gmu, 'goal:$1'],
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
  ['12\n\n  Newer', '12\nNewer', 'Add an indented line'],
  ['program level, cleo', 'program level, clea', 'Choose from level, order, ann, cleo'],
  ['maybe push price', 'maybe settle', 'cannot be read'],
  ['minutes: 8', 'minutes: [8]', 'must be a string'],
  ['minutes: 8', '- minutes', 'not valid YAML'],
  ['This time', '![A map](map.png) This time', 'no images'],
  ['This time', 'This[^1] time', 'no footnotes'],
  ['This time', 'This <!-- time', 'comment would be shown'],
  ['maybe push price', 'maybe push price → 3', 'Remove "→"'],
  ['never cleo', 'seldom cleo', 'never, always or sometimes'],
  ['never cleo price=', 'never cleo price==', 'RUN KEY=VALUE'],
  ['| yes | no |', '| maybe | no |', '"no, both kept"'],
  ['| yes | no |', '| yes |', '6 cells'],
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

function lessonOf(file: string) {
  const parsed = parseLesson(file);
  assert(parsed.ok, JSON.stringify(parsed));
  return parsed.lesson;
}

/** A lesson without its line numbers. */
const meaningOf = (file: string): string =>
  JSON.stringify(lessonOf(file), (key, value: unknown) => (/lineNumber/iu.test(key) ? 0 : value));

/** Applies a change to everything but the head and the blocks. */
const inProse = (change: (prose: string) => string) => (file: string) =>
  file
    .split(/(^---\n[^]*?^---$|^```[^]*?^```$)/mu)
    .map((part, index) => (index % 2 === 0 ? change(part) : part))
    .join('');

const wrapped = (width: number) =>
  inProse((prose) =>
    prose.replaceAll(/^(- \[.\] | {2}|)[^\s#|].*/gmu, (line, start: string) => {
      const lines = [start];
      for (const word of line.slice(start.length).match(/(?:`[^`]*`|\S)+(?: [\d+-]\S*)*/gu)!) {
        const last = lines.pop()!;
        if (last.length + word.length <= width) lines.push(`${last}${word} `);
        else lines.push(last, `${' '.repeat(start.length)}${word} `);
      }
      return lines.map((each) => each.trimEnd()).join('\n');
    }),
  );

const withTightAnswers = (file: string) => file.replaceAll(/^(- \[.*)\n\n(.*)\n\n/gmu, '$1\n$2\n');

test.each<[string, (file: string) => string]>([
  ['wrapped at 40', wrapped(40)],
  ['wrapped at 80', wrapped(80)],
  ['with each reason directly below its answer', withTightAnswers],
  [
    'with underlined headings',
    inProse((prose) => prose.replaceAll(/^## (\d)\.(.*)/gmu, '$1\\.$2\n---')),
  ],
  ['with long notes', (file) => file.replaceAll(/^- \[.*/gmu, '$& <!-- it is\n  11 -->')],
  ['with underscores', inProse((prose) => prose.replaceAll('**', '__'))],
  ['with escapes', inProse((prose) => prose.replaceAll(/\?|\[(?=.\])/gu, '\\$&'))],
  ['with bare tables', (file) => file.replaceAll(/^\| ?| ?\|$/gmu, '')],
  ['with tables without dashes', (file) => file.replaceAll(/^\|---.*\n/gmu, '')],
  [
    'with notes',
    inProse((prose) => prose.replaceAll(/^(?:## |- \[).*/gmu, '$& <!-- it is 11 -->')),
  ],
  [
    'with hidden parts',
    (file) => file.replaceAll(/^## |^- \[x/gmu, '<!--\n## 1. No\n\n- [x] No\n-->\n$&'),
  ],
  ['with a folded goal', (file) => file.replace(/^goal: "?(.*?)"?$/mu, 'goal: >-\n  $1')],
  [
    'with more in the head',
    (file) => file.replace(/^minutes: .*/mu, '$& # or 10\ntags:\n- a\nby:\n  id: 1'),
  ],
])('the lessons mean the same %s', (_name, rewrite) => {
  for (const file of shipped) expect(meaningOf(rewrite(file.text))).toBe(meaningOf(file.text));
});

test('answers that a formatter has joined with their reasons are refused, unless they are stored', () => {
  for (const file of shipped) {
    const joined = wrapped(80)(file.text.replaceAll(/^(- \[.*)\n\n {2}/gmu, '$1 '));
    const line = joined.split('\n').findIndex((each) => each.startsWith('- [')) + 1;
    expect(parseLesson(joined)).toMatchObject({ ok: false, problems: { 0: { line } } });
  }
  const joined = wrapped(80)(text.replaceAll(/^(- \[.*)\n\n {2}/gmu, '$1 '));
  expect(parseStoredLesson(joined).ok).toBe(true);
});

test('a stored lesson opens although a comment hides its right answer', () => {
  const hidden = text.replace(/^- \[x\].*\n\n.*/mu, '<!--\n$&\n-->');
  expect([parseLesson(hidden).ok, parseStoredLesson(hidden).ok]).toEqual([false, true]);
});

test.each([
  ["'Ann''s ferry'", "Ann's ferry"],
  ['"The \\"ferry\\"" # for now', 'The "ferry"'],
  ['The ferry # for now', 'The ferry'],
  ['The\n  ferry', 'The ferry'],
  ['1.10', '1.10'],
  ['Ferry #2', 'Ferry #2'],
  ['Ferry: a story', 'Ferry: a story'],
  ['[Draft] Ferry', '[Draft] Ferry'],
  ['"The" ferry', '"The" ferry'],
])('the title %j is %j', (written, title) => {
  expect(lessonOf(text.replace(/^title: .*/mu, `title: ${written}`)).title).toBe(title);
});

const proseOf = (markdown: string) =>
  lessonOf(text.replace(/## Reveal\n[^#]*/u, () => `## Reveal\n${markdown}\n\n`)).reveal;
const plain = (each: string) => ({ kind: 'text', text: each });
const paragraph = (...children: object[]) => ({ kind: 'paragraph', children });

test('prose has bold, italic, code and lists', () => {
  expect(proseOf('**a *b***\n*c `*`*\n- d\n  e\n- _f_\n  3. g\n\n  3. h')).toEqual([
    paragraph(
      { kind: 'bold', children: [plain('a '), { kind: 'italic', children: [plain('b')] }] },
      plain(' '),
      { kind: 'italic', children: [plain('c '), { kind: 'code', text: '*' }] },
    ),
    {
      kind: 'list',
      items: [
        [paragraph(plain('d e'))],
        [
          paragraph({ kind: 'italic', children: [plain('f')] }, plain(' 3. g')),
          { kind: 'list', start: 3, items: [[paragraph(plain('h'))]] },
        ],
      ],
    },
  ]);
});

test('prose has headings, tables, quotes and links', () => {
  expect(
    proseOf('### Immediately\n| a | b |\n|-|-:|\n| 1\\|2 | &lt; |\n> [c][d]\n\n[d]: /lab'),
  ).toEqual([
    { kind: 'heading', depth: 3, children: [plain('Immediately')] },
    {
      kind: 'table',
      alignments: ['left', 'right'],
      rows: [
        [[plain('a')], [plain('b')]],
        [[plain('1|2')], [plain('<')]],
      ],
    },
    { kind: 'quote', prose: [paragraph({ kind: 'link', href: '/lab', children: [plain('c')] })] },
  ]);
});

test.each([
  ['HTML', '<div><b>x</b>'],
  ['a link to a script', '[a](javascript:b) [c](data:text/html,d)'],
  ['a lone mark', '2 * 3 * 4 in snake_case_name'],
  ['a long row of open marks', '*a '.repeat(15_000).trim()],
])('%s stays text', (_name, markdown) => {
  expect(proseOf(markdown)).toEqual([paragraph(plain(markdown))]);
});

test('HTML gets a warning at its line', () => {
  const { text: file, line } = edited(text, 'This time', '<b>This</b> time');
  expect(parseLesson(file)).toMatchObject({ ok: true, warnings: [{ line }] });
});

test('marks may be nested to any depth', () => {
  expect(plainText(proseOf(`${'*'.repeat(20_000)}a${'*'.repeat(20_000)}`))).toBe('a');
});

test('combining marks are normalised 30 at a time, because sorting a long run is quadratic', () => {
  expect(plainText(proseOf('e\u0301\u0316'))).toBe('\u00E9\u0316');
  const run = `x${'\u0301'.repeat(30)}${'\u0316'.repeat(30)}`;
  expect(plainText(proseOf(run))).toBe(run);
});
