// The search of every try of every lesson, and ordinary runs beside it.
import { analyzeFunction } from '@stormglass/functions/source';
import { expect, test } from 'vitest';
import { shipped } from '../testkit/shipped.ts';
import { checkLesson } from './check-lesson.ts';

/**
 * The search has tried every interleaving already. These runs only show that the plain player agrees with it.
 */
const ordinaryRuns = 200;

test.each(shipped)(
  `$lesson.id is true, also in ${ordinaryRuns} ordinary runs`,
  { timeout: 180_000 },
  async ({ text }) => {
    const { problems, tries } = await checkLesson(text, { analyzeFunction, ordinaryRuns });
    expect(problems).toEqual([]);
    for (const { isRight, result, brokenRuns } of tries) {
      expect([result.verdict, brokenRuns]).toEqual(isRight ? ['holds', 0] : ['broken', undefined]);
    }
  },
);
