/**
 * Times in ISO 8601, read without `Date`, which core may not use and which takes February 30 for March.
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
