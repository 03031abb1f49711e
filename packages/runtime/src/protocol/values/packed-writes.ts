/**
 * The writes of a session or a commit as they cross a link when there are many: apart from their
 * dependencies, which are told by what each adds to those of the writes before it
 * ({@link DependencyDeltaEncoder}).
 */
import * as z from 'zod';
import { hasAllDeltas, unpack } from '../../encoding/packed-writes.ts';
import { capsule, dependencies } from './capsule.ts';

export const keyedCapsule = z.tuple([z.string(), capsule]);

const delta = z.object({ isWhole: z.boolean(), without: z.array(z.string()), added: dependencies });

export const packedWrites = z
  .object({ writes: z.array(keyedCapsule), growths: z.array(delta) })
  .refine(hasAllDeltas);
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
