/**
 * A capsule as it lies on the disk: with the start of the cluster in which it was written, because a
 * value of an earlier start can be read in a smaller form.
 */
import type { Capsule } from '@stormglass/core';
import { capsule } from '../protocol/values/capsule.ts';

/** Without a `start` it is of an earlier one, or written before this one had one. */
export type StoredCapsule = Capsule & { readonly start?: number | undefined };

/** Throws on anything else. */
export function parseStoredCapsule(value: unknown): StoredCapsule {
  const parsed = capsule.parse(value);
  const hasStart = typeof value === 'object' && value !== null && 'start' in value;
  return hasStart && typeof value.start === 'number' ? { ...parsed, start: value.start } : parsed;
}

export const storedCapsuleOf = (written: Capsule, start: number | undefined): StoredCapsule =>
  start === undefined ? written : { ...written, start };
