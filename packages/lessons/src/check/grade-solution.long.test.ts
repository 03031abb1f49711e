import fc from 'fast-check';
import { expect, test } from 'vitest';
import { applySolution, canonicalSolution } from '../solution/apply-solution.ts';
import { formatSolutionList, parseSolutionList } from '../solution/solution-list.ts';
import { lessonNumbered, shipped } from '../testkit/shipped.ts';
import { gradeSolution } from './grade-solution.ts';

const taskOf = (number: number) => lessonNumbered(number).lesson.task;
const played = new Map();
const grade = (number: number, lines: string) =>
  gradeSolution(taskOf(number), lines.replaceAll('; ', '\n'), { played });

test.each([
  [12, 'ann.restrict@A get audience', ['ann']],
  [12, 'level causal-cut; eve.help@A put photo=harbour', ['eve']],
  [12, 'cleo after ann-later; cleo continues ann', ['order', 'session of cleo']],
  [12, 'shape ann: a>b', ['ann']],
  [12, 'init audience=family', ['setup']],
  [12, 'maybe cleo.ask@C get photo', ['setup']],
  [6, 'clock B +90min', ['setup']],
  [1, 'warm A:ferry', ['setup']],
])('lesson %i does not allow %j', async (number, solution, fixed) => {
  expect(await grade(number, solution)).toMatchObject({ verdict: 'not-allowed', fixed });
});

test.each([
  [12, '# Tern; I would use causal', 'Line 2: "I would'],
  [12, 'level casual', 'Use one of lww'],
  [12, 'causal cut', 'Write "level causal-cut"'],
  [11, 'level serializable', 'to be solved without serializable'],
  [4, 'count aboard 1', '"ann.count@A count aboard 1"'],
  [12, 'level causal; level causal-cut', 'Keep one'],
  [12, 'cleo.ask@C read audience', 'get'],
  [12, 'cleo.ask@C get audience &', 'Remove "&"'],
  [11, 'ben after ann; ann after ben', 'wait for itself'],
  [11, 'ben continues anne', 'anne'],
])('lesson %i cannot read %j', async (number, solution, reason) => {
  expect(await grade(number, solution)).toEqual({
    verdict: 'unreadable',
    reason: expect.stringContaining(reason),
  });
});

test.each([
  [12, '', 'broken'],
  [10, 'cleo.reserve@A count taken 1; cleo.reserve@A flush', 'broken'],
  [10, 'cleo.reserve@A put seat-7=cleo; cleo.reserve@A flush', 'holds'],
  [10, 'cleo.ask@A get price; cleo.reserve@C count taken 1; cleo.reserve@C flush', 'broken'],
  [1, 'dan.read@B get other; cleo.read@C get other', 'never-happens'],
  [2, 'reload.read@B fail', 'never-happens'],
  [2, 'reload.read@b get Ferry', 'broken'],
  [3, 'cleo.quote@A get price; cleo.bill@B get price; cleo.bill@B get price', 'broken'],
  [6, 'level causal; ben.close@B put gate=ajar', 'never-happens'],
  [7, 'cleo.answer@C get answer', 'never-happens'],
  [9, 'dan.check@D get books', 'never-happens'],
  [
    10,
    'cleo.r@A put seat-7=cleo; cleo.r@A count taken 1; cleo.r@A flush; cleo.r@A get price',
    'broken',
  ],
  [12, 'cleo.ask@C get audience', 'never-happens'],
  [12, 'cleo.show@D get photo', 'never-happens'],
])('lesson %i is not solved by %j', async (number, solution, verdict) => {
  expect(await grade(number, solution)).toMatchObject({ verdict });
});

test.each([
  [4, 'ann.count@A put aboard=2; ben.count@B get aboard'],
  [2, 'reload.read@B put ferry=9; reload.read@B get ferry'],
  [2, 'reload.read@C get ferry'],
  [12, 'cleo.show@C get photo; cleo.ask@C get audience'],
])('lesson %i sees through %j', async (number, solution) => {
  expect(await grade(number, solution)).toMatchObject({ verdict: 'broken' });
});

test('an honest solution that is no try holds without remarks', async () => {
  const result = await grade(
    4,
    'Level: Causal cut; ann.count@B count aboard +1; ben.add@B count aboard 1',
  );
  expect(result).toEqual({
    verdict: 'holds',
    level: 'causal-cut',
    ways: 6,
    waysTotal: 6,
    scope: expect.stringContaining('caches on worker B. Variants: Nobody comes'),
  });
});

const tries = shipped.flatMap(({ lesson: { task } }) =>
  task === undefined ? [] : task.tries.map(({ lines }) => ({ task, lines })),
);
const habits: ((line: string) => string)[] = [
  (line) => (line.includes('books=') ? line : line.toUpperCase()),
  (line) => line.replaceAll(/[@=+]/gu, ' $& '),
  (line) => line.replaceAll('-', '–'),
  (line) => `${line} -> 10`,
  (line) => `${line} # my idea`,
  (line) => `- ${line}`,
  (line) => line.replaceAll(' ', '\u00A0\t'),
  (line) => `\uFEFF\`\`\`\n  ${line}\r\n\r`,
];

test('sloppy typing gives the same solution', () => {
  fc.assert(
    fc.property(fc.constantFrom(...tries), fc.subarray(habits), ({ task, lines }, chosen) => {
      const typed = lines.map((line) => chosen.reduce((each, habit) => habit(each), line));
      expect(canonicalSolution(task, typed.join('\n'))).toBe(lines.join('\n'));
    }),
    { numRuns: 300 },
  );
});

test('the whole edited program, with its runs in any order, equals its changed lines', () => {
  for (const { task, lines } of tries) {
    const applied = applySolution(task, lines.join('\n'));
    if (applied.verdict !== 'allowed') throw new Error(applied.reason);
    const byRun = applied.lines.toSorted((a, b) => b.charCodeAt(0) - a.charCodeAt(0));
    const whole = [...byRun, `level ${applied.level}`].join('\n');
    expect(canonicalSolution(task, whole)).toBe(lines.join('\n'));
    expect(applySolution(task, whole)).toEqual(applied);
  }
});

test('an exported list returns each solution unchanged, whatever it contains', () => {
  const solution = fc.string({ unit: fc.constantFrom('\n', '\r', ' ', '## ', '#', 'Tern') });
  fc.assert(
    fc.property(fc.array(fc.record({ name: fc.string(), solution })), (solutions) => {
      expect(parseSolutionList(formatSolutionList('x', solutions))).toEqual({
        lessonId: 'x',
        solutions,
      });
    }),
  );
});

test.each<[string, (list: string) => string]>([
  ['spaces at the ends of its lines', (list) => list.replaceAll('\n', ' \n')],
  ['a title above it', (list) => `\nWeek 3\n${list}`],
  ['other line ends', (list) => list.replaceAll('\n', '\r')],
])('an exported list with %s keeps its people apart', (_name, edit) => {
  const solutions = ['Ann', 'Ben'].map((name) => ({ name, solution: 'level causal' }));
  expect(parseSolutionList(edit(formatSolutionList('x', solutions)))).toMatchObject({
    lessonId: 'x',
    solutions: { length: 2 },
  });
});
