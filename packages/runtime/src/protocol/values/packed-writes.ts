/**
 * The writes of a session or a commit as they cross a link when there are many: apart from their
 * dependencies, which are told by what each adds to those of the writes before it
 * ({@link DependencyDeltaEncoder}).
 */
import * as z from 'zod';
import {
  type Dependencies,
  dependencyPlacesOf,
  must,
  NO_DEPENDENCIES,
  withDependencies,
} from '@stormglass/core';
import type { Capsule, Key } from '@stormglass/core';
import { capsule } from './capsule.ts';
import {
  growth,
  type Growth,
  DependencyDeltaDecoder,
  DependencyDeltaEncoder,
} from './growing-dependencies.ts';

/** Entries of dependencies, all writes together; fewer cross as they are. */
const ENTRIES_MIN = 256;

export const keyedCapsule = z.tuple([z.string(), capsule]);

export const packedWrites = z
  .object({
    writes: z.array(keyedCapsule),
    /** One for each place of a capsule that has dependencies, in their order. */
    growths: z.array(growth),
  })
  .refine(({ writes, growths }) => dependenciesIn(writes).length === growths.length);
export type PackedWrites = z.infer<typeof packedWrites>;

/** Writes in their order, packed or not. */
export const keyedWrites = z.union([
  z.array(keyedCapsule),
  packedWrites.transform((packed) => unpack(packed)),
]);

/** By key, packed or not. */
export const writesByKey = z.union([
  z.map(z.string(), capsule),
  packedWrites.transform((packed) => new Map(unpack(packed))),
]);

/** `undefined` where there is too little to gain. */
export function packWrites(writes: Iterable<readonly [Key, Capsule]>): PackedWrites | undefined {
  const all = [...writes];
  if (all.length < 2) return undefined;
  const entries = dependenciesIn(all).reduce((sum, { size }) => sum + size, 0);
  if (entries < ENTRIES_MIN) return undefined;
  return pack(all, new DependencyDeltaEncoder());
}

/** Packs the parts of one list of writes, in their order: what they share is told once. */
export function partPacker(): (writes: readonly (readonly [Key, Capsule])[]) => PackedWrites {
  const teller = new DependencyDeltaEncoder();
  return (writes) => pack(writes, teller);
}

/** Unpacks what one {@link partPacker} has made, in the same order. */
export function partUnpacker(): (part: PackedWrites) => [Key, Capsule][] {
  const hearer = new DependencyDeltaDecoder();
  return (part) => unpack(part, hearer);
}

function pack(
  all: readonly (readonly [Key, Capsule])[],
  teller: DependencyDeltaEncoder,
): PackedWrites {
  const growths: Growth[] = [];
  const bare = all.map(([key, one]): [Key, Capsule] => {
    const without = withDependencies(one, (depends) => {
      growths.push(teller.next(depends));
      return NO_DEPENDENCIES;
    });
    return [key, without];
  });
  return { writes: bare, growths };
}

/** What {@link packWrites} made, where the schemas are not asked. */
export const isPacked = (writes: object): writes is PackedWrites => 'growths' in writes;

export function unpack(
  { writes, growths }: PackedWrites,
  hearer = new DependencyDeltaDecoder(),
): [Key, Capsule][] {
  const left = growths.values();
  const next = (): Dependencies =>
    hearer.next(must(left.next().value, 'there is one for each place'));
  return writes.map(([key, one]) => [key, withDependencies(one, next)]);
}

const dependenciesIn = (writes: readonly (readonly [Key, Capsule])[]): readonly Dependencies[] =>
  writes.flatMap(([, one]) => dependencyPlacesOf(one));
