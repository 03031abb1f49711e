/**
 * Tests the record of a run against the filter of a search.
 */
import {
  hasRunEnded,
  isOfOrigin,
  isOfPeriod,
  isOneOf,
  isTrial,
  partsAmong,
  type RunFilter,
  type RunRecord,
} from '@stormglass/control';
import { TextSearch } from './text-search.ts';

/** Whether records can rule out runs, other than by the time of their start. */
export const hasRecordCondition = (filter: RunFilter): boolean =>
  filter.targets.length > 0 ||
  filter.calls !== undefined ||
  filter.restarted === true ||
  filter.retried === true ||
  filter.dismissed === true ||
  (
    [
      'trigger',
      'status',
      'consistency',
      'worker',
      'version',
      'minMs',
      'maxMs',
      'minWorkMs',
      'argument',
      'result',
    ] as const
  ).some((name) => filter[name] !== undefined);

function isOfDuration(run: RunRecord, { minMs, maxMs, minWorkMs }: RunFilter): boolean {
  if ((minMs ?? maxMs ?? minWorkMs) === undefined) return true;
  const durationMs = run.durationUs / 1_000;
  return (
    hasRunEnded(run) &&
    durationMs >= (minMs ?? 0) &&
    durationMs <= (maxMs ?? Infinity) &&
    durationMs - (run.waitedMs ?? 0) >= (minWorkMs ?? -Infinity)
  );
}

export const textSearchesOf = ({
  argument,
  result,
  wholeName,
  wholeNumber,
  masksLinks,
}: RunFilter) => ({
  argument: argument ? new TextSearch(argument, { wholeName, wholeNumber, masksLinks }) : undefined,
  result: result ? new TextSearch(result, { masksLinks }) : undefined,
});

/** The test of every condition except keys, marks and pins, which are not part of the record. */
export function recordMatcher(filter: RunFilter): (run: RunRecord) => boolean {
  const { argument, result } = textSearchesOf(filter);
  return (run) =>
    isOfPeriod(run, filter) &&
    isOfOrigin(run, filter) &&
    (filter.calls === undefined || partsAmong(run.program, filter.calls).length > 0) &&
    (filter.trials === undefined || filter.trials === isTrial(run)) &&
    (filter.name === undefined || run.name === filter.name) &&
    isOfDuration(run, filter) &&
    isOneOf(filter.cancelledRuns?.has(run.id) === true ? 'cancelled' : run.status, filter.status) &&
    (filter.worker?.some((worker) => run.workers.includes(worker)) ?? true) &&
    (filter.stale === undefined || run.consistency !== 'serializable') &&
    (filter.restarted === undefined || filter.restarted === run.attempts > 1) &&
    (filter.retried === undefined || filter.retried === filter.retriedRuns?.has(run.id)) &&
    (filter.dismissed === undefined || filter.dismissed === filter.dismissedRuns?.has(run.id)) &&
    (argument?.isInArguments(run) ?? true) &&
    (result?.isInOutput(run) ?? true);
}
