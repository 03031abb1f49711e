/**
 * The join that counter, set, map and max share. Each is the product of three lattices: clock ×
 * dependencies × (epoch, state), the pair compared by epoch first. A delete raises the epoch. Epochs are
 * totally ordered, which makes the pair a lattice.
 */
import { joinDependencies } from '../clock/dependencies.ts';
import type { WriterId } from '../base/ids.ts';
import {
  clocksEqual,
  countOf,
  EMPTY_CLOCK,
  joinClocks,
  type VectorClock,
} from '../clock/vector-clock.ts';
import type { MergedMetadata } from './capsule.ts';

/**
 * Joins two capsules of one kind. Clocks are joined across epochs too, so that a session that requires a
 * merge can be served after a delete has absorbed that merge.
 * @param joinStates joins two states of one epoch; returns its first argument when nothing is added
 * @param withMetadata returns its first argument with the given epoch, clock and dependencies
 */
export function joinMerged<T extends MergedMetadata>(
  a: T,
  b: T,
  joinStates: (a: T, b: T) => T,
  withMetadata: (state: T, metadata: MergedMetadata) => T,
): T {
  if (a === b) return a;
  const clock = joinClocks(a.clock, b.clock);
  const dependencies = joinDependencies(a.dependencies, b.dependencies);
  const state = newestEpochOf(a, b, joinStates);
  const base = baseOfJoin(a, b);
  if (state === a && clock === a.clock && dependencies === a.dependencies && base === a.base)
    return a;
  const metadata = { epoch: state.epoch, clock, dependencies };
  return withMetadata(state, base === state.base ? metadata : { ...metadata, base });
}

/**
 * The base of the join of two capsules of the same kind; `undefined` if the join is a whole value.
 *
 * For each writer, a capsule contains the range of merges between its base and its clock. Two ranges are
 * combined if they touch or overlap. Otherwise the lower range is forgotten, so deltas joined out of order
 * may require more than they really lack.
 */
export function baseOfJoin(a: MergedMetadata, b: MergedMetadata): VectorClock | undefined {
  if (a.base === undefined && b.base === undefined) return undefined;
  // A capsule from an earlier epoch was absorbed by a delete, so none of its merges count as missing.
  const baseOfA = (a.epoch < b.epoch ? undefined : a.base) ?? EMPTY_CLOCK;
  const baseOfB = (b.epoch < a.epoch ? undefined : b.base) ?? EMPTY_CLOCK;
  const base = new Map<WriterId, number>();
  for (const writer of [...baseOfA.keys(), ...baseOfB.keys()]) {
    const [fromA, fromB] = [countOf(baseOfA, writer), countOf(baseOfB, writer)];
    const [lower, upper] = [Math.min(fromA, fromB), Math.max(fromA, fromB)];
    const endOfLower = countOf(fromA < fromB ? a.clock : b.clock, writer);
    const from = endOfLower >= upper ? lower : upper;
    if (from > 0) base.set(writer, from);
  }
  if (base.size === 0) return undefined;
  return a.base !== undefined && clocksEqual(base, a.base) ? a.base : base;
}

function newestEpochOf<T extends MergedMetadata>(a: T, b: T, joinStates: (a: T, b: T) => T): T {
  if (a.epoch === b.epoch) return joinStates(a, b);
  return a.epoch > b.epoch ? a : b;
}
