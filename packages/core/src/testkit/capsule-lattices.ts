/**
 * Each kind of capsule as a `Lattice`, for the tests of the laws.
 */
import { type Dependencies, joinDependencies, NO_DEPENDENCIES } from '../clock/dependencies.ts';
import { EMPTY_CLOCK, type Ordering } from '../clock/vector-clock.ts';
import type {
  Capsule,
  CounterCapsule,
  MapCapsule,
  MaxCapsule,
  MergedMetadata,
  RegisterCapsule,
  SetCapsule,
} from '../lattice/capsule.ts';
import { joinCounters } from '../lattice/counter-capsule.ts';
import { joinCapsules } from '../lattice/join-capsules.ts';
import { joinMaps } from '../lattice/map-capsule.ts';
import { joinMaxima } from '../lattice/max-capsule.ts';
import { joinRegisters } from '../lattice/register-capsule.ts';
import { joinSets } from '../lattice/set-capsule.ts';
import { type Lattice, orderOf } from './lattice-laws.ts';

const BOTTOM_METADATA: MergedMetadata = {
  epoch: 0,
  clock: EMPTY_CLOCK,
  dependencies: NO_DEPENDENCIES,
};

export const registerLattice: Lattice<RegisterCapsule> = {
  bottom: { kind: 'register', writes: [] },
  join: joinRegisters,
  compare: (a, b) => orderOf(joinRegisters, a, b),
};

export const counterLattice: Lattice<CounterCapsule> = {
  bottom: { kind: 'counter', ...BOTTOM_METADATA, shares: new Map() },
  join: joinCounters,
  compare: (a, b) => orderOf(joinCounters, a, b),
};

export const setLattice: Lattice<SetCapsule> = {
  bottom: { kind: 'set', ...BOTTOM_METADATA, elements: new Set() },
  join: joinSets,
  compare: (a, b) => orderOf(joinSets, a, b),
};

export const mapLattice: Lattice<MapCapsule> = {
  bottom: { kind: 'map', ...BOTTOM_METADATA, fields: new Map() },
  join: joinMaps,
  compare: (a, b) => orderOf(joinMaps, a, b),
};

export const maxLattice: Lattice<MaxCapsule> = {
  bottom: { kind: 'max', ...BOTTOM_METADATA, max: undefined },
  join: joinMaxima,
  compare: (a, b) => orderOf(joinMaxima, a, b),
};

/**
 * The order of the lattice, finer than the order of versions. Capsules of two kinds that do not join are
 * concurrent.
 */
export function compareCapsules(a: Capsule, b: Capsule): Ordering {
  const aAbsorbsB = joinCapsules(a, b) === a;
  const bAbsorbsA = joinCapsules(b, a) === b;
  if (aAbsorbsB) return bAbsorbsA ? 'same' : 'after';
  return bAbsorbsA ? 'before' : 'concurrent';
}

/** Whether `dependencies` asks at least for everything that `required` asks for. */
export function dependenciesCover(dependencies: Dependencies, required: Dependencies): boolean {
  return joinDependencies(dependencies, required) === dependencies;
}
