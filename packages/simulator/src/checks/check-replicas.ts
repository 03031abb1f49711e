/**
 * Checks that gossip alone brings the replicas of a key to one state.
 */
import { toVersionVector } from '@stormglass/contract';
import { type Capsule, clocksEqual, etagOf, versionOf, versionText } from '@stormglass/core';
import type { SimHistory } from '../history/history.ts';
import type { Violation } from './violation.ts';

const areEqual = (a: Capsule, b: Capsule): boolean =>
  etagOf(a) === etagOf(b) && clocksEqual(versionOf(a), versionOf(b));

export const checkReplicas = (history: SimHistory): readonly Violation[] =>
  history.flatMap((entry) => {
    if (entry.kind !== 'replicas') return [];
    const { key, holders } = entry;
    const [owner, ...replicas] = holders;
    if (owner === undefined || replicas.every(({ value }) => areEqual(owner.value, value)))
      return [];
    const states = holders.map(
      ({ node, value }) => `${node} has ${versionText(toVersionVector(versionOf(value)))}`,
    );
    const sentence = `At rest the replicas of ${key} differ: ${states.join(', ')}`;
    return [{ kind: 'replicas-differ', key, sentence }];
  });
