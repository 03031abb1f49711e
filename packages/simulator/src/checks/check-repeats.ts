/**
 * The promise of an idempotency key behind a full budget of answers: a repeat never runs, and gets the first
 * answer or is told that this has gone (docs/internals/commits.md#idempotency-records).
 */
import type { SimHistory } from '../history/history.ts';
import type { RepeatEntry } from '../history/service-entries.ts';
import type { Scenario } from '../schedule/scenario.ts';
import { type Meet, UNCOUNTED } from './promises.ts';
import type { Violation } from './violation.ts';

export function checkRepeats(
  history: SimHistory,
  scenario: Scenario,
  meet: Meet = UNCOUNTED,
): readonly Violation[] {
  const repeats = history.filter((entry) => entry.kind === 'repeat');
  meet(
    'a repeat whose answer has gone does not run',
    repeats.some(({ failure }) => failure === 'answer-not-kept'),
  );
  return repeats
    .flatMap((repeat) => faultOf(repeat, scenario) ?? [])
    .map((sentence) => ({ kind: 'repeat', sentence }));
}

function faultOf(
  { first, answeredAs, failure }: RepeatEntry,
  { answerBudgets }: Scenario,
): string | undefined {
  if (answeredAs !== first) return `The request of ${first} has run again, as ${answeredAs}`;
  if (failure === undefined || (failure === 'answer-not-kept' && answerBudgets !== undefined))
    return undefined;
  return `${first} has succeeded, and its repeat got ${failure}`;
}
