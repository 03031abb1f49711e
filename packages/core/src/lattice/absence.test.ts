/**
 * Absence is the bottom below every kind of capsule.
 */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { EMPTY_CLOCK } from '../clock/vector-clock.ts';
import { historyArbitrary, playHistory } from '../testkit/capsule-histories.ts';
import { type Lattice, lawViolations, orderOf } from '../testkit/lattice-laws.ts';
import { versionOf } from './capsule-view.ts';
import { capsuleKinds, type CapsuleOrAbsent } from './capsule.ts';
import { joinCopies } from './join-capsules.ts';

const withAbsence: Lattice<CapsuleOrAbsent> = {
  bottom: 'absent',
  join: joinCopies,
  compare: (a, b) => orderOf<CapsuleOrAbsent>(joinCopies, a, b),
};

test.each(capsuleKinds)(
  '[LAT12] a %s obeys the lattice laws with absence as its bottom',
  (kind) => {
    fc.assert(
      fc.property(historyArbitrary, (steps) => {
        const capsules = playHistory(kind, steps).capsules.slice(-6);
        expect(lawViolations(withAbsence, [withAbsence.bottom, ...capsules])).toEqual([]);
      }),
      { numRuns: 30 },
    );
  },
);

test('[LAT12] absence has the empty version, and a missing copy counts as absent', () => {
  expect(versionOf('absent')).toBe(EMPTY_CLOCK);
  expect(versionOf(undefined)).toBe(EMPTY_CLOCK);
  expect(joinCopies(undefined, 'absent')).toBe('absent');
});
