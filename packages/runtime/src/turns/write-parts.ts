/**
 * Splits the writes of a large commit into parts that a role or a link can each handle in one event-loop
 * turn.
 */
import { type Capsule, encodedBytes, type Key } from '@stormglass/core';
import { BYTES_PER_TURN_MAX, WRITES_PER_TURN_MAX } from '../limits.ts';

export type Writes = [Key, Capsule][];

/**
 * Splits lazily and preserves order. A value is never split, so a part with a single write may exceed the
 * byte limit.
 */
export function* partsOfWrites(
  writes: Iterable<[Key, Capsule]>,
  writesPerPartMax = WRITES_PER_TURN_MAX,
): Generator<Writes, undefined> {
  let part: Writes = [];
  let partBytes = 0;
  for (const write of writes) {
    const bytes = encodedBytes(write[1]);
    const isFull = part.length >= writesPerPartMax || partBytes + bytes > BYTES_PER_TURN_MAX;
    if (isFull && part.length > 0) {
      yield part;
      part = [];
      partBytes = 0;
    }
    part.push(write);
    partBytes += bytes;
  }
  if (part.length > 0) yield part;
}

/** Whether the writes need more than one part. Looks at no more than the first part. */
export const needsParts = (
  writes: Writes | ReadonlyMap<Key, Capsule>,
  writesPerPartMax?: number,
): boolean => {
  const count = 'size' in writes ? writes.size : writes.length;
  return count > 1 && partsOfWrites(writes, writesPerPartMax).next().value?.length !== count;
};
