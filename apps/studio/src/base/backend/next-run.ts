/** The run with which following replaces the shown one. Pure. */
import type { InvocationSummary } from '@stormglass/contract';
import type { InvocationId } from '@stormglass/core';
import type { LiveState } from './live-store.ts';

/** The last started of the DAG's runs that the stream has from start to end, if it began after `shown`. */
export function newerFinishedRun(
  { invocations }: LiveState,
  shown: InvocationSummary,
): InvocationId | undefined {
  let newest: InvocationId | undefined;
  // A run that the stream does not have may be from before a restart, when the times began again.
  let startedAt = invocations.has(shown.invocation) ? shown.startedAt : Number.NEGATIVE_INFINITY;
  for (const [invocation, { records, isComplete }] of invocations) {
    const [first] = records;
    if (!isComplete || first?.kind !== 'invocation.started' || first.dag !== shown.dag) continue;
    if (first.at > startedAt && records.some(({ kind }) => kind === 'invocation.finished'))
      [newest, startedAt] = [invocation, first.at];
  }
  return newest;
}
