import { expect, test } from 'vitest';
import { shipped } from '../testkit/shipped.ts';
import {
  expectBroken,
  expectSolved,
  grade,
  honestSolutions,
  played,
  taskOf,
  tricks,
} from '../testkit/solutions.ts';
import { findAssumptions } from './task-scope.ts';

const TIMEOUT_MS = 60_000;

test.each(honestSolutions)(
  'lesson %i is solved by %j',
  (number, solution) => expectSolved(number, solution),
  TIMEOUT_MS,
);

test.each(tricks)(
  'lesson %i is not solved by %j: %s',
  (number, solution, cause) => expectBroken(number, solution, cause),
  TIMEOUT_MS,
);

test(
  'three tasks assume something of the caches, and their steps say so',
  async () => {
    const assumed = [];
    for (const { lesson } of shipped) {
      if (lesson.task === undefined) continue;
      for (const { kind, run, key } of await findAssumptions(lesson.task, played))
        assumed.push(`${lesson.number}: ${kind} ${run} ${key}`);
    }
    expect(assumed).toEqual(['5: warm cleo sign', '6: warm cleo gate', '8: warm ben weather']);
    expect(await grade(taskOf(5), 'level causal; cleo@C all sign')).toMatchObject({
      scope: expect.stringContaining(
        "assumes that nobody has left a stale copy of sign on Cleo's worker",
      ),
    });
  },
  TIMEOUT_MS,
);
