/**
 * Everything that is wrong with a history of a drawn scenario.
 */
import type { InvocationId } from '@stormglass/core';
import type { SimHistory } from '../history/history.ts';
import type { Scenario, InvokeStep } from '../schedule/scenario.ts';
import { stepOfTry } from '../schedule/tries.ts';
import { additionsIn, COUNTER } from '../workload/drawn-plan.ts';
import { findViolations } from './check-history.ts';
import type { Violation } from './violation.ts';

export const violationsIn = (history: SimHistory, scenario: Scenario): readonly Violation[] => [
  ...findViolations(history, scenario),
  ...checkCounter(history, scenario).map((sentence) => ({ kind: 'counter' as const, sentence })),
  ...timeouts(history),
];

/** No fault lasts nearly as long as an invocation may take: something waits for what never comes. */
const timeouts = (history: SimHistory): readonly Violation[] =>
  history.flatMap((entry) =>
    entry.kind === 'answer' && entry.failure === 'timeout'
      ? [{ kind: 'timeout', sentence: `${entry.invocation} did not end in time` }]
      : [],
  );

/**
 * Every invocation that succeeded counts with all that its plan adds, every other one with nothing;
 * one that was never answered with all or nothing.
 */
function checkCounter(history: SimHistory, scenario: Scenario): readonly string[] {
  const answered = new Map<InvocationId, boolean>();
  for (const entry of history) {
    if (entry.kind !== 'answer') continue;
    const step = stepOfTry(entry.invocation);
    answered.set(step, entry.failure === undefined || answered.get(step) === true);
  }
  let possible = new Set([0]);
  for (const step of scenario.clients.flat()) {
    if (step.do !== 'invoke') continue;
    const additions = additionsOf(step);
    const succeeded = answered.get(step.invocation);
    if (additions === 0 || succeeded === false) continue;
    const more = [...possible].map((sum) => sum + additions);
    possible = new Set(succeeded === true ? more : [...possible, ...more]);
  }
  const final = history.find((entry) => entry.kind === 'final' && entry.key === COUNTER);
  const counted = final?.kind === 'final' ? Number(final.value ?? 0) : 0;
  if (final === undefined || possible.has(counted)) return [];
  return [`${[...possible].join(' or ')} was added up to ${counted}`];
}

const additionsOf = (step: InvokeStep): number =>
  [...(step.arguments?.values() ?? [])].reduce((sum, args) => {
    const plan = args.get('plan');
    return sum + (plan !== undefined && 'value' in plan ? additionsIn(plan.value) : 0);
  }, 0);
