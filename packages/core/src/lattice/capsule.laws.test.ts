// The lattice laws over what can happen to a key: first every short history, then random longer ones.
import * as fc from 'fast-check';
import { expect, inject, test } from 'vitest';
import { clocksEqual, covers, joinClocks, type Ordering } from '../clock/vector-clock.ts';
import { historyArbitrary, type HistoryStep, playHistory } from '../testkit/capsule-histories.ts';
import {
  compareCapsules,
  counterLattice,
  dependenciesCover,
  mapLattice,
  maxLattice,
  registerLattice,
  setLattice,
} from '../testkit/capsule-lattices.ts';
import { type Lattice, lawViolations } from '../testkit/lattice-laws.ts';
import { dependenciesOf, siblingsOf, versionOf } from './capsule-view.ts';
import type { Capsule, CapsuleKind } from './capsule.ts';
import { isMismatch, joinCapsules } from './join-capsules.ts';
import { isCausalWrite } from './register-capsule.ts';

const bottoms: { readonly [K in CapsuleKind]: Capsule } = {
  register: registerLattice.bottom,
  counter: counterLattice.bottom,
  set: setLattice.bottom,
  map: mapLattice.bottom,
  max: maxLattice.bottom,
};
const RUNS = inject('suite') === 'soak' ? 150 : 30;
const dominates: ReadonlySet<Ordering> = new Set(['after', 'same']);

const kinds = Object.keys(bottoms) as readonly CapsuleKind[];

function join(a: Capsule, b: Capsule): Capsule {
  const joined = joinCapsules(a, b);
  if (isMismatch(joined)) throw new Error(`${a.kind} met ${b.kind}`);
  return joined;
}

const latticeOf = (kind: CapsuleKind): Lattice<Capsule> => ({
  bottom: bottoms[kind],
  join,
  compare: compareCapsules,
});

const write = (
  writer: number,
  replica: number,
  level: 'lww' | 'causal',
  blind: boolean,
): Extract<HistoryStep, { kind: 'write' }> => ({
  kind: 'write',
  writer,
  replica,
  level,
  blind,
  remove: false,
  value: writer,
  wallMs: 0,
});

const everyStep: readonly HistoryStep[] = [
  ...[0, 1].flatMap((writer) =>
    [0, 1].flatMap((replica) =>
      [true, false].flatMap((blind) => [
        write(writer, replica, 'causal', blind),
        write(writer, replica, 'lww', blind),
      ]),
    ),
  ),
  { kind: 'gossip', from: 0, to: 1 },
  { kind: 'gossip', from: 1, to: 0 },
];

test('[LAT1] [CR1] a register obeys the lattice laws in every history of three steps', () => {
  const lattice = latticeOf('register');
  const histories = everyStep.flatMap((a) =>
    everyStep.flatMap((b) => everyStep.map((c) => [a, b, c])),
  );
  const broken = histories.filter(
    (steps) => lawViolations(lattice, playHistory('register', steps).capsules).length > 0,
  );
  expect(histories).toHaveLength(18 ** 3);
  expect(broken).toEqual([]);
});

test.each(kinds)('[LAT1] [LAT2] [LAT3] a %s obeys the lattice laws in random histories', (kind) => {
  const lattice = latticeOf(kind);
  fc.assert(
    fc.property(historyArbitrary, (steps) => {
      expect(lawViolations(lattice, playHistory(kind, steps).capsules)).toEqual([]);
    }),
    { numRuns: RUNS },
  );
});

test.each(kinds)('[LAT5] version and dependencies of a %s follow its join', (kind) => {
  fc.assert(
    fc.property(historyArbitrary, (steps) => {
      const { capsules } = playHistory(kind, steps);
      for (const a of capsules) {
        for (const b of capsules) {
          const joined = join(a, b);
          const versions = joinClocks(versionOf(a), versionOf(b));
          expect(clocksEqual(versionOf(joined), versions)).toBe(true);
          if (dominates.has(compareCapsules(a, b))) {
            expect(dependenciesCover(dependenciesOf(a), dependenciesOf(b))).toBe(true);
          }
        }
      }
    }),
    { numRuns: RUNS },
  );
});

/**
 * A causal write is lost if it is not in the register, and no write in the register has seen it, even
 * transitively.
 */
function lostWrites(steps: readonly HistoryStep[], keepsRule: boolean): readonly string[] {
  const { capsules, published } = playHistory('register', steps, keepsRule);
  const final = capsules.reduce(join, registerLattice.bottom);
  const dots = published.map(({ capsule }) => newestDot(capsule));
  const present = new Set(
    final.kind === 'register' ? final.writes.filter(isCausalWrite).map(dotOf) : [],
  );
  const covered = new Set<string>();
  for (const [at, { seen }] of published.entries()) {
    const dot = dots[at];
    if (dot === undefined || seen?.kind !== 'register') continue;
    for (const seenWrite of seen.writes.filter(isCausalWrite)) covered.add(dotOf(seenWrite));
  }
  return dots.filter(
    (dot) => dot !== undefined && !present.has(dot) && !covered.has(dot),
  ) as string[];
}

const dotOf = (dot: { readonly writer: string; readonly counter: number }): string =>
  `${dot.writer}:${dot.counter}`;

function newestDot(capsule: Capsule): string | undefined {
  if (capsule.kind !== 'register') return undefined;
  const newest = capsule.writes.filter(isCausalWrite).toSorted((a, b) => b.timestamp - a.timestamp);
  return newest[0] === undefined ? undefined : dotOf(newest[0]);
}

test('[CR11] [CR4] no causal write is lost as long as each writer publishes its earlier writes with a new one', () => {
  fc.assert(
    fc.property(historyArbitrary, (steps) => {
      expect(lostWrites(steps, true)).toEqual([]);
    }),
    { numRuns: 500 },
  );
});

// b saw only a's second write, so b's clock covers the first write although b never received it.
test('[CR4] a writer that publishes a blind write alone loses the earlier one', () => {
  const steps: readonly HistoryStep[] = [
    write(0, 0, 'causal', true),
    write(0, 1, 'causal', true),
    write(1, 1, 'causal', false),
    { kind: 'gossip', from: 0, to: 1 },
  ];
  expect(lostWrites(steps, true)).toEqual([]);
  expect(lostWrites(steps, false)).toEqual(['a:1']);
});

/** Whether each capsule holds every merge that its clock counts; `steps` without deletes. */
function holdsWhatItCounts(steps: readonly HistoryStep[], keepsRule: boolean): boolean {
  const { capsules, published } = playHistory('set', steps, keepsRule);
  return capsules.every((capsule) =>
    published.every(({ capsule: merge }) => {
      const isCounted = covers(versionOf(capsule), versionOf(merge));
      const isInside = dominates.has(compareCapsules(capsule, merge));
      return !isCounted || isInside;
    }),
  );
}

test('[LAT6] if writers follow the rule, a capsule contains every merge that its clock counts', () => {
  const keeping = historyArbitrary.map((steps) =>
    steps.map((step) => (step.kind === 'write' ? { ...step, remove: false } : step)),
  );
  fc.assert(
    fc.property(keeping, (steps) => {
      expect(holdsWhatItCounts(steps, true)).toBe(true);
    }),
    { numRuns: 300 },
  );
  const apart: readonly HistoryStep[] = [
    { ...write(0, 0, 'causal', true), value: 1 },
    { ...write(0, 1, 'causal', true), value: 2 },
  ];
  expect(holdsWhatItCounts(apart, false)).toBe(false);
});

test('[CR3] siblings of a register are the same, in the same order, however it was joined', () => {
  fc.assert(
    fc.property(historyArbitrary, (steps) => {
      const { capsules } = playHistory('register', steps);
      const forward = capsules.reduce(join, registerLattice.bottom);
      const backward = capsules.toReversed().reduce(join, registerLattice.bottom);
      expect(siblingsOf(forward)).toEqual(siblingsOf(backward));
    }),
  );
});
