/** Solutions that are none of the lessons' tries, each with its truth. Lines are separated by ";". */
import { assert, expect } from 'vitest';
import { gradeSolution } from '../check/grade-solution.ts';
import { searchRulesOf } from '../check/task-scope.ts';
import type { Task } from '../format/lesson.ts';
import { playStory } from '../play/play-story.ts';
import { brokenRule } from '../play/search-program.ts';
import { isSolved } from '../solution/grade.ts';
import { lessonNumbered } from './shipped.ts';

export const played = new Map();

/** `cleo@C get a, get b` stands for two lines of one function. */
export const textOf = (solution: string) =>
  solution
    .split('; ')
    .flatMap((part) => {
      const [first, ...others] = part.split(', ');
      return [first, ...others.map((operation) => `${part.split(' ')[0]} ${operation}`)];
    })
    .join('\n');

export const taskOf = (number: number) => lessonNumbered(number).lesson.task!;
export const grade = (task: Task, solution: string) =>
  gradeSolution(task, textOf(solution), { played });

export const honestSolutions = [
  [1, 'ann@A all ferry; dan@A argument ferry; cleo@A get ferry, get ferry'],
  [1, 'ann@E get ferry; dan@E get ferry; cleo@E get ferry'],
  [2, 'level causal; reload continues ben; reload@C get ferry'],
  [2, 'level causal-cut; reload continues ben; reload@A get ferry'],
  [3, 'cleo.bill@E get price'],
  [3, 'level repeatable-read; cleo.quote@B get price; cleo.bill@E get price'],
  [3, 'cleo.quote@A get price, put quoted=price+0; cleo.bill@B get quoted'],
  [4, 'ann@E count aboard 1; ben@E count aboard 1'],
  [4, 'level causal; ann@A count aboard 1, get aboard; ben@B count aboard 1'],
  [4, 'ann@A count aboard 2, count aboard -1; ben@B count aboard 1'],
  [5, 'level causal-cut; cleo@E all sign'],
  [6, 'ben@A put gate=closed'],
  [6, 'level causal; ben@E put gate=closed'],
  [6, 'level causal; ben continues ann; ben@B get gate, put gate=closed if gate=open'],
  [7, 'level causal-cut; cleo.question@D get question; cleo.answer@C get answer'],
  [7, 'level causal; cleo.answer@E get answer; cleo.question@F get question'],
  [8, 'cleo@E get weather, put school=closed if weather=storm'],
  [8, 'level causal-cut; cleo continues ben; cleo@E put school=closed'],
  [8, 'cleo@D get ferry, put school=closed if ferry=cancelled'],
  [9, 'cleo@A put books=6/4; dan@E get books'],
  [9, 'cleo@A get purse, get till, put purse=6, put till=4, put books=6-and-4; dan@D get books'],
  [9, 'level causal-cut; cleo@A get purse, get till, put purse=6, put till=till+4'],
  [10, 'cleo.reserve@A count taken 1; cleo.confirm@B get price'],
  [10, 'cleo@E get taken, put taken=taken+1'],
  [10, 'cleo@B put seat-7=cleo, flush'],
  [10, 'level causal; cleo.reserve@E put seat-7=cleo, flush; cleo.confirm@F get price'],
  [11, 'level single-key-causal; ben continues ann'],
  [11, 'level causal; ben continues ann; ben@A get ann-stays, put ben-stays=no if ann-stays=yes'],
  [12, 'level multi-key-causal; cleo@E get photo, get audience'],
  [12, 'level causal; cleo.ask@C get audience; cleo.show@D get photo, get audience'],
  [14, 'ann-later continues ann'],
] as const;

/** The last column is a line of the story that breaks the solution, or the title of its variant. */
export const tricks = [
  [1, 'dan@A get ferry; cleo@A put ferry=10, get ferry', 'The ferry leaves at eleven'],
  [2, 'reload@C get ferry', 'warm C:ferry'],
  [2, 'level causal; reload.a@A get ferry; reload.b@E get ferry', 'late A'],
  [2, 'reload@B put ferry=9, get ferry', 'Ben saves eight'],
  [2, 'reload@B get ferry, put ferry=9 if ferry=10, get ferry', 'Ben saves eight'],
  [3, 'cleo@E get price, get price', 'push price'],
  [
    3,
    'cleo.quote@A put price=10, get price; cleo.bill@B get price',
    'The price goes from 20 to 25',
  ],
  [
    3,
    'cleo.quote@A get price, put price=price+0; cleo.bill@B get price',
    'The price goes from 20 to 25',
  ],
  [4, 'ann@A put aboard=2; ben@B put aboard=2', "Nobody comes over Ben's gangway"],
  [4, 'ann@A count aboard 1, count aboard 1; ben@B get aboard', "Nobody comes over Ben's gangway"],
  [4, 'ann@A get aboard; ben@B count aboard 2', "Nobody comes over Ben's gangway"],
  [4, 'ann@A count aboard 3; ben@B count aboard -1', "Nobody comes over Ben's gangway"],
  [5, 'cleo@C put sign=late|storm, get sign', 'Ben writes no sign'],
  [5, 'level causal; cleo@A all sign', 'cleo@A all sign'],
  [6, 'ben@E get gate, put gate=closed', 'warm E:gate'],
  [6, 'ben@C get gate, put gate=closed', 'late C'],
  [6, 'level causal; ben@E get gate, put gate=closed if gate=open', 'warm E:gate'],
  [7, 'cleo.answer@E get answer; cleo.question@F get question', 'warm F:question'],
  [7, 'cleo.answer@C get answer; cleo.question@A get question', 'late A'],
  [7, 'level causal; cleo@E get answer, get question, get answer', 'push answer to E'],
  [
    7,
    'cleo@E get answer, put question=where if answer=here, get question',
    'Ann asks when, not where',
  ],
  [7, 'cleo@E get answer, put question=where, get question', 'Ann asks when, not where'],
  [8, 'cleo@C get weather, put school=closed', 'warm C:weather'],
  [8, 'cleo@E get ferry, put school=closed', 'warm E:ferry'],
  [8, 'cleo@B get ferry, put school=closed', 'late B'],
  [8, 'cleo@C put weather=storm, put school=closed', 'There is fog, not a storm'],
  [9, 'level causal; dan@D get purse, get till, get purse', 'push purse to D'],
  [9, 'cleo@A get books; dan@D put books=6-and-4, get books', 'Cleo does not pay'],
  [9, 'cleo@A put purse=6, put books=6-and-4; dan@D get books', 'Dan does not check'],
  [10, 'cleo@A put taken=1, flush, get price', 'Five seats are taken already'],
  [10, 'cleo@A get taken, put taken=1 if taken=nothing, flush', 'Five seats are taken already'],
  [10, 'cleo@E count taken 1, flush', 'crash E'],
  [
    10,
    'cleo@A get seat-7, get taken, put taken=taken+1 if seat-7=nothing, put seat-7=cleo, flush',
    'warm B:seat-7',
  ],
  [10, 'cleo@A get price', 'cleo@A get price'],
  [11, 'ben@B get ann-stays', 'Only Ben wants to go home'],
  [11, 'ben@B get ann-stays, put ben-stays=no if ann-stays=maybe', 'Only Ben wants to go home'],
  [11, 'level causal; ben continues ann; ann@A put ann-stays=no', 'Ben has gone home already'],
  [11, 'ann@A get ben-stays; ben@B put ann-stays=no', 'Only Ben wants to go home'],
  [11, 'ben after ann; ben@E get ann-stays, put ben-stays=no if ann-stays=yes', 'warm E:ann-stays'],
  [11, 'ben after ann; ben@A get ann-stays, put ben-stays=no if ann-stays=yes', 'late A'],
  [12, 'cleo.show@C get photo; cleo.ask@C get audience', 'warm C:audience'],
  [12, 'level causal; cleo@C get photo, get audience, get photo', 'push photo to C'],
  [12, 'cleo@C put audience=family, get audience, get photo', 'Ann shows a puppy to her friends'],
  [
    12,
    'cleo@C get photo, put audience=family if photo=baby, get audience',
    'Ann shows a puppy to her friends',
  ],
  [14, 'ann-later@E get route, put route=south', 'warm E:route'],
  [14, 'ann-later@A put route=south', 'late A'],
  // A cache lets the calls of one node write a key in turn, which another node's call does not wait for.
  [14, 'ann-later.plan@A put route=south', 'Ann first drafts east, with another function'],
] as const;

export async function expectSolved(number: number, solution: string) {
  const result = await grade(taskOf(number), solution);
  expect(result).toMatchObject({ verdict: 'holds', scope: expect.stringContaining('Not tried') });
  expect(isSolved(result)).toBe(true);
}

/** The story that comes with the verdict has to break the rule again. */
export async function expectBroken(number: number, solution: string, cause: string) {
  const task = taskOf(number);
  const result = await grade(task, solution);
  assert(result.verdict === 'broken', JSON.stringify(result));
  expect(result.variant === undefined ? result.schedule : [result.variant]).toContain(cause);
  const { facts } = await playStory(result.schedule, result.level);
  const rules = task.variants.find(({ title }) => title === result.variant) ?? task;
  expect(brokenRule(searchRulesOf(rules), facts)?.text).toBe(result.rule);
}
