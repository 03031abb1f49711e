/**
 * The join that counter, set, map and max share. Each is the product of three lattices: clock ×
 * dependencies × (epoch, state), the pair compared by epoch first. A delete raises the epoch. Epochs are
 * totally ordered, which makes the pair a lattice.
 */
import { joinDependencies } from '../clock/dependencies.ts';
import { joinClocks } from '../clock/vector-clock.ts';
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
  if (state === a && clock === a.clock && dependencies === a.dependencies) return a;
  return withMetadata(state, { epoch: state.epoch, clock, dependencies });
}

function newestEpochOf<T extends MergedMetadata>(a: T, b: T, joinStates: (a: T, b: T) => T): T {
  if (a.epoch === b.epoch) return joinStates(a, b);
  return a.epoch > b.epoch ? a : b;
}
