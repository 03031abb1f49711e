/**
 * Parses and formats ISO 8601 times without `Date`. Core may not use `Date`, and it would accept February 30
 * as a day in March.
 */
const DAY = String.raw`(\d{4})-(\d\d)-(\d\d)`;
const TIME = String.raw`T(\d\d):([0-5]\d)(?::([0-5]\d)(?:\.(\d+))?)?`;
const ZONE = String.raw`Z|([+-])([01]\d|2[0-3])(?::?([0-5]\d))?`;
const ISO_TIME = new RegExp(`^${DAY}(?:${TIME}(?:${ZONE}))?$`, 'u');

/** The days from 1970 to the first of a month. Years count from March, so that the leap day comes last. */
function daysBefore(year: number, month: number): number {
  const years = month > 2 ? year : year - 1;
  const leapDays = Math.floor(years / 4) - Math.floor(years / 100) + Math.floor(years / 400);
  return years * 365 + leapDays + Math.floor((153 * ((month + 9) % 12) + 2) / 5) - 719_468;
}

/** Milliseconds since 1970; `undefined` unless the value is a date, or a time with its zone, in ISO 8601. */
export function msOfIsoTime(value: unknown): number | undefined {
  const parts = typeof value === 'string' ? ISO_TIME.exec(value) : null;
  if (parts === null) return undefined;
  const at = (index: number): number => Number(parts[index] ?? 0);
  const [year, month, day] = [at(1), at(2), at(3)];
  const days = daysBefore(year, month) + day - 1;
  const minutes = at(4) * 60 + at(5);
  if (
    month < 1 ||
    month > 12 ||
    day < 1 ||
    days >= daysBefore(year, month + 1) ||
    minutes > 24 * 60
  )
    return undefined;
  const zoneMinutes = (parts[8] === '-' ? -1 : 1) * (at(9) * 60 + at(10));
  const ms = Number((parts[7] ?? '').padEnd(3, '0').slice(0, 3));
  return ((days * 24 * 60 + minutes - zoneMinutes) * 60 + at(6)) * 1_000 + ms;
}

const DAY_MS = 24 * 60 * 60 * 1_000;

/** The time in UTC, with milliseconds. For the years 1970 to 9999. */
export function isoTimeOfMs(ms: number): string {
  const days = Math.floor(ms / DAY_MS);
  let [year, month] = [1970 + Math.floor(days / 366), 1];
  while (daysBefore(year + 1, 1) <= days) year += 1;
  while (month < 12 && daysBefore(year, month + 1) <= days) month += 1;
  const two = (number: number): string => String(Math.floor(number)).padStart(2, '0');
  const seconds = (ms % DAY_MS) / 1_000;
  const time = `${two(seconds / 3_600)}:${two((seconds / 60) % 60)}:${two(seconds % 60)}`;
  const fraction = String(Math.floor(ms % 1_000)).padStart(3, '0');
  return `${year}-${two(month)}-${two(days - daysBefore(year, month) + 1)}T${time}.${fraction}Z`;
}

const padded = (number: number, digits: number): string => String(number).padStart(digits, '0');

/** The date and the time of day in UTC, such as `2027-01-04` and `14:15:39.365`, for a time since 1970. */
export function utcDateAndTime(wallMs: number): { readonly date: string; readonly time: string } {
  const [days, ms] = [Math.floor(wallMs / 86_400_000), wallMs % 86_400_000];
  let year = 1970 + Math.floor(days / 366);
  while (daysBefore(year + 1, 1) <= days) year += 1;
  let month = 12;
  while (daysBefore(year, month) > days) month -= 1;
  const day = days - daysBefore(year, month) + 1;
  const clock = [ms / 3_600_000, (ms / 60_000) % 60, (ms / 1_000) % 60];
  return {
    date: `${year}-${padded(month, 2)}-${padded(day, 2)}`,
    time: `${clock.map((part) => padded(Math.floor(part), 2)).join(':')}.${padded(ms % 1_000, 3)}`,
  };
}
