/**
 * Cuts the writes of a large commit into parts, each of which a role or a link handles in one turn.
 */
import { type Capsule, encodedBytes, type Key } from '@stormglass/core';
import { BYTES_PER_TURN_MAX, WRITES_PER_TURN_MAX } from '../limits.ts';

export type Writes = [Key, Capsule][];

/** Preserves order. A value is never split, so a part with one write may exceed the byte limit. */
export function partsOfWrites(
  writes: Iterable<[Key, Capsule]>,
  writesPerPartMax = WRITES_PER_TURN_MAX,
): readonly Writes[] {
  const parts: Writes[] = [];
  let partBytes = 0;
  for (const write of writes) {
    const bytes = encodedBytes(write[1]);
    const part = parts.at(-1);
    partBytes += bytes;
    if (part !== undefined && part.length < writesPerPartMax && partBytes <= BYTES_PER_TURN_MAX) {
      part.push(write);
    } else {
      parts.push([write]);
      partBytes = bytes;
    }
  }
  return parts;
}
