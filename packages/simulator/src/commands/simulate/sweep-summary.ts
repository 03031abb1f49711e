/**
 * Formats a sweep's summary and its failing seeds.
 */
import type { ConsistencyLevel } from '@stormglass/core';
import type { BrokenSeed, Tally } from './tally.ts';

/** Violations printed per seed. */
const SHOWN_VIOLATIONS_MAX = 5;
/** Failing seeds printed per level; the rest are only counted. */
export const SHOWN_SEEDS_MAX = 10;

const listOf = (counts: ReadonlyMap<string, number>): string =>
  counts.size === 0
    ? 'none'
    : [...counts]
        .toSorted(([a], [b]) => (a < b ? -1 : 1))
        .map(([name, times]) => `${times} ${name}`)
        .join(', ');

export function levelSummary(level: ConsistencyLevel, tally: Tally, seconds: number): string {
  const { schedules, operations, turns, virtualMs, faults, answers, features, broken } = tally;
  const shown = broken
    .slice(0, SHOWN_SEEDS_MAX)
    .map(({ seed }) => seed)
    .join(' ');
  return [
    `${level}: ${schedules} schedules in ${seconds.toFixed(1)} s, ${Math.round(schedules / seconds)} a second`,
    `  ${operations} operations checked, ${turns} turns, ${Math.round(virtualMs / 1000)} s of virtual time`,
    `  faults injected: ${listOf(faults)}`,
    `  invocations: ${listOf(answers)}`,
    `  also checked: ${listOf(features)}`,
    `  violations: ${broken.length === 0 ? 'none' : `${broken.length} seeds, first ${shown}`}`,
    '',
  ].join('\n');
}

export function brokenSeedText(
  level: ConsistencyLevel,
  { seed, violations }: BrokenSeed,
  machines: number | undefined,
  hasReplicas: boolean | undefined,
): string {
  const replicas = hasReplicas === undefined ? '' : ` --${hasReplicas ? '' : 'no-'}replicas`;
  const command = `npm run simulate -- --level ${level}${machines === undefined ? '' : ` --machines ${machines}`}${replicas}`;
  const shown = violations.slice(0, SHOWN_VIOLATIONS_MAX);
  const more = violations.length - SHOWN_VIOLATIONS_MAX;
  return [
    `${level} seed ${seed}:`,
    ...shown.map(({ kind, sentence }) => `  ${kind}: ${sentence}`),
    ...(more > 0 ? [`  and ${more} more`] : []),
    `  Again: ${command} --seed ${seed} --schedules 1`,
    `  What happens: ${command} --trace ${seed}`,
    '',
  ].join('\n');
}
