/**
 * The times at which a schedule is due, in milliseconds since 1970.
 */
import type { ScheduleTrigger } from '@stormglass/contract';
import { dateAt, startOfYearMs } from '../service/calendar.ts';
import { shown } from '../service/json-values.ts';
import { fail, type Failure, msOfIsoTime, must, type Result, succeed } from '@stormglass/core';
import type * as Croner from 'croner';
import { invalidField } from './invalid-field.ts';

export interface DueTimes {
  /** Set if the schedule is due only once. */
  readonly onlyMs?: number;
  /**
   * Whether the schedule has no fixed times of day. It then continues immediately when the clock is set back.
   */
  readonly isInterval?: boolean;
  /** The first due time after `ms`, if there is one. */
  readonly after: (ms: number) => number | undefined;
  /** The last due time up to and including `ms`, if there is one. */
  readonly upTo: (ms: number) => number | undefined;
}

/** The last time with a four-digit year. */
const TIME_MS_MAX = startOfYearMs(10_000) - 1;

const invalid = (field: string, detail: string): Result<never> =>
  fail(invalidField(`schedule/${field}`, `schedule/${field} ${detail}`));

function once(at: string): Result<DueTimes> {
  // Without an offset it is UTC.
  const atMs = msOfIsoTime(at) ?? msOfIsoTime(`${at}Z`);
  if (atMs === undefined)
    return invalid('at', `takes ISO 8601, such as 2030-01-31T07:00:00Z; got ${shown(at)}.`);
  return succeed({
    onlyMs: atMs,
    after: (ms) => (atMs > ms ? atMs : undefined),
    upTo: (ms) => (atMs <= ms ? atMs : undefined),
  });
}

function every(everyMs: number): Result<DueTimes> {
  if (everyMs > TIME_MS_MAX) return invalid('everyMs', 'is so long that it is never due.');
  const upTo = (ms: number): number => Math.floor(ms / everyMs) * everyMs;
  return succeed({ after: (ms) => upTo(ms) + everyMs, upTo, isInterval: true });
}

function isTimeZone(timeZone: string): boolean {
  try {
    // oxlint-disable-next-line no-restricted-globals -- croner takes its time zones from there
    return Intl.DateTimeFormat('en', { timeZone }).resolvedOptions().timeZone !== '';
  } catch {
    return false;
  }
}

/**
 * The valid three-letter zone names. Node accepts others too, but guesses: it takes `BST` to mean Bangladesh.
 */
const SHORT_IANA_NAMES = /^(?:utc|uct|gmt|[cemw]et|[ehm]st|prc|ro[ck])$/iu;

/**
 * Refuses an ambiguous zone abbreviation. Applies only when saving, so a stored schedule keeps its due times.
 */
export function ambiguousZoneOf(schedule: ScheduleTrigger): Failure | undefined {
  const timezone = ('cron' in schedule && schedule.timezone) || 'UTC';
  if (!/^[a-z]{3}$/iu.test(timezone) || SHORT_IANA_NAMES.test(timezone)) return undefined;
  const detail = `schedule/timezone takes a name such as Europe/London; ${timezone} is an abbreviation, which several zones may share.`;
  return invalidField('schedule/timezone', detail);
}

/** Loaded with the first cron schedule, so that it costs other servers nothing. */
let croner: typeof Croner | undefined;

/** Must have resolved for a schedule before {@link dueTimesOf} gets it. */
export async function prepareDueTimes(schedule: ScheduleTrigger): Promise<void> {
  if ('cron' in schedule) croner ??= await import('croner');
}

function byCron(pattern: string, timezone = 'UTC'): Result<DueTimes> {
  if (!isTimeZone(timezone))
    return invalid('timezone', `takes a name such as Europe/Berlin; got ${shown(timezone)}.`);
  const wanted =
    'takes five fields (minute, hour, day, month, weekday), such as "0 7 * * 1-5"; ' +
    `got ${shown(pattern)}.`;
  // Refuse colons, because the library would parse such a string as a single date and time.
  if (!/^\s*(?:@\w+|[^\s:]+(?:\s+[^\s:]+){4})\s*$/u.test(pattern)) return invalid('cron', wanted);
  const { Cron } = must(croner, 'the schedule has been prepared');
  const [minute = '', hour = '', day = '', , weekday = ''] = pattern.trim().split(/\s+/u);
  const options = {
    timezone,
    mode: '5-part',
    // As in Vixie cron, `30 2,14 * * *` has fixed times of day, which a daylight saving change does not skip
    // or repeat.
    fixedTimeRule: 'no-wildcard',
    // Lets `0/15` stand for `0-59/15`, as people write it for EventBridge.
    sloppyRanges: true,
    // As in Vixie cron, so that `0 0 1-7 * */7` is the first Sunday.
    domAndDow: day.startsWith('*') || weekday.startsWith('*'),
  } as const;
  try {
    const cron = new Cron(pattern, options);
    if (cron.nextRun(dateAt(0)) === null)
      return invalid('cron', `is never due: no year has the day that ${shown(pattern)} names.`);
    return succeed({
      isInterval: /[*/]|^@hourly$/iu.test(minute + hour),
      after: (ms) => cron.nextRun(dateAt(ms))?.getTime(),
      upTo: (ms) => cron.previousRuns(1, dateAt(Math.floor(ms) + 1))[0]?.getTime(),
    });
  } catch (error) {
    const reason = error instanceof Error ? error.message.replace(/^Cron\w*: /u, '') : '';
    return invalid('cron', `${wanted} ${reason}`);
  }
}

/** Fails with `invalid-request` if the schedule is malformed, or never due. */
export function dueTimesOf(schedule: ScheduleTrigger): Result<DueTimes> {
  if ('cron' in schedule) return byCron(schedule.cron, schedule.timezone);
  return 'at' in schedule ? once(schedule.at) : every(schedule.everyMs);
}
