/** The usage of functions, as the columns of their list. Pure. */
import type { FunctionUsage, FunctionUsageRow } from '@stormglass/contract';
import { dateTimeText } from '../../base/text/time-text.ts';

export const USAGE_COLUMNS = [
  { id: 'attempts', title: 'Attempts', valueOf: (row: FunctionUsageRow) => row.attempts },
  { id: 'computing', title: 'Computing', valueOf: (row: FunctionUsageRow) => row.computingSeconds },
  { id: 'waiting', title: 'Waiting', valueOf: (row: FunctionUsageRow) => waitingSecondsOf(row) },
] as const;

export type UsageColumn = (typeof USAGE_COLUMNS)[number];

export const waitingSecondsOf = (row: FunctionUsageRow): number =>
  row.storageSeconds + row.outsideSeconds;

/** Always in seconds and with two decimals, so that the rows of a column can be compared at a glance. */
export function secondsText(seconds: number): string {
  if (seconds > 0 && seconds < 0.005) return '< 0.01 s';
  return `${seconds.toLocaleString('en', { minimumFractionDigits: 2, maximumFractionDigits: 2 })} s`;
}

/** Orders names by a column, with the largest value first. A function that has not run counts as zero. */
export function compareByUsage(
  rows: ReadonlyMap<string, FunctionUsageRow> | undefined,
  column: UsageColumn | undefined,
): (a: string, b: string) => number {
  const valueOf = (name: string): number => {
    const row = rows?.get(name);
    return row === undefined || column === undefined ? 0 : column.valueOf(row);
  };
  return (a, b) => valueOf(b) - valueOf(a);
}

/** Says which time the columns cover, and which machines they lack. */
export function usageNote({ since, silentMachines = [] }: FunctionUsage, now: Date): string {
  const missing = new Intl.ListFormat('en').format(silentMachines);
  return (
    `Attempts and times are totals since the server started, at ${dateTimeText(since, now)}. ` +
    'They include untraced runs and calls in DAGs.' +
    (missing === '' ? '' : ` They lack the calls on ${missing}, which did not answer.`)
  );
}
