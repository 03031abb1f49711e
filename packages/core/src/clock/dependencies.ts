/**
 * Dependencies: key → the clock that must be covered before the dependent version may be seen
 * (HydroCache, COPS).
 */
import type { Key, WriterId } from '../base/ids.ts';
import {
  copyOfMap,
  entriesToJoin,
  SHARED_SIZE_MIN,
  writableMap,
} from '../collections/grown-map.ts';
import { covers, EMPTY_CLOCK, growClock, joinClocks, type VectorClock } from './vector-clock.ts';

export type Dependencies = ReadonlyMap<Key, VectorClock>;

export const NO_DEPENDENCIES: Dependencies = new Map();

/**
 * Raises the dependency on `key` to cover `clock`. Returns `dependencies` itself if that adds nothing.
 * @param inPlace mutates `dependencies`, which must not be shared
 */
export function addDependency(
  dependencies: Dependencies,
  key: Key,
  clock: VectorClock,
  inPlace = false,
): Dependencies {
  const before = dependencies.get(key) ?? EMPTY_CLOCK;
  const after = joinClocks(before, clock);
  return after === before ? dependencies : writableMap(dependencies, inPlace).set(key, after);
}

/**
 * The join, key by key. Returns `a` itself if `b` adds nothing.
 * @param inPlace mutates `a`, which must not be shared
 */
export function joinDependencies(a: Dependencies, b: Dependencies, inPlace = false): Dependencies {
  if (a === b || b.size === 0) return a;
  if (inPlace) return joinInto(a, b, true);
  if (a.size === 0) return b;
  // Memoized, because all keys written by the same two commits join the same two sets.
  const known = lastJoins.get(a);
  if (known?.other === b) return known.join;
  const join = joinInto(a, b, false);
  if (isLarge(a)) largeJoins += 1;
  if (largeJoins > LARGE_JOINS_MAX) [lastJoins, largeJoins] = [new WeakMap(), 0];
  lastJoins.set(a, { other: b, join });
  return join;
}

/**
 * Each memoised join is the key of the next entry, so one live set retains the whole chain. The memo is
 * therefore dropped after this many large joins.
 */
const LARGE_JOINS_MAX = 256;
let largeJoins = 0;
let lastJoins = new WeakMap<
  Dependencies,
  { readonly other: Dependencies; readonly join: Dependencies }
>();

function joinInto(a: Dependencies, b: Dependencies, inPlace: boolean): Dependencies {
  let grown: Map<Key, VectorClock> | undefined;
  for (const [key, clock] of entriesToJoin(a, b)) {
    const before = a.get(key) ?? EMPTY_CLOCK;
    const after = joinClocks(before, clock);
    if (after === before) continue;
    grown ??= writableMap(a, inPlace);
    grown.set(key, after);
  }
  return grown ?? a;
}

/**
 * Joins all the sets. For a short list of large sets, the result is memoized, so it is the same object each
 * time. All keys written by the same commits join the same sets, and callers skip a set object that they have
 * already processed.
 */
export function joinAllDependencies(all: readonly Dependencies[]): Dependencies {
  if (!all.some(isLarge)) return joinInOnePass(all);
  const sets = [...new Set(all)].filter(({ size }) => size > 0);
  const isMemoized = sets.length > 1 && sets.length <= MEMOIZED_SETS_MAX && sets.every(isLarge);
  if (!isMemoized) return joinInOnePass(sets);
  const memo = sets.reduce(memoAfter, memoizedJoins);
  memo.join ??= joinInOnePass(sets);
  return memo.join;
}

const isLarge = ({ size }: Dependencies): boolean => size >= SHARED_SIZE_MIN;

/** Longer lists belong to hot keys, whose siblings change too often for a join to be used again. */
const MEMOIZED_SETS_MAX = 8;

/**
 * A node in a trie of lists of sets. The keys are weak, so a join lives only as long as all its sets. Unlike
 * `lastJoins` the trie is never dropped, since callers rely on getting the same object. So it does not suit
 * the chains of joins that a session makes, whose links it would all keep alive.
 */
interface JoinMemo {
  readonly next: WeakMap<Dependencies, JoinMemo>;
  join?: Dependencies;
}

const memoizedJoins: JoinMemo = { next: new WeakMap() };

function memoAfter({ next }: JoinMemo, set: Dependencies): JoinMemo {
  const memo = next.get(set) ?? { next: new WeakMap() };
  next.set(set, memo);
  return memo;
}

function joinInOnePass(all: readonly Dependencies[]): Dependencies {
  let first = NO_DEPENDENCIES;
  let joined: Map<Key, VectorClock> | undefined;
  /** The clocks in `joined` that this call created, and may therefore mutate. */
  const grown = new Map<Key, Map<WriterId, number>>();
  for (const dependencies of all) {
    if (dependencies.size === 0) continue;
    if (first.size === 0) {
      first = dependencies;
      continue;
    }
    for (const [key, clock] of dependencies) {
      const before = (joined ?? first).get(key);
      if (before !== undefined && covers(before, clock)) continue;
      joined ??= copyOfMap(first);
      if (before === undefined) joined.set(key, clock);
      else {
        const known = grown.get(key);
        const own = known ?? copyOfMap(before);
        growClock(own, clock);
        if (known !== undefined) continue;
        grown.set(key, own);
        joined.set(key, own);
      }
    }
  }
  return joined ?? first;
}

export function withoutKey(dependencies: Dependencies, key: Key): Dependencies {
  if (!dependencies.has(key)) return dependencies;
  const rest = copyOfMap(dependencies);
  rest.delete(key);
  return rest;
}

/** Returns a clock that every copy of the key is known to cover, or `undefined` if no such clock is known. */
export type StableClockOf = (key: Key) => VectorClock | undefined;

/**
 * Drops the stable dependencies, which no reader can miss any more. A dependency is dropped whole or not
 * at all: a partial clock is not a version, and a write with that context would cover a version without
 * covering the writes that this version replaced.
 * @returns the argument itself if nothing is stable
 */
export function withoutStable(dependencies: Dependencies, stableOf: StableClockOf): Dependencies {
  const rest = new Map<Key, VectorClock>();
  for (const [key, required] of dependencies) {
    const stable = stableOf(key);
    if (stable === undefined || !covers(stable, required)) rest.set(key, required);
  }
  return rest.size === dependencies.size ? dependencies : rest;
}
