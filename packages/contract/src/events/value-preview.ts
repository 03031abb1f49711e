/**
 * Truncated previews of stored values, for events and listings.
 */
import * as z from 'zod';
import { clockOfWrite, copyOfText, isDeleted, siblingsOf, valueOf } from '@stormglass/core';
import type { Capsule } from '@stormglass/core';
import { toVersionVector, versionVector } from '../values/version-vector.ts';

/** Characters of a value's JSON text. */
export const VALUE_PREVIEW_LENGTH_MAX = 200;
const SIBLINGS_SHOWN_MAX = 16;

export const siblingPreview = z.object({
  writer: z.string(),
  /** Hybrid timestamp: milliseconds since 1970 × 4096, plus a logical part. */
  timestamp: z.number(),
  version: versionVector,
  bytes: z.number(),
  preview: z.string().optional(),
});
export type SiblingPreview = z.infer<typeof siblingPreview>;

/** Never splits a surrogate pair. */
function truncate(text: string): string {
  if (text.length <= VALUE_PREVIEW_LENGTH_MAX) return text;
  const isInPair = (text.codePointAt(VALUE_PREVIEW_LENGTH_MAX - 1) ?? 0) > 0xff_ff;
  return copyOfText(text.slice(0, VALUE_PREVIEW_LENGTH_MAX - Number(isInPair)));
}

/** Limits a large collection to its first members, so that a preview does not sort all of them. */
function sampleOf(capsule: Capsule): Capsule {
  const count = VALUE_PREVIEW_LENGTH_MAX;
  if (capsule.kind === 'set' && capsule.elements.size > count) {
    return { ...capsule, elements: new Set(capsule.elements.values().take(count)) };
  }
  if (capsule.kind === 'map' && capsule.fields.size > count) {
    return { ...capsule, fields: new Map(capsule.fields.entries().take(count)) };
  }
  return capsule;
}

/** `undefined` for a deleted key. */
export function valuePreviewOf(capsule: Capsule): string | undefined {
  const text = valueOf(sampleOf(capsule));
  return text === undefined ? undefined : truncate(text);
}

/** The sibling that `get` returns comes first. `undefined` unless there are several. */
export function siblingPreviewsOf(
  capsule: Capsule,
  withValues = true,
): SiblingPreview[] | undefined {
  if (capsule.kind !== 'register' || capsule.writes.length < 2) return undefined;
  const siblings = siblingsOf(capsule);
  if (siblings.length < 2) return undefined;
  return siblings.slice(0, SIBLINGS_SHOWN_MAX).map((write) => ({
    writer: write.writer,
    timestamp: write.timestamp,
    version: toVersionVector(clockOfWrite(write)),
    bytes: write.value?.length ?? 0,
    preview: withValues ? truncate(write.value ?? '') : undefined,
  }));
}

/** Counts as `cloud.siblings` does: 0 for a deleted key, 1 for a counter, set, map or max. */
export function siblingCountOf(capsule: Capsule): number {
  return capsule.kind === 'register' ? siblingsOf(capsule).length : Number(!isDeleted(capsule));
}
