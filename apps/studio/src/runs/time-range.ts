/** Times as people type them, to the filters `from` and `to` and back. */
import { parse } from 'chrono-node/en';
import { timeText } from '../text/time-text.ts';

type ParsedComponents = ReturnType<typeof parse>[number]['start'];

/** ISO 8601, both included. */
type TimeRange = Readonly<Record<'from' | 'to', string | undefined>>;

/** A time stands for all of its smallest unit: "10:42" lasts a minute, "yesterday" a day. */
function spanOf(moment: ParsedComponents, daysBack: number): TimeRange {
  const [from, to] = [moment.date(), moment.date()];
  for (const date of [from, to]) date.setDate(date.getDate() - daysBack);
  if (!moment.isCertain('hour')) {
    from.setHours(0, 0);
    to.setHours(23, 59);
  }
  if (!moment.isCertain('second')) {
    from.setSeconds(0);
    to.setSeconds(59);
  }
  from.setMilliseconds(0);
  to.setMilliseconds(999);
  return { from: from.toISOString(), to: to.toISOString() };
}

/** `undefined` where the text is no time. */
export function parseTimeRange(typed: string, now: Date): TimeRange | undefined {
  const text = typed.trim().toLowerCase();
  if (text === '') return { from: undefined, to: undefined };
  const [found] = parse(text, now);
  if (found === undefined) return undefined;
  const { start, end } = found;
  const isUntil = /^(?:until|before) /u.test(text);
  // Runs are in the past: "23:50" typed in the morning means last night, "Monday" the last one.
  const isAhead = !isUntil && !start.isCertain('day') && new Date(spanOf(start, 0).from ?? 0) > now;
  const daysBack = isAhead ? (start.isCertain('weekday') ? 7 : 1) : 0;
  const isSince = /^(?:since |after |(?:last|past) (?:\d|minute|hour|day|week|month))| ago$/u.test(
    text,
  );
  return {
    from: isUntil ? undefined : spanOf(start, daysBack).from,
    to: isSince ? undefined : spanOf(end ?? start, daysBack).to,
  };
}

export function timeRangeText({ from, to }: TimeRange, now: Date): string {
  const first = from === undefined ? undefined : timeText(from, now).replace(/:00$/u, '');
  const last = to === undefined ? undefined : timeText(to, now).replace(/:59$/u, '');
  if (first === undefined) return last === undefined ? '' : `until ${last}`;
  if (last === undefined) return `since ${first}`;
  if (first === last) return first;
  // Without a day of its own the end would be read as on the day of the beginning.
  return `${first} to ${first.includes(',') && !last.includes(',') ? 'today ' : ''}${last}`;
}
