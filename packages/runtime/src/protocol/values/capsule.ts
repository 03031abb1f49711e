/**
 * Message schemas of capsules and clocks.
 */
import * as z from 'zod';
import { nested } from '@stormglass/contract';
import type { Capsule, Dependencies, RegisterWrite, VectorClock } from '@stormglass/core';
import {
  isDependencies,
  isExpiryTime,
  isPlainRegister,
  isTextSet,
  isVectorClock,
} from '../../encoding/capsule-guards.ts';
import { type SchemasOfKinds, unionOfKinds } from '../../schemas/union-of-kinds.ts';

/**
 * Validated in place, because `z.map` would copy. The writes of a session depend on each other, so
 * thousands of writes have millions of entries, which mostly share a few clocks.
 */
export const vectorClock = z.custom<VectorClock>(isVectorClock, 'Expected a clock');
export const dependencies = z.custom<Dependencies>(isDependencies, 'Expected dependencies');
const elements = z.custom<ReadonlySet<string>>(isTextSet, 'Expected a set of texts');

const registerWrite: z.ZodType<RegisterWrite> = z.object({
  writer: z.string(),
  timestamp: z.number(),
  counter: z.number().optional(),
  context: vectorClock,
  dependencies,
  value: z.string().nullable(),
  expiresAtMs: z.number().refine(isExpiryTime).optional(),
});

const metadata = {
  epoch: z.number(),
  clock: vectorClock,
  dependencies,
  base: vectorClock.optional(),
};
const afterDelete = { tombstones: z.array(nested((): z.ZodType<Capsule> => capsule)).optional() };

const anyCapsule: z.ZodType<Capsule> = unionOfKinds({
  register: z.object({
    kind: z.literal('register'),
    writes: z.array(registerWrite),
    ...afterDelete,
  }),
  counter: z.object({
    kind: z.literal('counter'),
    ...metadata,
    ...afterDelete,
    shares: z.map(
      z.string(),
      z.object({
        up: z.number(),
        down: z.number(),
        upRest: z.number().optional(),
        downRest: z.number().optional(),
      }),
    ),
  }),
  set: z.object({
    kind: z.literal('set'),
    ...metadata,
    ...afterDelete,
    elements,
    hasFormerTag: z.boolean().optional(),
  }),
  map: z.object({
    kind: z.literal('map'),
    ...metadata,
    ...afterDelete,
    fields: z.map(
      z.string(),
      z.object({ timestamp: z.number(), writer: z.string(), value: z.string() }),
    ),
  }),
  max: z.object({
    kind: z.literal('max'),
    ...metadata,
    ...afterDelete,
    max: z.number().optional(),
  }),
} satisfies SchemasOfKinds<Capsule>);

export const capsule: z.ZodType<Capsule> = z.union([
  z.custom<Capsule>(isPlainRegister).transform((plain) => ({ ...plain })),
  anyCapsule,
]);

/** A key's state as one cache or storage node knows it: a capsule, or known to be absent. */
export const capsuleOrAbsent = z.union([capsule, z.literal('absent')]);
