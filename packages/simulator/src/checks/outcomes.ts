/**
 * The outcome of each invocation as its client knows it, over all its tries.
 */
import type { InvocationId, ProblemType } from '@stormglass/core';
import type { HistoryEntry, SimHistory } from '../history/history.ts';
import type { InvokeStep, Scenario } from '../schedule/scenario.ts';
import { isSpaceRun, stepOfTry } from '../schedule/tries.ts';

/** These failures are not recorded under the idempotency key, so they speak only for their own try. */
const UNRECORDED: ReadonlySet<string> = new Set<ProblemType>([
  'unavailable',
  'overloaded',
  'no-placement',
  'serialization-failure',
  'storage-full',
  'space-full',
]);

/**
 * A step is absent if its outcome is unknown: no try was answered, or in a cluster an unanswered try may have
 * taken effect after a later one was refused (docs/internals/machines.md#the-controller, "Once").
 */
export function outcomesOf(
  history: SimHistory,
  { machines }: Scenario,
): ReadonlyMap<InvocationId, 'ok' | 'failed'> {
  const outcomes = new Map<InvocationId, 'ok' | 'failed'>();
  const unanswered = new Set<InvocationId>();
  for (const { invocation, isAnswered, failure } of history.flatMap(endsOfTries)) {
    const step = stepOfTry(invocation);
    if (!isAnswered) unanswered.add(step);
    else if (failure === undefined) outcomes.set(step, 'ok');
    else if (machines !== undefined && unanswered.has(step) && UNRECORDED.has(failure)) continue;
    else if (!outcomes.has(step)) outcomes.set(step, 'failed');
  }
  return outcomes;
}

/**
 * The totals that the invocations may have added: all of the successful ones and none of the failed ones. One
 * whose outcome is unknown counts fully or not at all.
 */
export function possibleSums(
  history: SimHistory,
  scenario: Scenario,
  additionsOf: (step: InvokeStep) => number,
): ReadonlySet<number> {
  const outcomes = outcomesOf(history, scenario);
  let possible = new Set([0]);
  for (const step of scenario.clients.flat()) {
    if (step.do !== 'invoke') continue;
    const additions = additionsOf(step);
    const outcome = outcomes.get(step.invocation);
    if (additions === 0 || outcome === 'failed') continue;
    const more = [...possible].map((sum) => sum + additions);
    possible = new Set(outcome === 'ok' ? more : [...possible, ...more]);
  }
  return possible;
}

interface EndOfTry {
  readonly invocation: InvocationId;
  readonly isAnswered: boolean;
  readonly failure?: string | undefined;
}

/** The history has only the clients' requests for the runs of the limited space. */
function endsOfTries(entry: HistoryEntry): readonly EndOfTry[] {
  if (!('invocation' in entry) || entry.invocation === undefined) return [];
  const { invocation } = entry;
  if (entry.kind === 'answer')
    return [{ invocation, isAnswered: entry.isOutcomeUnknown !== true, failure: entry.failure }];
  if (entry.kind === 'unanswered') return [{ invocation, isAnswered: false }];
  if (entry.kind !== 'waited' || !isSpaceRun(invocation)) return [];
  return [{ invocation, isAnswered: entry.isAnswered, failure: entry.failure?.type }];
}
