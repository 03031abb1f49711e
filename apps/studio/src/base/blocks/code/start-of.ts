/** The chips *start day* and *start time*. */
import type { RunChip } from '../../document/form-values.ts';

const DAY_MS = 86_400_000;

// The day is that of the time zone, and a shift of it counts calendar days.
export function startOf({ $run, days = 0, zone = 'UTC' }: RunChip, startedAtMs: number): string {
  if ($run === 'time') return new Date(startedAtMs + days * DAY_MS).toISOString();
  const format = new Intl.DateTimeFormat('en', {
    timeZone: zone,
    year: 'numeric',
    month: 'numeric',
    day: 'numeric',
  });
  const parts = format.formatToParts(startedAtMs);
  const part = (name: string): number => Number(parts.find(({ type }) => type === name)?.value);
  return new Date(Date.UTC(part('year'), part('month') - 1, part('day') + days))
    .toISOString()
    .slice(0, 10);
}
