/** The order of two values in a condition. */

const DAY = /^\d{4}-\d\d-\d\d$/u;
const CLOCK = /([01]\d|2[0-3]):([0-5]\d)(?::([0-5]\d|60)(\.\d+)?)?/u;
const OFFSET = /Z|([+-])([01]\d|2[0-3])(?::?([0-5]\d))?/u;
const TIME = new RegExp(`^(.{10})[T ]${CLOCK.source}(?:${OFFSET.source})$`, 'iu');

export interface Ordered {
  readonly kind: 'number' | 'day' | 'time';
  readonly rank: number;
  /** Apart from the rank, since one number could not hold nanoseconds too. */
  readonly fraction: number;
}

// Only numbers, ISO days, and ISO times with an offset have an order. As strings, "9,50" would be above
// "10,00", and a time in Tokyo would be later than the same time in London.
export function orderedOf(value: unknown): Ordered | undefined {
  if (typeof value === 'number') return { kind: 'number', rank: value, fraction: 0 };
  if (typeof value !== 'string') return undefined;
  const [, day = value, hour, minute, second = 0, fraction = 0, sign, zoneHours, zoneMinutes = 0] =
    TIME.exec(value) ?? [];
  const dayMs = DAY.test(day) ? Date.parse(day) : Number.NaN;
  // Date.parse takes 30 February for a day in March.
  if (Number.isNaN(dayMs) || !new Date(dayMs).toISOString().startsWith(day)) return undefined;
  if (hour === undefined) return { kind: 'day', rank: dayMs, fraction: 0 };
  const offset = (sign === '-' ? -1 : 1) * (Number(zoneHours ?? 0) * 60 + Number(zoneMinutes));
  const seconds = (Number(hour) * 60 + Number(minute) - offset) * 60 + Number(second);
  return { kind: 'time', rank: dayMs / 1000 + seconds, fraction: Number(fraction) };
}

// Negative if the left value comes first, and undefined if the two have no order.
export function orderOf(left: unknown, right: unknown): number | undefined {
  const [first, second] = [orderedOf(left), orderedOf(right)];
  if (first === undefined || first.kind !== second?.kind) return undefined;
  return first.rank - second.rank || first.fraction - second.fraction;
}

export const ORDERED_FORMS =
  'Only two numbers such as 1250.5, two days such as 2027-01-31, ' +
  'or two times such as 2027-01-31T09:30:00+01:00 have an order';
