/**
 * A codec that leaves each value in memory and encodes its index. For simulations in which speed matters
 * more than checking serialisation.
 */
import { assert } from '@stormglass/core';
import type { Codec } from '../ports/codec.ts';

const INDEX_BYTES = 4;

/** Only the instance that encoded a value can decode it. Values must not be mutated afterwards. */
export function referenceCodec<T>(): Codec<T> {
  const values: T[] = [];
  return {
    encode: (value) => {
      let rest = values.push(value) - 1;
      // No DataView: accessing `buffer` would move this small array off the V8 heap.
      const bytes = new Uint8Array(INDEX_BYTES);
      for (let at = 0; at < INDEX_BYTES; at += 1) {
        bytes[at] = rest & 0xff;
        rest >>>= 8;
      }
      return bytes;
    },
    decode: (bytes) => {
      let index = 0;
      for (let at = INDEX_BYTES - 1; at >= 0; at -= 1) index = (index << 8) | (bytes[at] ?? 0);
      const value = values[index];
      assert(value !== undefined, () => `No value has the index ${index}`);
      return value;
    },
  };
}
