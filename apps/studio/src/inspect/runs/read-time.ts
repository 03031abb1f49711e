/** One time or period as people type it. All of the text must be understood. Pure. */
import { parse } from 'chrono-node/en';

type ParsedResult = ReturnType<typeof parse>[number];
export type Unit = 'second' | 'minute' | 'hour' | 'day' | 'week' | 'month' | 'year';

/** A period of `count` units. */
export interface Period {
  readonly start: Date;
  readonly unit: Unit;
  readonly count?: number;
  /** The text leaves this unit open: "10:42" comes every day, "Mar 3" every year. */
  readonly every?: 'day' | 'week' | 'year' | undefined;
  /** "last hour" and "5 minutes ago" reach to the present. */
  readonly isSince?: boolean;
}

const MS_OF = { second: 1_000, minute: 60_000, hour: 3_600_000 };

/** Days and longer units follow the calendar, because a day need not have 24 hours. */
export function later(date: Date, unit: Unit, count: number): Date {
  const moved = new Date(date);
  if (unit === 'year') moved.setFullYear(moved.getFullYear() + count);
  else if (unit === 'month') moved.setMonth(moved.getMonth() + count);
  else if (unit === 'week') moved.setDate(moved.getDate() + 7 * count);
  else if (unit === 'day') moved.setDate(moved.getDate() + count);
  else moved.setTime(moved.getTime() + MS_OF[unit] * count);
  return moved;
}

/** A week begins on Monday. */
function startOf(date: Date, unit: Unit): Date {
  if (unit === 'second' || unit === 'minute')
    return new Date(Math.floor(date.getTime() / MS_OF[unit]) * MS_OF[unit]);
  const [year, month, day] = [date.getFullYear(), date.getMonth(), date.getDate()];
  if (unit === 'hour') return new Date(year, month, day, date.getHours());
  if (unit === 'week') return new Date(year, month, day - ((date.getDay() + 6) % 7));
  return new Date(year, unit === 'year' ? 0 : month, unit === 'day' ? day : 1);
}

const MONTHS = 'jan feb mar apr may jun jul aug sep oct nov dec'.split(' ');
const DOTTED_DATE = /(?<![\d:.])(\d\d?)\. ?(\d\d?)(?:\. ?(\d{4})|\.(\d\d)|\.)?(?![\d:.]| ?[ap]m)/gu;

/** With dots the day comes first, but the library tries the month first. */
const withNamedMonths = (text: string): string =>
  text
    .replaceAll(DOTTED_DATE, (whole, day: string, month: string, long?: string, short?: string) => {
      const year = long ?? (short === undefined ? undefined : `20${short}`);
      const name = MONTHS[Number(month) - 1];
      if (name !== undefined) return `${name} ${day}${year === undefined ? '' : ` ${year}`},`;
      return year === undefined ? whole : '?';
    })
    .replace(/(?<=^\d\d?)\. (?=[a-z])/u, ' ')
    .replaceAll(/,+/gu, ',')
    .replace(/[,.]$/u, '');

/** The library would read 2026-13-01 as 13 January. */
const NO_SUCH_MONTH = /\d{4}[-/.](?:1[3-9]|[2-9]\d)[-/.]/u;

/** The library finds times inside any text, so it must have taken the whole. */
function parseWhole(text: string, now: Date): ParsedResult | undefined {
  const [found] = parse(text, now);
  return found?.text === text && !NO_SUCH_MONTH.test(text) ? found : undefined;
}

function periodFrom(moment: ParsedResult['start']): Period | undefined {
  const has = (component: Parameters<typeof moment.isCertain>[0]) => moment.isCertain(component);
  const hasDay = has('day') || has('weekday');
  const unit = (
    [
      ['second', has('second')],
      ['minute', has('hour')],
      ['day', hasDay],
      ['month', has('month')],
    ] as const
  ).find(([, isNamed]) => isNamed)?.[0];
  if (unit === undefined) return undefined;
  const start = startOf(moment.date(), unit);
  if (has('month')) return { start, unit, every: has('year') ? undefined : 'year' };
  return { start, unit, every: hasDay ? 'week' : 'day' };
}

/** The periods that the library does not know, or takes for their first day. */
function calendarPeriod(text: string, now: Date): Period | undefined {
  const unit = (['minute', 'hour', 'week', 'month', 'year'] as const).find(
    (one) => text === `this ${one}`,
  );
  if (unit !== undefined) return { start: startOf(now, unit), unit };
  const named = MONTHS.indexOf(text.replace(/^sept/u, 'sep').replace(/\.$/u, ''));
  if (named >= 0)
    return { start: new Date(now.getFullYear(), named), unit: 'month', every: 'year' };
  const [, year, month] =
    /^(20\d\d)(?:[-/](0?[1-9]|1[0-2]))?$/u.exec(text.replace(/^(\d\d?)[./](\d{4})$/u, '$2-$1')) ??
    [];
  if (year === undefined) return undefined;
  const start = new Date(Number(year), Number(month ?? 1) - 1);
  return { start, unit: month === undefined ? 'year' : 'month' };
}

/** The first hour and the number of hours. */
const PARTS_OF_DAY = new Map([
  ['morning', [0, 12]],
  ['afternoon', [12, 6]],
  ['evening', [18, 6]],
]);

function partOfDay(text: string, now: Date): Period | undefined {
  const [, dayText = '', part = ''] = /^(.+) (\w+)$/u.exec(text) ?? [];
  const [hour, count = 1] = PARTS_OF_DAY.get(part) ?? [];
  if (hour === undefined) return undefined;
  const day = readTime(dayText === 'this' ? 'today' : dayText, now);
  if (day?.unit !== 'day') return undefined;
  const start = new Date(day.start);
  start.setHours(hour);
  return { start, unit: 'hour', count, every: day.every };
}

/** The library accepts these words, and then ignores them or picks one day. */
const VAGUE = /morning|afternoon|evening|(?<!mid)night|weekend|^(?:next|this quarter)/u;

/** @param typed in lower case, with single spaces */
export function readTime(typed: string, now: Date): Period | undefined {
  const bare = typed.trim().replace(/^(?:(?:in|on|at|during|the) )+/u, '');
  const own = calendarPeriod(bare, now) ?? partOfDay(bare, now);
  if (own !== undefined) return own;
  const text = withNamedMonths(bare);
  const found = parseWhole(text, now);
  if (found === undefined || found.end) return undefined;
  const { start } = found;
  if (VAGUE.test(text) && !start.isCertain('hour')) return undefined;
  if (!found.tags().has('result/relativeDate')) {
    const period = periodFrom(start);
    // "last Friday" has left the present week already.
    return period && text.startsWith('last ') ? { ...period, every: undefined } : period;
  }
  if (start.date() > now) return undefined;
  const unit = start.isCertain('hour') ? (periodFrom(start)?.unit ?? 'minute') : 'day';
  return { start: startOf(start.date(), unit), unit, isSince: /^[lp]ast | ago$/u.test(text) };
}

/** A range whose ends share a part: "10-11am", "Dec 3-5". */
export function readShortRange(typed: string, now: Date): readonly [Period, Period] | undefined {
  const found = parseWhole(withNamedMonths(typed), now);
  if (!found?.end || VAGUE.test(typed)) return undefined;
  const [first, last] = [periodFrom(found.start), periodFrom(found.end)];
  return first && last && [first, last];
}
