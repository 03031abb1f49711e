/**
 * Message schemas for lists of writes, plain or packed (`encoding/packed-writes.ts`).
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

/** Writes by key, packed or not. */
export const writesByKey = z.union([
  z.map(z.string(), capsule),
  packedWrites.transform((packed) => new Map(unpack(packed))),
]);
