import { analyzeFunction } from '@stormglass/functions/source';
import { assert, expect, test } from 'vitest';
import { parseLesson } from '../read/parse-lesson.ts';
import { isSolved } from '../solution/grade.ts';
import { edited, lessonNumbered } from '../testkit/shipped.ts';
import { grade, honestSolutions, taskOf, textOf } from '../testkit/solutions.ts';
import { checkLesson } from './check-lesson.ts';
import { gradeSolution } from './grade-solution.ts';

const withoutVariants = (number: number) =>
  lessonNumbered(number).text.replace(/## Variants\n[^]*?(?=## Tries)/u, '');

test.each([
  [2, 'reload@B put ferry=9, get ferry', "Reload changes ferry, which is not Reload's job."],
  [4, 'ann@A put aboard=2; ben@B put aboard=2', 'Ann writes the total instead of counting.'],
  [
    4,
    'ann@A count aboard 1, count aboard 1; ben@B get aboard',
    'Ann adds to aboard more often than the task asks.',
  ],
  [
    4,
    'ann@A count aboard 2; ben@B count aboard 0',
    'Ann adds another amount to aboard than the task asks.',
  ],
  [
    9,
    'cleo@A put books=0-and-0; dan@D get books',
    'Cleo writes books=0-and-0, which the task does not ask for.',
  ],
  [11, 'ben@B get ann-stays', 'Ben no longer writes anything.'],
  [
    11,
    'ben@B get ann-stays, put ben-stays=no if ann-stays=maybe',
    'Alone, Ben leaves ben-stays=yes; in the task, Ben leaves ben-stays=no.',
  ],
  [
    11,
    'level causal; ben continues ann; ann@A put ann-stays=no',
    'Alone and starting from ben-stays=no, Ann leaves ann-stays=no; in the task, Ann leaves ann-stays=yes.',
  ],
])('without variants, lesson %i has a remark on %j', async (number, solution, remark) => {
  const parsed = parseLesson(withoutVariants(number));
  assert(parsed.ok);
  const result = await grade(parsed.lesson.task, solution);
  expect(result).toMatchObject({ verdict: 'holds', remarks: expect.arrayContaining([remark]) });
  expect(isSolved(result)).toBe(false);
});

/** The lessons whose searches are short. */
const SHORT = new Set([1, 2, 4, 5, 6, 11]);

test.each(honestSolutions.filter(([number]) => SHORT.has(number)))(
  'without variants, lesson %i is still solved by %j',
  async (number, solution) => {
    const result = await grade({ ...taskOf(number), variants: [] }, solution);
    expect(result).toMatchObject({ scope: expect.stringContaining('has no variants') });
    expect(isSolved(result)).toBe(true);
  },
);

test('leaving a worker with a wrong clock is remarked', async () => {
  const task = { ...taskOf(6), mayChange: [...taskOf(6).mayChange, 'ann'] };
  expect(await grade(task, 'ann@E put gate=open')).toMatchObject({
    remarks: ['Nothing runs on the worker that "clock A +60min" is about.'],
  });
});

test('a lesson without variants whose right try needs an empty cache is still true', async () => {
  expect(await checkLesson(withoutVariants(5), { analyzeFunction })).toMatchObject({
    problems: [],
    warnings: [{ detail: expect.stringContaining('no variants') }],
    assumptions: [expect.stringContaining('sign')],
  });
});

test.each([
  ['without ben', 'without bob', 'no run "bob"'],
  ['without ben', 'ann.count@A get aboard', 'a run that a solution may change'],
  ['without ben', 'level causal', 'cannot set the level'],
  ['init aboard=10\nalways', 'init aboard\nalways', 'cannot be read'],
  ['always stored aboard=12', 'always stored abord=12', 'the key "abord"'],
  [
    'variant Ten are aboard already\ninit aboard=10\nalways stored aboard=12',
    'variant Ten',
    'no rule',
  ],
])('in a variant, %j written as %j is found', async (from, to, detail) => {
  const { text, line } = edited(lessonNumbered(4).text, from, to);
  const { problems } = await checkLesson(text, { analyzeFunction });
  expect(problems).toContainEqual({ line, detail: expect.stringContaining(detail) });
});

test('a search stops at its limit, and continues without playing an interleaving again', async () => {
  const played = new Map();
  const search = (interleavingsMax: number) =>
    gradeSolution(taskOf(4), textOf('ann@E count aboard 1; ben@F count aboard 1'), {
      interleavingsMax,
      played,
    });
  expect(await search(4)).toMatchObject({
    verdict: 'unreadable',
    stoppedAt: { ways: 4, waysTotal: 6 },
  });
  const before = [...played.values()];
  expect(await search(8)).toMatchObject({ verdict: 'holds', ways: 6 });
  expect([...played.values()].filter((facts) => !before.includes(facts))).toHaveLength(2);
});
