// Compares the cache's estimate of its size with the memory that V8 actually uses.
import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { type Capsule, correctedProtocol, EMPTY_CLOCK, NO_DEPENDENCIES } from '@stormglass/core';
import { expect, test } from 'vitest';
import { causal } from '../testkit/cache-stage.ts';
import { CachedVersions } from './cached-versions.ts';

setFlagsFromString('--expose-gc');
const collect: () => void = runInNewContext('gc');

function usedBytes(): number {
  collect();
  return getHeapStatistics().used_heap_size;
}

/** Returns a flat, unshared copy of the string, like a decoder produces. */
const decoded = (text: string): string => Buffer.from(text).toString();
const many = <T>(make: (n: number) => T): T[] => Array.from({ length: 5_000 }, (_, n) => make(n));
const metadata = { epoch: 0, clock: EMPTY_CLOCK, dependencies: NO_DEPENDENCIES };

test.each<[string, () => Capsule]>([
  [
    'sets',
    () => ({ ...metadata, kind: 'set', elements: new Set(many((n) => decoded(`"u${n}"`))) }),
  ],
  [
    'maps',
    () => {
      const field = (n: number) => ({
        value: decoded(`"v${n}"`),
        writer: decoded('w1.1'),
        timestamp: 1e15 + n,
      });
      return {
        ...metadata,
        kind: 'map',
        fields: new Map(many((n) => [decoded(`u${n}`), field(n)])),
      };
    },
  ],
  ['Latin text', () => causal(decoded('a'.repeat(300_000)), ['w', 1])],
  ['Greek text', () => causal(decoded('α'.repeat(300_000)), ['w', 1])],
])('%s are counted at roughly the memory that they use', (_name, make) => {
  const versions = new CachedVersions(correctedProtocol);
  const before = usedBytes();
  for (let n = 0; n < 40; n += 1) versions.merge(`k${n}`, make());
  const takenBytes = usedBytes() - before;
  expect(versions.bytes / takenBytes).toBeGreaterThan(0.7);
  expect(versions.bytes / takenBytes).toBeLessThan(1.7);
});
