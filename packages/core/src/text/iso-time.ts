/** Parses and formats ISO 8601 times. */
const DAY = String.raw`(\d{4})-(\d\d)-(\d\d)`;
const TIME = String.raw`T(\d\d):([0-5]\d)(?::([0-5]\d)(?:\.(\d+))?)?`;
const ZONE = String.raw`Z|([+-])([01]\d|2[0-3])(?::?([0-5]\d))?`;
const ISO_TIME = new RegExp(`^${DAY}(?:${TIME}(?:${ZONE}))?$`, 'u');

/** Milliseconds since 1970; `undefined` unless the value is a date, or a time with its zone, in ISO 8601. */
export function msOfIsoTime(value: unknown): number | undefined {
  const parts = typeof value === 'string' ? ISO_TIME.exec(value) : null;
  if (parts === null) return undefined;
  const at = (index: number): number => Number(parts[index] ?? 0);
  const day = parts[0].slice(0, 10);
  const dayMs = Date.parse(day);
  const minutes = at(4) * 60 + at(5);
  // `Date` would accept February 30 as a day in March.
  if (Number.isNaN(dayMs) || !isoTimeOfMs(dayMs).startsWith(day) || minutes > 24 * 60)
    return undefined;
  const zoneMinutes = (parts[8] === '-' ? -1 : 1) * (at(9) * 60 + at(10));
  const ms = Number((parts[7] ?? '').padEnd(3, '0').slice(0, 3));
  return dayMs + ((minutes - zoneMinutes) * 60 + at(6)) * 1_000 + ms;
}

/** The time in UTC, with milliseconds. */
export const isoTimeOfMs = (ms: number): string => new Date(ms).toISOString();

/** The date and the time of day in UTC, such as `2027-01-04` and `14:15:39.365`, for a time since 1970. */
export function utcDateAndTime(wallMs: number): { readonly date: string; readonly time: string } {
  const [date = '', time = ''] = isoTimeOfMs(wallMs).slice(0, -1).split('T');
  return { date, time };
}
