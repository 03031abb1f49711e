/**
 * A run limit in words.
 */
import type { RunLimit } from './settings.ts';

const UNITS = [
  ['day', 86_400_000],
  ['hour', 3_600_000],
  ['minute', 60_000],
  ['second', 1_000],
] as const;

const counted = (count: number, noun: string): string =>
  `${count} ${noun}${count === 1 ? '' : 's'}`;

function periodOf(perMs: number): string {
  const [unit, ms] = UNITS.find((candidate) => perMs % candidate[1] === 0) ?? [];
  if (unit === undefined) return `in ${perMs} ms`;
  return perMs === ms ? `per ${unit}` : `in ${counted(perMs / ms, unit)}`;
}

/** Such as "1 run at a time for each order.customer". */
export function describeLimit({ key, concurrent, runs = 0, perMs = 0 }: RunLimit): string {
  const period = concurrent === undefined ? periodOf(perMs) : 'at a time';
  return `${counted(concurrent ?? runs, 'run')} ${period}${key === undefined ? '' : ` for each ${key}`}`;
}
