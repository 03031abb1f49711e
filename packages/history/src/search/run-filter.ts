/**
 * Tests the record of a run against the filter of a search.
 */
import type { RunFilter, RunRecord, TargetFilter } from '@stormglass/control';
import { TextSearch } from './text-search.ts';

/** Whether records can rule out runs, other than by the time of their start. */
export const hasRecordCondition = (filter: RunFilter): boolean =>
  filter.targets.length > 0 ||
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

const isOneOf = <T>(value: T, wanted: readonly T[] | undefined): boolean =>
  wanted?.includes(value) ?? true;
const isWithin = (value: number, min = -Infinity, max = Infinity): boolean =>
  value >= min && value <= max;

const isOfTarget = ({ program }: RunRecord, { kind, ids }: TargetFilter): boolean =>
  program.kind === kind && ids.includes(program.id);

function isInTime(
  run: RunRecord,
  { before = Infinity, from, to, minMs, maxMs, minWorkMs }: RunFilter,
): boolean {
  const isOpen = run.status === 'running' || run.status === 'suspended';
  if (isOpen && (minMs ?? maxMs ?? minWorkMs) !== undefined) return false;
  return (
    run.ordinal < before &&
    isWithin(run.startedAtMs, from, to) &&
    isWithin(run.durationUs / 1_000, minMs, maxMs) &&
    isWithin(run.durationUs / 1_000 - (run.waitedMs ?? 0), minWorkMs)
  );
}

export const textSearchesOf = ({ argument, result, wholeName, wholeNumber }: RunFilter) => ({
  argument: argument ? new TextSearch(argument, { wholeName, wholeNumber }) : undefined,
  result: result ? new TextSearch(result) : undefined,
});

/** The test of every condition except keys, marks and pins, which are not part of the record. */
export function recordMatcher(filter: RunFilter): (run: RunRecord) => boolean {
  const { argument, result } = textSearchesOf(filter);
  return (run) =>
    isInTime(run, filter) &&
    filter.targets.every((target) => isOfTarget(run, target)) &&
    isOneOf(run.trigger, filter.trigger) &&
    isOneOf(filter.cancelledRuns?.has(run.id) === true ? 'cancelled' : run.status, filter.status) &&
    isOneOf(run.consistency, filter.consistency) &&
    isOneOf(run.program.version, filter.version) &&
    (filter.worker?.some((worker) => run.workers.includes(worker)) ?? true) &&
    (filter.restarted === undefined || filter.restarted === run.attempts > 1) &&
    (filter.retried === undefined || filter.retried === filter.retriedRuns?.has(run.id)) &&
    (filter.dismissed === undefined || filter.dismissed === filter.dismissedRuns?.has(run.id)) &&
    (argument?.isInArguments(run) ?? true) &&
    (result?.isInOutput(run) ?? true);
}
