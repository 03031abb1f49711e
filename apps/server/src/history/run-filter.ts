/**
 * The filter of a search for runs.
 */
import type { DefinitionKind, RunRecord } from '@stormglass/control';
import { type Boundaries, TextSearch } from './text-search.ts';

/** Matches the DAGs or functions with these ids. Several deleted ones can have had one name. */
export interface TargetFilter {
  readonly kind: DefinitionKind;
  readonly ids: readonly string[];
}

export type Mark = 'stale' | 'siblings' | 'lost-update';

/** The boundaries are those of `argument`. */
export interface RunFilter extends Boundaries {
  /** Only runs with a smaller ordinal. */
  readonly before?: number | undefined;
  readonly targets: readonly TargetFilter[];
  readonly trigger?: readonly string[] | undefined;
  readonly status?: readonly string[] | undefined;
  readonly consistency?: readonly string[] | undefined;
  readonly worker?: readonly string[] | undefined;
  readonly version?: readonly number[] | undefined;
  /** Milliseconds since 1970, both included. */
  readonly from?: number | undefined;
  readonly to?: number | undefined;
  readonly minMs?: number | undefined;
  readonly maxMs?: number | undefined;
  /** Text to look for, as it was typed. */
  readonly argument?: string | undefined;
  readonly result?: string | undefined;
  /** `key` or `key@etag`. */
  readonly read?: string | undefined;
  readonly wrote?: string | undefined;
  /** A node that ran. The next two are about that node, or else about any one. */
  readonly node?: string | undefined;
  readonly nodeHad?: 'error' | 'hit' | 'miss' | 'stale' | undefined;
  readonly nodeMinMs?: number | undefined;
  readonly pinned?: boolean | undefined;
  readonly restarted?: boolean | undefined;
  readonly stale?: true | undefined;
  readonly siblings?: true | undefined;
  readonly 'lost-update'?: true | undefined;
}

export const isAboutNodes = ({ node, nodeHad, nodeMinMs }: RunFilter): boolean =>
  (node ?? nodeHad ?? nodeMinMs) !== undefined;

/** Whether the filter asks about what only the events of a run tell. */
export const needsEvents = (filter: RunFilter): boolean =>
  (filter.read ?? filter.wrote) !== undefined || isAboutNodes(filter) || marksOf(filter).length > 0;

/** The marks that the filter asks for, the one that is cheaper to find first. */
export const marksOf = (filter: RunFilter): readonly Mark[] =>
  (['siblings', 'lost-update', 'stale'] as const).filter((mark) => filter[mark] === true);

/** Whether records can rule out runs, other than by the time of their start. */
export const hasRecordCondition = (filter: RunFilter): boolean =>
  filter.targets.length > 0 ||
  filter.restarted === true ||
  (
    [
      'trigger',
      'status',
      'consistency',
      'worker',
      'version',
      'minMs',
      'maxMs',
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
  { before = Infinity, from, to, minMs, maxMs }: RunFilter,
): boolean {
  if (run.status === 'running' && (minMs ?? maxMs) !== undefined) return false;
  return (
    run.ordinal < before &&
    isWithin(run.startedAtMs, from, to) &&
    isWithin(run.durationUs / 1_000, minMs, maxMs)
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
    isOneOf(run.status, filter.status) &&
    isOneOf(run.consistency, filter.consistency) &&
    isOneOf(run.program.version, filter.version) &&
    (filter.worker?.some((worker) => run.workers.includes(worker)) ?? true) &&
    (filter.restarted === undefined || filter.restarted === run.attempts > 1) &&
    (argument?.isInArguments(run) ?? true) &&
    (result?.isInOutput(run) ?? true);
}

export const newestFirst = (a: RunRecord, b: RunRecord): number => b.ordinal - a.ordinal;
