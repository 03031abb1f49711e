/**
 * Checks that a key never goes back in the engine. Only with several machines can two storage nodes believe
 * that they own a key.
 */
import { toVersionVector } from '@stormglass/contract';
import { covers, type Key, type VectorClock, versionOf, versionText } from '@stormglass/core';
import type { SimHistory } from '../history/history.ts';
import type { Violation } from './violation.ts';

/** Each value that the engine takes covers the key's value before, in the same generation. */
export function checkStoredValues(history: SimHistory): readonly Violation[] {
  const violations: Violation[] = [];
  const stored = new Map<Key, VectorClock>();
  for (const entry of history) {
    if (entry.kind === 'start') stored.clear();
    if (entry.kind !== 'stored') continue;
    const { key } = entry;
    const [before, version] = [stored.get(key), versionOf(entry.capsule)];
    stored.set(key, version);
    if (before === undefined || covers(version, before)) continue;
    const [from, to] = [before, version].map((clock) => versionText(toVersionVector(clock)));
    violations.push({
      kind: 'overwritten',
      key,
      sentence: `In the engine ${key} went from ${from} to ${to}`,
    });
  }
  return violations;
}
