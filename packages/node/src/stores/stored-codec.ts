/**
 * Encodes values for the disk: a format byte, then MessagePack with field names, so that later versions
 * can read them. Decoding validates the value and throws on any other shape.
 */
import { assert } from '@stormglass/core';
import type { Codec } from '@stormglass/runtime';
import { Packr } from 'msgpackr';
import { packAfter } from '../pack-after.ts';
import { packInSteps } from './pack-in-steps.ts';

/** Names the encoding only. The fields of records are versioned by the runtime's `STORAGE_VERSION`. */
const FORMAT = 1;
/** The same encoding, for the head of a large set or map. No reader may take it for the whole. */
const FORMAT_OF_HEAD = 2;
const FORMAT_BYTES = 1;

const formatOf = (value: unknown): number =>
  typeof value === 'object' && value !== null && 'layerCount' in value ? FORMAT_OF_HEAD : FORMAT;

/** @param parse throws on anything but a `T` */
export const storedCodec = <T>(parse: (value: unknown) => T): Codec<T> => {
  // Every value carries the field names of its objects, so each can be read alone. Maps stay Maps.
  const packr = new Packr({ useRecords: true, mapsAsObjects: false, moreTypes: true });
  const encode = (value: unknown): Buffer => {
    const bytes = packAfter(FORMAT_BYTES, value, packr);
    bytes[0] = formatOf(value);
    return bytes;
  };
  return {
    encode,
    encodeInSteps: (value) => packInSteps(value, encode, packr),
    decode: (bytes) => {
      const format = bytes[0];
      assert(
        format === FORMAT || format === FORMAT_OF_HEAD,
        `A stored value has format ${format}, this version knows ${FORMAT} and ${FORMAT_OF_HEAD}`,
      );
      return parse(packr.unpack(bytes.subarray(1)));
    },
  };
};
