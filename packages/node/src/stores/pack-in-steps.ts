/**
 * Packs a record with a large set over several turns. A set is a MessagePack array, whose items follow its
 * header one after the other, so they can be packed in runs and spliced into the record.
 */
import { totalLength } from '@stormglass/core';
import { BYTES_PER_TURN_MAX, MEMBERS_PER_TURN_MAX, runsOf } from '@stormglass/runtime';
import type { Packr } from 'msgpackr';
import { packAfter } from '../pack-after.ts';

const RUN_MAX = { count: MEMBERS_PER_TURN_MAX, length: BYTES_PER_TURN_MAX };

/** The shortest header of a MessagePack array: fixarray, array 16 or array 32. */
function arrayHeader(count: number): Buffer {
  if (count < 16) return Buffer.of(0x90 + count);
  const countBytes = count < 2 ** 16 ? 2 : 4;
  const header = Buffer.alloc(1 + countBytes, countBytes === 2 ? 0xdc : 0xdd);
  header.writeUIntBE(count, 1, countBytes);
  return header;
}

/** The bytes of `encode(value)`, which must use `packr`. Yields after each turn's work on `value.elements`. */
export function* packInSteps(
  value: unknown,
  encode: (value: unknown) => Buffer,
  packr: Packr,
): Generator<undefined, Buffer> {
  if (typeof value !== 'object' || value === null || !('elements' in value)) return encode(value);
  const { elements } = value;
  if (!(elements instanceof Set)) return encode(value);
  if (elements.size <= RUN_MAX.count && totalLength(elements) <= RUN_MAX.length)
    return encode(value);
  const items: Buffer[] = [];
  for (const run of runsOf(elements, RUN_MAX)) {
    items.push(packAfter(0, run, packr).subarray(arrayHeader(run.length).length));
    yield;
  }
  // Two records that differ only in the size of the set show where its header is.
  const empty = encode({ ...value, elements: new Set() });
  const other = encode({ ...value, elements: new Set(['']) });
  const at = empty.findIndex((byte, index) => byte !== other[index]);
  const [before, after] = [empty.subarray(0, at), empty.subarray(at + arrayHeader(0).length)];
  return Buffer.concat([before, arrayHeader(elements.size), ...items, after]);
}
