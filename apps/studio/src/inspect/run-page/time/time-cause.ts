/** The longest part of a run, in words. Pure. */
import { countText, durationText } from '../../../base/text/format-amount.ts';
import { capital } from '../../../base/text/phrases.ts';
import { type Bar, coveredUs, type RunTime, type TimeRow } from './run-time.ts';

export interface Cause {
  readonly row: TimeRow;
  /** `pay took 2.50 s` */
  readonly text: string;
  /** `3 requests to bank.example`, if that is over half of the row's time. */
  readonly mostlyIn: string | undefined;
}

const barsBelow = (row: TimeRow, kind: Bar['kind']): readonly Bar[] => [
  ...row.bars.filter((bar) => bar.kind === kind),
  ...row.children.flatMap((child) => barsBelow(child, kind)),
];

const hostOf = ({ request }: Bar): string =>
  URL.parse(request?.url ?? '')?.host ?? 'other services';

function mostOf(row: TimeRow): string | undefined {
  const isMost = (bars: readonly Bar[]) => coveredUs(bars) > row.durationUs / 2;
  const requests = barsBelow(row, 'request');
  for (const [host, bars] of Map.groupBy(requests, hostOf))
    if (isMost(bars)) return `${countText(bars.length, 'request')} to ${host}`;
  if (isMost(requests)) return countText(requests.length, 'request');
  if (isMost(barsBelow(row, 'pause'))) return 'pauses between tries';
  const calls = row.children.filter(({ kind }) => kind === 'call');
  const [first, second] = calls.toSorted((a, b) => b.durationUs - a.durationUs);
  // Among items that ran side by side for as long, none is to blame.
  const isAlone = first !== undefined && first.durationUs > 2 * (second?.durationUs ?? 0);
  return isAlone && isMost(first.bars) ? first.id : undefined;
}

function causesOf(row: TimeRow): readonly (Cause & { readonly us: number })[] {
  const cause = (words: string, us: number, mostlyIn?: string) => ({
    ...{ row, us, mostlyIn },
    text: `${words} ${durationText(us)}`,
  });
  if (row.kind === 'wait') return [];
  if (row.kind === 'queue') return [cause('the queue took', row.durationUs)];
  if (row.kind === 'commit') return [cause('the commit took', row.durationUs)];
  const queuedUs = coveredUs(row.bars.filter(({ kind }) => kind === 'queue'));
  return [
    cause(`${row.id} took`, row.durationUs, mostOf(row)),
    cause(`${row.id} waited for a worker for`, queuedUs),
  ];
}

/** A wait is never the cause, since its time is not the run's work. */
export const causeOf = ({ rows }: RunTime): Cause | undefined =>
  rows.flatMap(causesOf).toSorted((a, b) => b.us - a.us)[0];

export function timeTitle({ workUs }: RunTime, cause: Cause | undefined): string {
  if (cause === undefined) return `The work took ${durationText(workUs)}.`;
  const { row, text, mostlyIn } = cause;
  const start = row.kind === 'call' ? text : capital(text);
  return `${start} of the ${durationText(workUs)} of work${mostlyIn === undefined ? '' : `, mostly in ${mostlyIn}`}.`;
}
