/**
 * The filter of a search for runs.
 */
import {
  type DefinitionKind,
  partsOf,
  type Program,
  type VersionReference,
} from '../protocol/program.ts';
import type { RunRecord } from '../protocol/run-record.ts';

/** Where a match must begin and end. */
export interface Boundaries {
  /** The text does not match the end of a longer name. */
  readonly wholeName?: boolean | undefined;
  /** A number at the end of the text does not match the beginning of a longer number. */
  readonly wholeNumber?: boolean | undefined;
}

/** Matches the DAGs or functions with these ids. Several deleted definitions can have had the same name. */
export interface TargetFilter {
  readonly kind: DefinitionKind;
  readonly ids: readonly string[];
}

export type FilterMark =
  | 'stale'
  | 'siblings'
  | 'lost-update'
  | 'write-skew'
  | 'read-skew'
  | 'repeated-request';

/** The inherited `Boundaries` apply to `argument`. */
export interface RunFilter extends Boundaries {
  /** Only runs with a smaller ordinal. */
  readonly before?: number | undefined;
  readonly targets: readonly TargetFilter[];
  /** Runs that called one of these, as their target or at any depth. */
  readonly calls?: readonly TargetFilter[] | undefined;
  /** With `false`, drafts and dry runs are left out. */
  readonly trials?: boolean | undefined;
  readonly name?: string | undefined;
  readonly trigger?: readonly string[] | undefined;
  readonly status?: readonly string[] | undefined;
  /** Used with `status`: the runs that were cancelled after they failed, which their records do not show. */
  readonly cancelledRuns?: ReadonlySet<string> | undefined;
  readonly consistency?: readonly string[] | undefined;
  readonly worker?: readonly string[] | undefined;
  readonly version?: readonly number[] | undefined;
  /** Milliseconds since 1970, both included. */
  readonly from?: number | undefined;
  readonly to?: number | undefined;
  readonly minMs?: number | undefined;
  readonly maxMs?: number | undefined;
  /** The minimum duration, excluding time spent in waits. */
  readonly minWorkMs?: number | undefined;
  /** Text to look for, as it was typed. */
  readonly argument?: string | undefined;
  readonly result?: string | undefined;
  /**
   * Makes `argument` and `result` ignore the signatures of resume links, which the requester must not learn.
   */
  readonly masksLinks?: boolean | undefined;
  /** `key` or `key@etag`. */
  readonly read?: string | undefined;
  readonly wrote?: string | undefined;
  /** A node that ran. `nodeHad` and `nodeMinMs` apply to this node, or to any node if it is not set. */
  readonly node?: string | undefined;
  readonly nodeHad?: 'error' | 'hit' | 'miss' | 'stale' | undefined;
  readonly nodeMinMs?: number | undefined;
  readonly pinned?: boolean | undefined;
  readonly retried?: boolean | undefined;
  /** Used with `retried`: all runs that have been retried, which their records do not show. */
  readonly retriedRuns?: ReadonlySet<string> | undefined;
  readonly dismissed?: boolean | undefined;
  /** Used with `dismissed`: all runs that have been dismissed. */
  readonly dismissedRuns?: ReadonlySet<string> | undefined;
  readonly restarted?: boolean | undefined;
  readonly stale?: true | undefined;
  readonly siblings?: true | undefined;
  readonly 'lost-update'?: true | undefined;
  readonly 'write-skew'?: true | undefined;
  readonly 'read-skew'?: true | undefined;
  readonly 'repeated-request'?: true | undefined;
}

/** How a run was started. */
export interface RunOrigin extends Pick<RunRecord, 'trigger' | 'consistency'> {
  readonly program: Pick<Program, 'kind' | 'id' | 'version'>;
}

export const isOneOf = <T>(value: T, wanted: readonly T[] | undefined): boolean =>
  wanted?.includes(value) ?? true;

export const isOfTargets = (
  { kind, id }: Pick<Program, 'kind' | 'id'>,
  targets: RunFilter['targets'],
): boolean => targets.every((target) => target.kind === kind && target.ids.includes(id));

/** The parts of the program that are among these definitions. Its run need not have called them. */
export const partsAmong = (
  program: Program,
  definitions: readonly TargetFilter[],
): readonly VersionReference[] =>
  definitions.flatMap(({ kind, ids }) =>
    partsOf(program, kind).filter(({ id }) => ids.includes(id)),
  );

export const isOfOrigin = (run: RunOrigin, filter: RunFilter): boolean =>
  isOfTargets(run.program, filter.targets) &&
  isOneOf(run.trigger, filter.trigger) &&
  isOneOf(run.consistency, filter.consistency) &&
  isOneOf(run.program.version, filter.version);

export const isOfPeriod = (
  { ordinal, startedAtMs }: Pick<RunRecord, 'ordinal' | 'startedAtMs'>,
  { before = Infinity, from = -Infinity, to = Infinity }: RunFilter,
): boolean => ordinal < before && startedAtMs >= from && startedAtMs <= to;

export const isAboutNodes = ({ node, nodeHad, nodeMinMs }: RunFilter): boolean =>
  (node ?? nodeHad ?? nodeMinMs) !== undefined;

/** Whether the filter needs a run's events, and not only its record. */
export const needsEvents = (filter: RunFilter): boolean =>
  (filter.read ?? filter.wrote) !== undefined || isAboutNodes(filter) || marksOf(filter).length > 0;

/** The marks that the filter asks for, cheapest to find first. */
export const marksOf = (filter: RunFilter): readonly FilterMark[] =>
  (
    ['repeated-request', 'siblings', 'lost-update', 'write-skew', 'read-skew', 'stale'] as const
  ).filter((mark) => filter[mark] === true);

/**
 * Whether an unfinished run can match the filter. Such a run has no worker, duration, result or retry yet.
 */
export const findsUnfinished = (filter: RunFilter, status: 'running' | 'suspended'): boolean =>
  isOneOf<string>(status, filter.status) &&
  (filter.worker ?? filter.minMs ?? filter.maxMs ?? filter.minWorkMs) === undefined &&
  (filter.result ?? '') === '' &&
  filter.retried !== true &&
  filter.dismissed !== true &&
  !needsEvents(filter);

export const newestFirst = (a: RunRecord, b: RunRecord): number => b.ordinal - a.ordinal;
