/**
 * Schemas of the capsule and of the clocks inside it, held to their domain types.
 */
import * as z from 'zod';
import { nested } from '@stormglass/contract';
import type { Capsule, Dependencies, RegisterWrite, VectorClock } from '@stormglass/core';

export function isVectorClock(value: unknown): value is VectorClock {
  if (!(value instanceof Map)) return false;
  for (const [writer, count] of value) {
    if (typeof writer !== 'string' || !Number.isFinite(count)) return false;
  }
  return true;
}

function isDependencies(value: unknown): value is Dependencies {
  if (!(value instanceof Map)) return false;
  for (const [key, clock] of value) {
    if (typeof key !== 'string' || !isVectorClock(clock)) return false;
  }
  return true;
}

/**
 * Looked through and not copied, as schemas of maps do: the writes of one session name each other,
 * so thousands of them have millions of entries here, most of which are the same few clocks.
 */
export const vectorClock = z.custom<VectorClock>(isVectorClock, 'Expected a clock');
export const dependencies = z.custom<Dependencies>(isDependencies, 'Expected dependencies');

const registerWrite: z.ZodType<RegisterWrite> = z.object({
  writer: z.string(),
  timestamp: z.number(),
  counter: z.number().optional(),
  context: vectorClock,
  dependencies,
  value: z.string().nullable(),
});

function isRegisterWrite(written: unknown): written is RegisterWrite {
  if (typeof written !== 'object' || written === null) return false;
  const {
    writer,
    timestamp,
    counter,
    context,
    dependencies: depends,
    value,
    ...more
  }: Partial<Record<keyof RegisterWrite, unknown>> = written;
  return (
    typeof writer === 'string' &&
    Number.isFinite(timestamp) &&
    (counter === undefined || Number.isFinite(counter)) &&
    isVectorClock(context) &&
    isDependencies(depends) &&
    (value === null || typeof value === 'string') &&
    Object.keys(more).length === 0
  );
}

/**
 * A register that was never deleted, as most values are, with nothing besides. By hand, because a session
 * may write ten thousand, and a schema takes ten times as long.
 */
function isPlainRegister(value: unknown): value is Capsule {
  if (typeof value !== 'object' || value === null) return false;
  const { kind, writes, ...more }: { readonly kind?: unknown; readonly writes?: unknown } = value;
  const isRegister = kind === 'register' && Array.isArray(writes) && Object.keys(more).length === 0;
  return isRegister && writes.every(isRegisterWrite);
}

const metadata = { epoch: z.number(), clock: vectorClock, dependencies };
const afterDelete = { tombstones: z.array(nested((): z.ZodType<Capsule> => capsule)).optional() };

const anyCapsule: z.ZodType<Capsule> = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('register'), writes: z.array(registerWrite), ...afterDelete }),
  z.object({
    kind: z.literal('counter'),
    ...metadata,
    ...afterDelete,
    shares: z.map(z.string(), z.object({ up: z.number(), down: z.number() })),
  }),
  z.object({ kind: z.literal('set'), ...metadata, ...afterDelete, elements: z.set(z.string()) }),
  z.object({
    kind: z.literal('map'),
    ...metadata,
    ...afterDelete,
    fields: z.map(
      z.string(),
      z.object({ timestamp: z.number(), writer: z.string(), value: z.string() }),
    ),
  }),
  z.object({ kind: z.literal('max'), ...metadata, ...afterDelete, max: z.number().optional() }),
]);

export const capsule: z.ZodType<Capsule> = z.union([
  z.custom<Capsule>(isPlainRegister).transform((plain) => ({ ...plain })),
  anyCapsule,
]);

/** A key's state as one cache or storage node knows it: a capsule, or known to be absent. */
export const capsuleOrAbsent = z.union([capsule, z.literal('absent')]);
