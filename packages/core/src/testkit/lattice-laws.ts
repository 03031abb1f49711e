/**
 * The lattice laws, checked over samples: a join is associative, commutative and idempotent, has `bottom`
 * as its unit, and orders the values (a ≤ b iff join(a, b) is b).
 */
import type { Ordering } from '../clock/vector-clock.ts';

export interface Lattice<T> {
  readonly bottom: T;
  /** Returns its first argument, the same reference, when the second adds nothing. */
  readonly join: (a: T, b: T) => T;
  readonly compare: (a: T, b: T) => Ordering;
}

/** The order that a join induces. The join must return its first argument when the second adds nothing. */
export function orderOf<T>(join: (a: T, b: T) => T, a: T, b: T): Ordering {
  const aAbsorbsB = join(a, b) === a;
  const bAbsorbsA = join(b, a) === b;
  if (aAbsorbsB) return bAbsorbsA ? 'same' : 'after';
  return bAbsorbsA ? 'before' : 'concurrent';
}

export type LatticeLaw =
  | 'idempotent'
  | 'commutative'
  | 'associative'
  | 'bottom'
  | 'order'
  | 'same-reference';

/**
 * The laws that the samples break, each once; equality is what `compare` calls `same`. Cubic in the
 * samples.
 */
export function lawViolations<T>(
  lattice: Lattice<T>,
  samples: readonly T[],
): readonly LatticeLaw[] {
  const { bottom, join, compare } = lattice;
  const isSame = (a: T, b: T): boolean => compare(a, b) === 'same';
  const broken = new Set<LatticeLaw>();
  const expect = (law: LatticeLaw, holds: boolean): void => {
    if (!holds) broken.add(law);
  };
  for (const a of samples) {
    expect('idempotent', isSame(join(a, a), a));
    expect('same-reference', join(a, a) === a);
    expect('bottom', isSame(join(bottom, a), a) && isSame(join(a, bottom), a));
    for (const b of samples) {
      const ab = join(a, b);
      const isBelow = isSame(ab, b);
      const isAbove = isSame(ab, a);
      expect('commutative', isSame(ab, join(b, a)));
      expect('same-reference', !isAbove || ab === a);
      expect('order', compare(a, b) === orderingFor(isBelow, isAbove));
      for (const c of samples) expect('associative', isSame(join(ab, c), join(a, join(b, c))));
    }
  }
  return [...broken];
}

function orderingFor(isBelow: boolean, isAbove: boolean) {
  if (isBelow) return isAbove ? 'same' : 'before';
  return isAbove ? 'after' : 'concurrent';
}
