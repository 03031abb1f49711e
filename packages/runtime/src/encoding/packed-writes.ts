/**
 * Packs a long list of writes: capsules without their dependencies, and the dependencies as deltas. Links and
 * commit records both use this form, so changing it affects both `PROTOCOL_VERSION` and `STORAGE_VERSION`.
 */
import {
  type Capsule,
  type Dependencies,
  dependencyPlacesOf,
  type Key,
  must,
  NO_DEPENDENCIES,
  withDependencies,
} from '@stormglass/core';
import {
  type DependencyDelta,
  DependencyDeltaDecoder,
  DependencyDeltaEncoder,
} from './dependency-deltas.ts';

export interface PackedWrites {
  readonly writes: [Key, Capsule][];
  /** One delta for each dependency map in `writes`, in order. */
  readonly growths: DependencyDelta[];
}

export const hasAllDeltas = ({ writes, growths }: PackedWrites): boolean =>
  dependenciesIn(writes).length === growths.length;

/** Writes with fewer dependency entries in total are not packed. */
export const PACKED_ENTRIES_MIN = 256;

/** Packs the writes, or returns `undefined` if packing would save too little. */
export function packWrites(
  writes: Iterable<readonly [Key, Capsule]>,
  entriesMin = PACKED_ENTRIES_MIN,
): PackedWrites | undefined {
  const all = [...writes];
  if (all.length < 2) return undefined;
  const entries = dependenciesIn(all).reduce((sum, { size }) => sum + size, 0);
  if (entries < entriesMin) return undefined;
  return pack(all, new DependencyDeltaEncoder());
}

/** Packs successive parts of one list of writes. Dependencies shared between parts are encoded once. */
export function partPacker(): (writes: readonly (readonly [Key, Capsule])[]) => PackedWrites {
  const encoder = new DependencyDeltaEncoder();
  return (writes) => pack(writes, encoder);
}

/** Unpacks the output of one {@link partPacker}, in the same order. */
export function partUnpacker(): (part: PackedWrites) => [Key, Capsule][] {
  const decoder = new DependencyDeltaDecoder();
  return (part) => unpack(part, decoder);
}

function pack(
  all: readonly (readonly [Key, Capsule])[],
  encoder: DependencyDeltaEncoder,
): PackedWrites {
  const growths: DependencyDelta[] = [];
  const bare = all.map(([key, capsule]): [Key, Capsule] => {
    const without = withDependencies(capsule, (depends) => {
      growths.push(encoder.next(depends));
      return NO_DEPENDENCIES;
    });
    return [key, without];
  });
  return { writes: bare, growths };
}

export function unpack(
  { writes, growths }: PackedWrites,
  decoder = new DependencyDeltaDecoder(),
): [Key, Capsule][] {
  const left = growths.values();
  const next = (): Dependencies =>
    decoder.next(must(left.next().value, 'there is one for each place'));
  return writes.map(([key, one]) => [key, withDependencies(one, next)]);
}

const dependenciesIn = (writes: readonly (readonly [Key, Capsule])[]): readonly Dependencies[] =>
  writes.flatMap(([, one]) => dependencyPlacesOf(one));
