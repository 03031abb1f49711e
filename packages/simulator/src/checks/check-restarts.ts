/**
 * Finds runs that restart in a tight loop. Such a run may end with the right result, but it calls its
 * functions thousands of times, usually while the cluster is struggling with a fault.
 */
import type { SimHistory } from '../history/history.ts';
import type { Violation } from './violation.ts';

/** Far more attempts than contention or faults explain. */
export const ATTEMPTS_MAX = 500;

export function checkRestarts(history: SimHistory): readonly Violation[] {
  const attempts = history.filter((entry) => entry.kind === 'attempt');
  return [...Map.groupBy(attempts, ({ invocation }) => invocation)]
    .filter(([, { length }]) => length > ATTEMPTS_MAX)
    .map(([invocation, { length }]) => ({
      kind: 'restart-loop',
      sentence: `${invocation} has made ${length} attempts`,
    }));
}
