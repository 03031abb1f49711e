/**
 * Checks that the members of a set or a map agree with its version, wherever it is seen. The checkers compare
 * only versions at rest and on disk, and no values of a key that was ever deleted.
 */
import { toVersionVector } from '@stormglass/contract';
import {
  type Capsule,
  type CapsuleOrAbsent,
  covers,
  joinCopies,
  type Key,
  valueOf,
  versionText,
} from '@stormglass/core';
import type { SimHistory } from '../history/history.ts';
import type { Violation } from './violation.ts';

interface Sighting {
  readonly place: string;
  readonly capsule: Extract<Capsule, { kind: 'set' | 'map' }>;
}

const lacksMembersOf = ({ capsule }: Sighting, { capsule: other }: Sighting): boolean =>
  capsule.kind === other.kind &&
  capsule.epoch === other.epoch &&
  covers(capsule.clock, other.clock) &&
  valueOf(joinCopies(capsule, other)) !== valueOf(capsule);

const describe = ({ place, capsule }: Sighting): string =>
  `${place} has ${valueOf(capsule)} as ${versionText(toVersionVector(capsule.clock))}`;

/** A version has all members of every version that it covers, between two deletes and two cluster starts. */
export function checkMembers(history: SimHistory): readonly Violation[] {
  const violations = new Map<Key, Violation>();
  const sightings = new Map<Key, Sighting[]>();
  const see = (place: string, key: Key, capsule: CapsuleOrAbsent): void => {
    if (capsule === 'absent' || (capsule.kind !== 'set' && capsule.kind !== 'map')) return;
    const earlier = sightings.get(key) ?? [];
    const seen = { place, capsule };
    const other = earlier.find((one) => lacksMembersOf(seen, one) || lacksMembersOf(one, seen));
    if (other !== undefined && !violations.has(key)) {
      const sentence = `Of ${key}, ${describe(other)}, but ${describe(seen)}`;
      violations.set(key, { kind: 'wrong-value', key, sentence });
    }
    sightings.set(key, [...earlier, seen]);
  };
  /** A read after a write shows members that are not committed. */
  const written = new Set<string>();
  for (const entry of history) {
    if (entry.kind === 'write-result' || entry.kind === 'get-result') {
      const access = `${entry.invocation} ${entry.attempt} ${entry.key}`;
      if (entry.kind === 'write-result') written.add(access);
      else if (!written.has(access)) see(entry.invocation, entry.key, entry.capsule);
    } else if (entry.kind === 'held') see(entry.place, entry.key, entry.capsule);
    else if (entry.kind === 'start') {
      for (const [key, capsule] of entry.held) see('the disk', key, capsule);
      sightings.clear();
    }
  }
  return [...violations.values()];
}
