/** Ranges of time as people type them, to the filters `from` and `to` and back. Pure. */
import { timeText } from '../../base/text/time-text.ts';
import { later, type Period, readShortRange, readTime } from './read-time.ts';

/** ISO 8601, both included. */
type TimeRange = Readonly<Record<'from' | 'to', string | undefined>>;

const lastMomentOf = ({ start, unit, count = 1 }: Period): Date =>
  new Date(later(start, unit, count).getTime() - 1);

const rangeOf = (from: Date | undefined, to: Date | undefined): TimeRange => ({
  from: from?.toISOString(),
  to: to?.toISOString(),
});

/** The times at which a period that recurs comes around `near`, earliest first. */
function occurrences(period: Period, near: Date): readonly Period[] {
  const { start, every } = period;
  if (every === undefined) return [period];
  const lengthMs = later(start, every, 1).getTime() - start.getTime();
  const nearest = Math.round((near.getTime() - start.getTime()) / lengthMs);
  return Array.from({ length: 11 }, (_, at) => later(start, every, nearest + at - 5))
    .filter((date) => every !== 'year' || date.getDate() === start.getDate())
    .map((date) => ({ ...period, start: date }));
}

/** Runs are in the past: "23:50" typed in the morning means last night, "Mar 3" the last one. */
const lastBy = (period: Period, date: Date): Period =>
  occurrences(period, date).findLast(({ start }) => start <= date) ?? period;

const firstFrom = (period: Period, date: Date): Period =>
  occurrences(period, date).find((occurrence) => lastMomentOf(occurrence) >= date) ?? period;

function between(first: Period, last: Period, now: Date): TimeRange | undefined {
  const isEndKnown = last.every === undefined || (first.every === 'day' && last.every !== 'day');
  const end = lastMomentOf(lastBy(last, now));
  const from = lastBy(first, isEndKnown && end < now ? end : now).start;
  const to = lastMomentOf(firstFrom(last, from));
  return from <= to ? rangeOf(from, to) : undefined;
}

const SEPARATOR = / (?:to|until|till|through|and|-) |\.{2,}|[–—→]/gu;

/** Dates have hyphens of their own, so those count last, and the one in the middle first. */
function separatorsOf(text: string): readonly RegExpExecArray[] {
  const clear = [...text.matchAll(SEPARATOR)];
  const offCentre = ({ index }: RegExpExecArray) => Math.abs(index - text.length / 2);
  return clear.length > 0
    ? clear
    : [...text.matchAll(/-/gu)].toSorted((a, b) => offCentre(a) - offCentre(b));
}

function closedRange(text: string, now: Date): TimeRange | undefined {
  const short = readShortRange(text, now);
  // "10:40-10:45 pm": the library carries am, pm and the zone over to the other end.
  if (short?.every(({ every }) => every === 'day')) return between(...short, now);
  for (const { 0: separator, index } of separatorsOf(text)) {
    const first = readTime(text.slice(0, index), now);
    const last = first && readTime(text.slice(index + separator.length), now);
    if (first && last) return between(first, last, now);
  }
  return short && between(...short, now);
}

const OPENINGS = [
  ['since', /^(?:(?:since|from) |>=|≥)(.+)$/u],
  ['since', /^(?:from )?(.+?)(?: on| onwards?|\.{2,}|[-–—])$/u],
  ['after', /^(?:after |>)(.+)$/u],
  ['until', /^(?:(?:until|till|up to|to) |<=|≤|\.{2,}|[-–—](?= ?\d\d?:| ))(.+)$/u],
  ['before', /^(?:before |<)(.+)$/u],
] as const;

function openRange(text: string, now: Date): TimeRange | undefined {
  for (const [side, pattern] of OPENINGS) {
    const period = readTime(pattern.exec(text)?.[1] ?? '', now);
    if (period === undefined) continue;
    const past = lastBy(period, now);
    const isMoment = past.unit === 'second' || past.unit === 'minute' || past.isSince === true;
    if (side === 'since' || (side === 'after' && isMoment)) return rangeOf(past.start, undefined);
    if (side === 'after') return rangeOf(new Date(lastMomentOf(past).getTime() + 1), undefined);
    // "until 12:00" means today, also in the morning.
    const end = period.every === 'day' ? period : past;
    return rangeOf(
      undefined,
      side === 'until' ? lastMomentOf(end) : new Date(end.start.getTime() - 1),
    );
  }
  return undefined;
}

/** A time stands for all of its smallest unit: "10:42" lasts a minute, "10am" an hour, "December" a month. */
function wholePeriod(text: string, now: Date): TimeRange | undefined {
  const period = readTime(text, now);
  if (period === undefined) return undefined;
  const isHour = period.unit === 'minute' && /(?<![\d:.])\d\d? ?[ap]m/u.test(text);
  const past = lastBy(isHour ? { ...period, unit: 'hour' } : period, now);
  return rangeOf(past.start, past.isSince === true ? undefined : lastMomentOf(past));
}

/** `undefined` unless all of the text is understood. */
export function parseTimeRange(typed: string, now: Date): TimeRange | undefined {
  const text = typed.normalize('NFKC').toLowerCase().replaceAll(/\s+/gu, ' ').trim();
  if (text === '') return rangeOf(undefined, undefined);
  return (
    openRange(text, now) ??
    wholePeriod(text, now) ??
    closedRange(text.replace(/^(?:from|between|since) /u, ''), now)
  );
}

const dayFormat = new Intl.DateTimeFormat('en', { month: 'short', day: 'numeric' });

/** A text that {@link parseTimeRange} reads as the same range, to the second. */
export function timeRangeText({ from, to }: TimeRange, now: Date): string {
  const dates = [from, to].flatMap((end) => (end === undefined ? [] : [new Date(end)]));
  if (dates.some((date) => Number.isNaN(date.getTime()))) return [from, to].join(' to ');
  const isToday = (date: Date) => date.toDateString() === now.toDateString();
  const isAhead = (dates[0] ?? now) > now;
  const hasYear = isAhead || dates.some((date) => date.getFullYear() !== now.getFullYear());
  const dayOf = (date: Date) =>
    isToday(date) ? 'today' : `${dayFormat.format(date)}${hasYear ? ` ${date.getFullYear()}` : ''}`;
  const clockOf = (date: Date) => timeText(date.getTime(), date);
  const isWholeDays =
    (from === undefined || clockOf(new Date(from)) === '00:00:00') &&
    (to === undefined || clockOf(new Date(to)) === '23:59:59');
  const needsDay = !dates.every(isToday) || (isAhead && from !== undefined);
  const textOf = (end: string | undefined, seconds: RegExp) => {
    if (end === undefined) return undefined;
    const date = new Date(end);
    if (isWholeDays) return dayOf(date);
    return `${needsDay ? `${dayOf(date)}, ` : ''}${clockOf(date).replace(seconds, '')}`;
  };
  const isOneSecond = from?.slice(0, 19) === to?.slice(0, 19);
  const first = textOf(from, isOneSecond ? /^$/u : /:00$/u);
  const last = textOf(to, isOneSecond ? /^$/u : /:59$/u);
  if (first === undefined) return last === undefined ? '' : `until ${last}`;
  if (last === undefined) return `since ${first}`;
  return first === last ? first : `${first} to ${last}`;
}
