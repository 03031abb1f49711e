/**
 * One machine's report on the silence of another, and the joining of all reports into outages.
 */
import type { Outage } from '@stormglass/contract';
import type { OutageReport, TimedCall } from '@stormglass/control';

/** The calls of each outcome that a report or an outage lists. */
const LISTED_MAX = 4;

export const memberOf = (machine: { readonly id: string; readonly incarnation: number }): string =>
  `${machine.id}.${machine.incarnation}`;

const isWaiting = ({ toMs }: TimedCall): boolean => typeof toMs !== 'number';
const lengthOf = ({ fromMs, toMs }: TimedCall): number =>
  (toMs ?? Number.MAX_SAFE_INTEGER) - fromMs;

export const longestOf = (calls: readonly TimedCall[]): TimedCall[] =>
  [...Map.groupBy(calls, ({ isFailed }) => isFailed).values()].flatMap((some) =>
    some.toSorted((a, b) => lengthOf(b) - lengthOf(a)).slice(0, LISTED_MAX),
  );

const isoOf = (atMs: number): string => new Date(atMs).toISOString();

function outageOf(first: OutageReport, reports: readonly OutageReport[]): Outage {
  const earliest = (field: 'lostAtMs' | 'movedAtMs'): string | undefined => {
    const times = reports.flatMap((report) => report[field] ?? []);
    return times.length === 0 ? undefined : isoOf(Math.min(...times));
  };
  const sum = (field: 'waiting' | 'waited' | 'failed'): number =>
    reports.reduce((all, report) => all + report[field], 0);
  return {
    machine: first.machine,
    silentAt: isoOf(Math.min(...reports.map(({ silentAtMs }) => silentAtMs))),
    lostAt: earliest('lostAtMs'),
    movedAt: earliest('movedAtMs'),
    wasController: reports.some(({ wasController }) => wasController),
    waiting: sum('waiting'),
    waited: sum('waited'),
    failed: sum('failed'),
    longestMs: Math.max(...reports.map(({ longestMs }) => longestMs)),
    calls: longestOf(reports.flatMap(({ calls }) => calls)).map(({ fromMs, toMs, isFailed }) => ({
      from: isoOf(fromMs),
      to: typeof toMs === 'number' ? isoOf(toMs) : undefined,
      isFailed,
    })),
  };
}

/**
 * Oldest first.
 * @param members the processes that are members now
 */
export function outagesOf(
  all: readonly OutageReport[],
  members: readonly string[],
  self: string | undefined,
): Outage[] {
  // The calls that waited at a reporter have ended with it.
  const current = all
    .filter(({ isWithdrawn }) => !isWithdrawn)
    .map((report) =>
      members.includes(report.reporter)
        ? report
        : { ...report, waiting: 0, calls: report.calls.filter((call) => !isWaiting(call)) },
    );
  return [...Map.groupBy(current, ({ member }) => member).values()]
    .flatMap((reports) => {
      // A machine that is cut off takes all others for silent, so before the loss only one's own view counts.
      const first = reports.find(
        (report) => typeof report.lostAtMs === 'number' || report.reporter === self,
      );
      return first === undefined ? [] : [outageOf(first, reports)];
    })
    .toSorted((a, b) => a.silentAt.localeCompare(b.silentAt));
}
