/**
 * Everything that is wrong with a history of a drawn scenario.
 */
import { findViolations } from './check-history.ts';
import type { History } from './history.ts';
import type { Scenario } from '../scenario.ts';
import type { Violation } from './violation.ts';
import { checkCounter } from '../workload/workload.ts';

export const violationsIn = (history: History, scenario: Scenario): readonly Violation[] => [
  ...findViolations(history, scenario),
  ...checkCounter(history, scenario).map((sentence) => ({ kind: 'counter' as const, sentence })),
  ...timeouts(history),
];

/** No fault lasts nearly as long as an invocation may take: something waits for what never comes. */
const timeouts = (history: History): readonly Violation[] =>
  history.flatMap((entry) =>
    entry.kind === 'answer' && entry.failure === 'timeout'
      ? [{ kind: 'timeout', sentence: `${entry.invocation} did not end in time` }]
      : [],
  );
