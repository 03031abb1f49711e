/**
 * The checks for drawn scenarios: the general invariants, the workload's counter and expiries, and liveness.
 */
import type { InvocationId } from '@stormglass/core';
import type { SimHistory } from '../history/history.ts';
import type { Scenario, InvokeStep } from '../schedule/scenario.ts';
import { stepOfTry } from '../schedule/tries.ts';
import { additionsIn, COUNTER } from '../workload/drawn-plan.ts';
import { checkExpiries } from './check-expiries.ts';
import { findViolations } from './check-history.ts';
import type { Violation } from './violation.ts';

export const violationsIn = (history: SimHistory, scenario: Scenario): readonly Violation[] => [
  ...findViolations(history, scenario),
  ...checkCounter(history, scenario).map((sentence) => ({ kind: 'counter' as const, sentence })),
  ...checkExpiries(history, scenario),
  ...timeouts(history),
];

/** No fault lasts as long as an invocation's time-out, so a time-out is a liveness bug. */
const timeouts = (history: SimHistory): readonly Violation[] =>
  history
    .filter((entry) => entry.kind === 'answer')
    .filter(({ failure }) => failure === 'timeout')
    .map(({ invocation }) => ({ kind: 'timeout', sentence: `${invocation} did not end in time` }));

/**
 * The counter must include all additions of successful invocations and none of failed ones. An
 * unanswered invocation counts fully or not at all.
 */
function checkCounter(history: SimHistory, scenario: Scenario): readonly string[] {
  const answered = new Map<InvocationId, boolean>();
  // An answer's name does not tell: a later try may join the first one's run, and get its answer.
  const retried = new Set<InvocationId>();
  for (const entry of history) {
    if (entry.kind === 'unanswered' && entry.invocation !== undefined)
      retried.add(stepOfTry(entry.invocation));
    if (entry.kind !== 'answer') continue;
    const step = stepOfTry(entry.invocation);
    // These failures are not recorded, so an earlier try on another machine may yet take effect.
    const isUnrecorded = entry.failure === 'storage-full' || entry.failure === 'unavailable';
    if (isUnrecorded && retried.has(step) && scenario.machines !== undefined) continue;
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
