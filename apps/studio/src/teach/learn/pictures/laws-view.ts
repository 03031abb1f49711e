/** Both sides of the three laws, for the store's join and for operations that only look like one. Pure. */
import { assert, type Capsule, joinCapsules, valueOf } from '@stormglass/core';
import type { lawOperations } from '@stormglass/lessons';

export const WRITERS = ['A', 'B', 'C'] as const;
export const COPY_NAMES = ['x', 'y', 'z'] as const;

export type CopyName = (typeof COPY_NAMES)[number];
export type Operation = (typeof lawOperations)[number];
/** The shares of each copy, in the order of {@link WRITERS}. */
export type Copies = Readonly<Record<CopyName, readonly number[]>>;
/** A copy, or the merge of two terms. */
export type Term = CopyName | readonly [Term, Term];

export const LAWS = [
  {
    name: 'Commutative',
    meaning: 'in any order',
    sides: [
      ['x', 'y'],
      ['y', 'x'],
    ],
  },
  {
    name: 'Associative',
    meaning: 'in any grouping',
    sides: [
      [['x', 'y'], 'z'],
      ['x', ['y', 'z']],
    ],
  },
  { name: 'Idempotent', meaning: 'however often', sides: [['x', 'x'], 'x'] },
] as const satisfies readonly { name: string; meaning: string; sides: readonly [Term, Term] }[];

export interface LawResult {
  readonly totals: readonly [left: number, right: number];
  readonly holds: boolean;
}

export const totalOf = (shares: readonly number[]): number =>
  shares.reduce((sum, share) => sum + share, 0);

export const termText = (term: Term): string =>
  typeof term === 'string' ? term : `join(${term.map(termText).join(', ')})`;

function evaluate<Value>(
  term: Term,
  valueNamed: (name: CopyName) => Value,
  merge: (a: Value, b: Value) => Value,
): Value {
  if (typeof term === 'string') return valueNamed(term);
  return merge(evaluate(term[0], valueNamed, merge), evaluate(term[1], valueNamed, merge));
}

/** The counter of a replica that has heard of this many increments from each writer. */
function counterOf(shares: readonly number[]): Capsule {
  const counts = WRITERS.map((writer, at) => [writer, shares[at] ?? 0] as const).filter(
    ([, count]) => count > 0,
  );
  return {
    kind: 'counter',
    epoch: 0,
    clock: new Map(counts),
    dependencies: new Map(),
    shares: new Map(counts.map(([writer, up]) => [writer, { up, down: 0 }])),
  };
}

function join(a: Capsule, b: Capsule): Capsule {
  const joined = joinCapsules(a, b);
  assert('shares' in joined, 'Two counters join into a counter');
  return joined;
}

/** Equal totals are not enough: two different elevens would diverge at the next join. */
const stateOf = (counter: Capsule): string =>
  JSON.stringify(
    WRITERS.map(
      (writer) => 'shares' in counter && [counter.shares.get(writer), counter.clock.get(writer)],
    ),
  );

/** The result of each of the {@link LAWS}. Only a test passes another `merge`. */
export const lawsOfJoin = (copies: Copies, merge = join): LawResult[] =>
  LAWS.map(({ sides }) => {
    const sideOf = (term: Term) => evaluate(term, (name) => counterOf(copies[name]), merge);
    const [left, right] = [sideOf(sides[0]), sideOf(sides[1])];
    return {
      totals: [Number(valueOf(left)), Number(valueOf(right))],
      holds: stateOf(left) === stateOf(right),
    };
  });

const operations: Readonly<Record<Operation, (a: number, b: number) => number>> = {
  add: (a, b) => a + b,
  average: (a, b) => (a + b) / 2,
  overwrite: (_, b) => b,
};

export const lawsOfOperation = (copies: Copies, operation: Operation): LawResult[] =>
  LAWS.map(({ sides }) => {
    const sideOf = (term: Term) =>
      evaluate(term, (name) => totalOf(copies[name]), operations[operation]);
    const [left, right] = [sideOf(sides[0]), sideOf(sides[1])];
    return { totals: [left, right], holds: left === right };
  });
