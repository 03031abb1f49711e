// A deleted key can be reused for any kind of lattice, and its old contents never reappear.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { NO_DEPENDENCIES } from '../clock/dependencies.ts';
import { clocksEqual, joinClocks } from '../clock/vector-clock.ts';
import { compareCapsules } from '../testkit/capsule-lattices.ts';
import { reuseArbitrary, reuseKey } from '../testkit/reused-key-histories.ts';
import { afterRestart } from './after-restart.ts';
import { applyMerge, type MergeStamp } from './apply-merge.ts';
import { dependenciesOf, isDeleted, valueOf, versionOf } from './capsule-view.ts';
import type { Capsule, MergeOperand } from './capsule.ts';
import { deletion } from './delete-capsule.ts';
import { isMismatch, joinCapsules } from './join-capsules.ts';
import { withTombstonesOf } from './kinds.ts';
import { registerOf } from './register-capsule.ts';
import { withDependencies } from './with-dependencies.ts';

const isSame = (a: Capsule, b: Capsule): boolean => compareCapsules(a, b) === 'same';

/** Two kinds cannot be joined if neither has seen the other's delete. All other pairs must obey the laws. */
function* brokenLaws(capsules: readonly Capsule[]): Generator<string> {
  const isSameJoin = (a: ReturnType<typeof joinCapsules>, b: typeof a): boolean =>
    isMismatch(a) || isMismatch(b) ? isMismatch(a) && isMismatch(b) : isSame(a, b);
  for (const a of capsules) {
    if (joinCapsules(a, a) !== a || joinCapsules(a, structuredClone(a)) !== a) yield 'idempotent';
    for (const b of capsules) {
      const ab = joinCapsules(a, b);
      if (!isSameJoin(ab, joinCapsules(b, a))) yield 'commutative';
      if (isMismatch(ab)) continue;
      const version = joinClocks(versionOf(a), versionOf(b));
      if (!clocksEqual(versionOf(ab), version)) yield 'version';
      for (const c of capsules) {
        const bc = joinCapsules(b, c);
        if (isMismatch(bc)) continue;
        if (!isSameJoin(joinCapsules(ab, c), joinCapsules(a, bc))) yield 'associative';
      }
    }
  }
}

test('[LAT1] [LAT2] [LAT5] [LAT11] a key that changes its kind obeys the lattice laws', () => {
  const met = new Set<number>();
  fc.assert(
    fc.property(reuseArbitrary, (steps) => {
      const { capsules, kinds } = reuseKey(steps);
      met.add(kinds.size);
      expect([...new Set(brokenLaws(capsules))]).toEqual([]);
    }),
    { numRuns: 150 },
  );
  // Guards against a vacuous test: some keys have held three kinds in turn.
  expect(Math.max(...met)).toBeGreaterThan(2);
});

test('[LAT11] accepted writes add nothing to the state at the owner, in any order', () => {
  fc.assert(
    fc.property(reuseArbitrary, (steps) => {
      const { capsules, stored } = reuseKey(steps);
      if (stored === undefined) return;
      for (const capsule of capsules) expect(joinCapsules(stored, capsule)).toBe(stored);
    }),
    { numRuns: 500 },
  );
});

const by = (writer: string, counter: number, timestamp = counter): MergeStamp => ({
  writer,
  counter,
  timestamp,
  dependencies: NO_DEPENDENCIES,
});
const ONE: MergeOperand = { kind: 'counter', add: 1 };

function certain(capsule: Capsule | { readonly mismatch: object }): Capsule {
  if ('mismatch' in capsule) throw new Error('The kinds differ');
  return capsule;
}
const join = (a: Capsule, b: Capsule): Capsule => certain(joinCapsules(a, b));

const put = (held: Capsule | undefined, value: string, timestamp: number): Capsule => {
  const plain = { context: new Map(), dependencies: NO_DEPENDENCIES };
  return withTombstonesOf(held, registerOf({ writer: 'p', timestamp, ...plain, value }));
};

test('[LAT11] a merge that was made before the delete does not bring the old count back', () => {
  const five = certain(applyMerge(undefined, { kind: 'counter', add: 5 }, by('a', 1)));
  const late = certain(applyMerge(five, ONE, by('b', 2)));
  const gone = join(five, deletion(five, by('c', 3)));
  const text = join(gone, put(gone, '"text"', 4));
  expect(valueOf(text)).toBe('"text"');
  expect(valueOf(join(text, late)), 'while it is a register').toBe('"text"');
  const empty = join(text, deletion(text, by('c', 5)));
  const again = join(empty, certain(applyMerge(empty, ONE, by('a', 6))));
  expect(valueOf(join(again, late)), 'when it is a counter again').toBe('1');
  expect(valueOf(join(join(again, text), five))).toBe('1');
});

test('[LAT11] a put that knows nothing of a deleted counter takes its place', () => {
  const gone = deletion(certain(applyMerge(undefined, ONE, by('a', 1))), by('a', 2));
  const after = join(gone, put(undefined, '1', 3));
  expect(valueOf(after)).toBe('1');
  expect(after.kind).toBe('register');
});

test('[LAT4] two kinds of lattice do not join unless one has seen the other deleted', () => {
  const gone = deletion(put(undefined, '1', 1), by('a', 2));
  const counter = join(gone, certain(applyMerge(gone, ONE, by('a', 3))));
  const mismatch = { held: 'counter', offered: 'register' };
  expect(joinCapsules(counter, put(gone, '2', 4))).toEqual({ mismatch });
});

test('[CR7] tombstones of other kinds keep their dependencies until those are stable', () => {
  const dependencies = new Map([['l', new Map([['x', 1]])]]);
  const counter = certain(applyMerge(undefined, ONE, by('a', 1)));
  const text = put(deletion(counter, { ...by('a', 2), dependencies }), '1', 3);
  expect(dependenciesOf(text)).toEqual(dependencies);
  expect(dependenciesOf(withDependencies(text, () => NO_DEPENDENCIES)).size).toBe(0);
});

test('a restart of the cluster drops the tombstones of earlier kinds', () => {
  const gone = deletion(put(undefined, '1', 1), by('a', 2));
  const counter = certain(applyMerge(gone, ONE, by('a', 3)));
  expect(isDeleted(counter)).toBe(false);
  expect(afterRestart(counter, 7).tombstones).toBeUndefined();
});
