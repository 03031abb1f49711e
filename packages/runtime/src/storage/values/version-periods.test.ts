import { clockOf } from '@stormglass/core';
import { expect, test } from 'vitest';
import { NEVER, VersionPeriods } from './version-periods.ts';

/** Changes one key `changes` times, and counts the replaced versions whose periods are still known. */
function remembered(changes: number, writers: number): number {
  const periods = new VersionPeriods(0);
  const idle = Array.from({ length: writers - 1 }, (_, n) => [`w2-${n}`, 1] as const);
  const versions = Array.from({ length: changes }, (_, n) => clockOf([['w1', n + 1], ...idle]));
  for (const [n, before] of versions.entries())
    periods.add('k', { before, endedUs: n + 1, joinedUs: n + 1 });
  const sampled = versions.filter((_, n) => n % 100 === 0);
  return 100 * sampled.filter((version) => periods.of('k', version) !== NEVER).length;
}

test('a node remembers thousands of changes of a key with a few writers', () => {
  expect(remembered(3_000, 10)).toBe(3_000);
});

test('a node remembers fewer changes of a key with many writers, so that their clocks take bounded memory', () => {
  expect(remembered(3_000, 100)).toBe(1_000);
});
