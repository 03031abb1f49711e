/**
 * What the clients know of each invocation in the end, over all its tries.
 */
import type { InvocationId, ProblemType } from '@stormglass/core';
import type { SimHistory } from '../history/history.ts';
import type { Scenario } from '../schedule/scenario.ts';
import { stepOfTry } from '../schedule/tries.ts';

/** These failures are not recorded under the idempotency key, so they speak only for their own try. */
const UNRECORDED: ReadonlySet<ProblemType> = new Set([
  'unavailable',
  'overloaded',
  'no-placement',
  'storage-full',
  'space-full',
]);

/**
 * A step is absent if its outcome is unknown: no try was answered, or in a cluster an unanswered try may have
 * taken effect after a later one was refused (docs/protocol.md#the-controller, "Once").
 */
export function outcomesOf(
  history: SimHistory,
  { machines }: Scenario,
): ReadonlyMap<InvocationId, 'ok' | 'failed'> {
  const outcomes = new Map<InvocationId, 'ok' | 'failed'>();
  const unanswered = new Set<InvocationId>();
  for (const entry of history) {
    if (entry.kind !== 'waited' || entry.invocation === undefined) continue;
    const step = stepOfTry(entry.invocation);
    const { isAnswered, failure } = entry;
    if (!isAnswered) unanswered.add(step);
    else if (failure === undefined) outcomes.set(step, 'ok');
    else if (machines === undefined || !unanswered.has(step) || !UNRECORDED.has(failure.type))
      outcomes.set(step, 'failed');
  }
  return outcomes;
}
