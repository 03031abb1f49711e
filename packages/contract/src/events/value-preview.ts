/**
 * Truncated previews of stored values, for events and listings.
 */
import * as z from 'zod';
import {
  amountOfShares,
  clockOfWrite,
  compareTexts,
  copyOfText,
  isDeleted,
  siblingsOf,
  valueOf,
} from '@stormglass/core';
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

/** The members of a collection that a preview considers, so that it does not sort all of them. */
const SAMPLE_SIZE = 200;

const headOf = (text: string): string => text.slice(0, VALUE_PREVIEW_LENGTH_MAX);

/** The start of a set's text. The first long element fills the preview, so no long one is read whole. */
function setTextStart(capsule: Extract<Capsule, { kind: 'set' }>): string | undefined {
  const heads = [...capsule.elements.values().take(SAMPLE_SIZE).map(headOf)];
  const [firstLong] = heads
    .filter(({ length }) => length === VALUE_PREVIEW_LENGTH_MAX)
    .toSorted(compareTexts);
  if (firstLong === undefined) return valueOf({ ...capsule, elements: new Set(heads) });
  // A cut element is not JSON, so `valueOf` must not get it.
  const elements = new Set(heads.filter((head) => compareTexts(head, firstLong) < 0));
  const before = elements.size === 0 ? undefined : valueOf({ ...capsule, elements });
  return before === undefined ? `[${firstLong}` : `${before.slice(0, -1)},${firstLong}`;
}

/** The start of a map's text. A name or value that is cut here reaches beyond the preview. */
function mapTextStart(capsule: Extract<Capsule, { kind: 'map' }>): string | undefined {
  const fields = capsule.fields
    .entries()
    .take(SAMPLE_SIZE)
    .map(([name, field]) => [headOf(name), { ...field, value: headOf(field.value) }] as const);
  return valueOf({ ...capsule, fields: new Map(fields) });
}

function textStartOf(capsule: Capsule): string | undefined {
  if (capsule.kind === 'set') return setTextStart(capsule);
  return capsule.kind === 'map' ? mapTextStart(capsule) : valueOf(capsule);
}

/** `undefined` for a deleted key. The cost does not depend on the size of the value. */
export function valuePreviewOf(capsule: Capsule): string | undefined {
  const text = textStartOf(capsule);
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

/** One writer's part of a counter: its increments less its decrements. */
export const counterShare = z.object({ writer: z.string(), amount: z.number() });

/** `undefined` unless the capsule is a counter. */
export function sharesOf(capsule: Capsule): z.infer<typeof counterShare>[] | undefined {
  if (capsule.kind !== 'counter') return undefined;
  return [...capsule.shares].map(([writer, share]) => ({
    writer,
    amount: amountOfShares([share]),
  }));
}
