/** Formats times in the browser's time zone. */

const clock = { hour: '2-digit', minute: '2-digit', second: '2-digit', hourCycle: 'h23' } as const;
const seconds = new Intl.DateTimeFormat('en', clock);
const milliseconds = new Intl.DateTimeFormat('en', { ...clock, fractionalSecondDigits: 3 });
const day = new Intl.DateTimeFormat('en', { month: 'short', day: 'numeric' });

/** `10:42:07`, preceded by the day and year if they differ from those of `now`. */
export function timeText(
  at: string | number,
  now: Date,
  { withMs = false, withDay = false } = {},
): string {
  const date = new Date(at);
  if (Number.isNaN(date.getTime())) return String(at);
  const time = (withMs ? milliseconds : seconds).format(date);
  if (!withDay && date.toDateString() === now.toDateString()) return time;
  const year = date.getFullYear() === now.getFullYear() ? '' : ` ${date.getFullYear()}`;
  return `${day.format(date)}${year}, ${time}`;
}

/** `Mar 3, 10:42:07`: always with the day. */
export const dateTimeText = (at: string | number, now: Date): string =>
  timeText(at, now, { withDay: true });

/** The time that the figures of health cover. */
export const HEALTH_SPAN = 'last 30 minutes';

/** `Los Angeles` for `America/Los_Angeles`. */
export const zonePlaceOf = (zone: string): string =>
  zone.startsWith('Etc/') ? zone : zone.replace(/^.*\//u, '').replaceAll('_', ' ');
