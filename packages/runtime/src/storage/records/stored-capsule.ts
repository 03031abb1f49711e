/**
 * The record of a key's value.
 */
import * as z from 'zod';
import type { Capsule, RegisterWrite } from '@stormglass/core';
import { isPlainRegister, isTextSet } from '../../encoding/capsule-guards.ts';
import type { FieldsOf } from '../../schemas/fields-of.ts';
import { storedClock, storedDependencies } from './fields.ts';
import { type SchemasOfKinds, unionOfKinds } from '../../schemas/union-of-kinds.ts';

const registerWrite = z.object({
  writer: z.string(),
  timestamp: z.number(),
  counter: z.number().optional(),
  context: storedClock,
  dependencies: storedDependencies,
  value: z.string().nullable(),
  expiresAtMs: z.number().optional(),
} satisfies FieldsOf<RegisterWrite>);

const tombstones = z
  .array(z.custom<Capsule>((value): boolean => capsuleRecord.safeParse(value).success))
  .optional();
const metadata = {
  epoch: z.number(),
  clock: storedClock,
  dependencies: storedDependencies,
  /** Only in a commit record. */
  base: storedClock.optional(),
  tombstones,
};
const counterShare = z.object({
  up: z.number(),
  down: z.number(),
  upRest: z.number().optional(),
  downRest: z.number().optional(),
});
const mapField = z.object({ timestamp: z.number(), writer: z.string(), value: z.string() });

export const capsuleRecord: z.ZodType<Capsule> = z.union([
  z.custom<Capsule>(isPlainRegister).transform((plain) => ({ ...plain })),
  unionOfKinds({
    register: z.object({ kind: z.literal('register'), writes: z.array(registerWrite), tombstones }),
    counter: z.object({
      kind: z.literal('counter'),
      ...metadata,
      shares: z.map(z.string(), counterShare),
    }),
    set: z.object({
      kind: z.literal('set'),
      ...metadata,
      elements: z.set(z.string()),
      hasFormerTag: z.boolean().optional(),
    }),
    map: z.object({ kind: z.literal('map'), ...metadata, fields: z.map(z.string(), mapField) }),
    max: z.object({ kind: z.literal('max'), ...metadata, max: z.number().optional() }),
  } satisfies SchemasOfKinds<Capsule>),
]);

/**
 * A capsule with the number of the cluster start in which it was written. A value from an earlier start, or
 * without `start`, is compacted when it is read.
 */
export type StoredCapsule = Capsule & {
  readonly start?: number | undefined;
  /** Only in the head of a large set or map, which lacks the members of its layers (`value-layers.ts`). */
  readonly layerCount?: number | undefined;
};

/** The elements of a set are checked in place, because the schema would copy them. */
function parseCapsule(value: unknown): Capsule {
  const hasElements = typeof value === 'object' && value !== null && 'elements' in value;
  if (!hasElements || !isTextSet(value.elements)) return capsuleRecord.parse(value);
  const parsed = capsuleRecord.parse({ ...value, elements: new Set() });
  return parsed.kind === 'set' ? { ...parsed, elements: value.elements } : parsed;
}

/**
 * Determines which kind of entity tag a set has. A record that does not say has the former kind.
 */
function withKindOfTag(capsule: Capsule): Capsule {
  if (capsule.kind !== 'set') return capsule;
  const { hasFormerTag = true, ...rest } = capsule;
  return hasFormerTag ? { ...rest, hasFormerTag } : rest;
}

/** Throws if the value is not a capsule. */
export function parseStoredCapsule(value: unknown): StoredCapsule {
  const capsule = withKindOfTag(parseCapsule(value));
  const isHead = typeof value === 'object' && value !== null && 'layerCount' in value;
  const parsed = isHead ? { ...capsule, layerCount: z.number().parse(value.layerCount) } : capsule;
  const hasStart = typeof value === 'object' && value !== null && 'start' in value;
  return hasStart && typeof value.start === 'number' ? { ...parsed, start: value.start } : parsed;
}

export function storedCapsuleOf(written: Capsule, start: number | undefined): StoredCapsule {
  const capsule =
    written.kind === 'set' ? { ...written, hasFormerTag: written.hasFormerTag === true } : written;
  return start === undefined ? capsule : { ...capsule, start };
}
