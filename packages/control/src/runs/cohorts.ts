/**
 * The keys of the index of suspended runs. A cohort is the set of runs that match on everything that a list
 * can filter by, except their time and their values. So one index entry per run supports any combination of
 * filters.
 */
import { type Store, waitsIn } from '@stormglass/runtime';
import type { RunOrigin } from '../ports/run-filter.ts';
import type { WaitingRun } from '../protocol/accepted-records.ts';
import { parseProgram } from '../protocol/program.ts';
import { isTrial } from '../protocol/run-record.ts';
import { base64UrlOf, sha256Of } from '../service/digests.ts';
import { RECORDS } from '../tables/all-tables.ts';
import { keysIn } from './key-counts.ts';
import { leastOrdinalAt } from './run-records.ts';
import { progressOf } from './waiting-record.ts';

export const COHORT_PREFIX = RECORDS.suspendedBy.prefix;
const DIGITS = 16;
/** A time filter may end a scan early, so pages start small and double in size. */
const PAGE = { first: 16, max: 500 };
/** A run is on time if its ordinal exceeds the smallest ordinal for its start time by less than this. */
const ON_TIME_ORDINALS = 1_000_000;

export interface Cohort extends RunOrigin {
  /** The keys of its runs begin with this. */
  readonly folder: string;
  /** As from {@link digestOfProgram}. */
  readonly digest: string;
  readonly isRestarted: boolean;
  readonly isTrial: boolean;
  readonly hasPrompt: boolean;
  /** Whether the ordinals of its runs reflect their start times. They do not after the clock was set back. */
  readonly isOnTime: boolean;
}

/** As in a `RunFilter`. */
export interface Period {
  readonly before?: number | undefined;
  readonly from?: number | undefined;
  readonly to?: number | undefined;
}

export const sortable = (number: number): string =>
  String(Math.max(0, Math.ceil(number))).padStart(DIGITS, '0');

/** The end of a key in an index that has the newest run first. */
export const placeOf = (ordinal: number): string => sortable(Number.MAX_SAFE_INTEGER - ordinal);

export const digestOfProgram = (text: string): string => base64UrlOf(sha256Of(text).subarray(0, 9));

export function cohortKeyOf(run: WaitingRun): string {
  const { kind, id, version } = parseProgram(run.program);
  const ahead = run.ordinal - leastOrdinalAt(run.startedAtMs);
  const flags = [
    (run.waiting.restarts ?? 0) > 0,
    isTrial(run),
    waitsIn(progressOf(run).given).some(([, { prompt = '' }]) => prompt !== ''),
    ahead >= 0 && ahead < ON_TIME_ORDINALS,
  ];
  const words = [kind, id, version, digestOfProgram(run.program), run.trigger, run.consistency];
  return `${COHORT_PREFIX}${words.join(' ')} ${flags.map(Number).join('')}/${placeOf(run.ordinal)}`;
}

export function cohortOf(folder: string): Cohort {
  const words = folder.slice(COHORT_PREFIX.length, -1).split(' ');
  const [kind, id = '', version, digest = '', trigger = '', consistency = '', flags = ''] = words;
  const has = (flag: number): boolean => flags[flag] === '1';
  return {
    ...{ folder, digest, consistency, trigger: trigger === '' ? undefined : trigger },
    program: { kind: kind === 'dag' ? 'dag' : 'function', id, version: Number(version) },
    ...{ isRestarted: has(0), isTrial: has(1), hasPrompt: has(2), isOnTime: has(3) },
  };
}

/** The state of a scan over one cohort. `before` is its cursor. */
interface Reading {
  readonly prefix: string;
  readonly least: number;
  before: number;
  limit: number;
  unmerged: readonly number[];
  isDone: boolean;
}

function readingOf({ folder, isOnTime }: Cohort, period: Period, limit: number): Reading {
  const { before = Number.MAX_SAFE_INTEGER } = period;
  const { from, to } = isOnTime ? period : {};
  const end = to === undefined ? before : Math.max(0, leastOrdinalAt(to) + ON_TIME_ORDINALS);
  return {
    ...{ prefix: folder, limit, unmerged: [], isDone: false },
    least: from === undefined ? 0 : leastOrdinalAt(from),
    before: Math.min(before, end),
  };
}

async function readOn(store: Store, reading: Reading): Promise<void> {
  const { prefix, least, before, limit } = reading;
  const keys = await keysIn(store, { prefix, after: prefix + placeOf(before), limit });
  const ordinals = keys.map((key) => Number.MAX_SAFE_INTEGER - Number(key.slice(prefix.length)));
  reading.unmerged = ordinals.filter((ordinal) => ordinal >= least);
  reading.before = ordinals.at(-1) ?? 0;
  reading.isDone = reading.unmerged.length < limit;
  reading.limit = Math.min(2 * limit, PAGE.max);
}

/**
 * The ordinals of the cohorts' runs that may lie in the period, newest first and in pages.
 * @param wanted how many the caller is likely to take
 */
export async function* ordinalsOf(
  store: Store,
  cohorts: readonly Cohort[],
  period: Period,
  wanted: number,
): AsyncGenerator<readonly number[]> {
  const limit = Math.min(Math.ceil(wanted / cohorts.length), PAGE.first);
  let readings = cohorts.map((cohort) => readingOf(cohort, period, limit));
  while (readings.length > 0) {
    const drained = readings.filter(({ unmerged }) => unmerged.length === 0);
    await Promise.all(drained.map((reading) => readOn(store, reading)));
    // Below this ordinal, a cohort may have runs that have not been read yet.
    const sure = readings.reduce(
      (max, reading) => (reading.isDone ? max : Math.max(max, reading.before)),
      0,
    );
    const merged = readings.flatMap(({ unmerged }) => unmerged.filter((one) => one >= sure));
    for (const reading of readings) reading.unmerged = reading.unmerged.filter((one) => one < sure);
    readings = readings.filter(({ isDone, unmerged }) => !isDone || unmerged.length > 0);
    yield merged.toSorted((a, b) => b - a);
  }
}
