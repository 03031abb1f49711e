/** The sentences that say how the two overlapping runs of the command `run-two` ended. Pure. */
import { blockCallTest, type InvocationStatus, type InvocationTrace } from '@stormglass/contract';
import { FORM_FUNCTIONS } from '../base/document/forms.ts';
import type { MergedRuns } from '../base/dag-picture/merged-runs.ts';

export const hasRestarted = (run: InvocationStatus | undefined): boolean =>
  (run?.attempts ?? 1) > 1;

export function twoRunsNoteOf(runs: readonly (InvocationStatus | undefined)[]): string {
  if (runs.some((run) => run?.status === 'suspended')) return 'Two runs started, and are waiting.';
  if (runs.some((run) => run?.status === 'failed' || run?.status === 'cancelled'))
    return 'Two runs started, but at least one did not succeed.';
  if (
    runs.some((run) => run?.marks?.['lost-update'] === undefined || run.marks.incomplete === true)
  )
    return 'Both runs are done. The history cannot tell whether they lost an update.';
  if (runs.every(hasRestarted))
    return 'No update was lost. Both runs started again, and the canvas shows one of them.';
  return runs.some(hasRestarted)
    ? 'No update was lost: one of the two runs started again. The canvas shows that run.'
    : 'Both runs are done, and no update was lost this time.';
}

/** By node, the result that each *Put* has given in the run's last attempt. */
function putResultsOf({ events }: Pick<InvocationTrace, 'events'>) {
  const isPut = blockCallTest(events, [FORM_FUNCTIONS.put]);
  return new Map(
    events.flatMap((event) =>
      event.kind === 'function.finished' && isPut(event.node)
        ? [[event.node, event.result] as const]
        : [],
    ),
  );
}

/** The run that has taken New at a *Put* with *Only if new*, where the other has taken Exists. */
export function firstOfTwo(traces: readonly Pick<InvocationTrace, 'invocation' | 'events'>[]) {
  const results = traces.map(putResultsOf);
  for (const [at, { invocation }] of traces.entries())
    for (const [node, result] of results[at] ?? [])
      if (result === '{"isNew":true}' && results[1 - at]?.get(node) === '{"isNew":false}') {
        const note = `At ${node}, one run took New and the other took Exists. The canvas shows the one that took New.`;
        return { invocation, note };
      }
  return undefined;
}

export function mergeExplanationOf({ lattice, runs, isConcurrent }: MergedRuns): string {
  // Only the run that committed second can have seen the other.
  if (!isConcurrent)
    return runs[1].hasRestarted
      ? 'One of the runs started again, and then saw the other’s contribution.'
      : 'One of the runs already saw the other’s contribution.';
  const [a, b] = runs.map(({ saw }) => saw.preview);
  const saw =
    lattice === 'set'
      ? 'Each run read the set before the other’s merge had arrived'
      : `${a === b ? `Each run saw ${a}` : `A saw ${a} and B ${b}`}, without the other’s ${lattice === 'counter' ? 'addition' : 'number'}`;
  return runs.some((run) => run.hasRestarted) ? `${saw}.` : `${saw}. Neither started again.`;
}
