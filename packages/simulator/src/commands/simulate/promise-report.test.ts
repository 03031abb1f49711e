import { expect, test } from 'vitest';
import { PROMISES } from '../../checks/promises.ts';
import { reportPromises } from './promise-report.ts';

const reportWithout = (missed: string, schedules: number, machines?: number) => {
  const met = Object.keys(PROMISES).filter((promise) => promise !== missed);
  const metAlone = new Map(met.map((promise) => [promise, 12]));
  const tally = { schedules, metAlone, metWithMachines: new Map([['an "at" runs once', 3]]) };
  return reportPromises(tally, { machines, hasReplicas: undefined });
};

test('a sweep prints how many schedules met each promise', () => {
  const { text, isComplete } = reportWithout('', 1_400);
  expect(text).toMatch(/^ +12 +3 +SVC2 +an "at" runs once$/mu);
  expect(isComplete).toBe(true);
});

test('a promise that no schedule met is an error, unless the sweep was small or could not meet it', () => {
  const missed = 'no time runs again when the clock is set back';
  expect(reportWithout(missed, 1_400)).toEqual({
    text: expect.stringContaining(`Error: no schedule met the promise that ${missed}\n`),
    isComplete: false,
  });
  expect(reportWithout(missed, 1_400, 0).isComplete).toBe(false);
  expect(reportWithout(missed, 1_400, 3).isComplete).toBe(true);
  expect(reportWithout(missed, 1).isComplete).toBe(true);
});
