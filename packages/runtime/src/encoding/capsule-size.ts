/**
 * Estimates the memory that a capsule uses, for the budgets of caches, storage nodes and scans.
 */
import {
  type Capsule,
  encodedBytes,
  type MapField,
  mapSum,
  setSum,
  stringBytesOf,
} from '@stormglass/core';

/** Overhead of one register write, counter share or map field: its object, strings and slot. */
const PART_BYTES = 250;
/** Overhead of one set element: the header of its string and its slot. */
const ELEMENT_BYTES = 64;

/**
 * The extra bytes of a two-byte string. `encodedBytes` omits them, because it counts one byte per character.
 */
const secondBytesOf = (text: string | null): number =>
  text === null ? 0 : stringBytesOf(text) - text.length;

const secondBytesOfElements = setSum(secondBytesOf);
const secondBytesOfFields = mapSum<MapField>(
  (name, { value }) => secondBytesOf(name) + secondBytesOf(value),
);

/** The number of register writes, counter shares, set elements or map fields. */
export function partCountOf(capsule: Capsule): number {
  switch (capsule.kind) {
    case 'register':
      return capsule.writes.length;
    case 'counter':
      return capsule.shares.size;
    case 'set':
      return capsule.elements.size;
    case 'map':
      return capsule.fields.size;
    case 'max':
      return 1;
  }
}

/** Dependencies are not counted, because many capsules share them. */
export function memoryBytesOf(capsule: Capsule): number {
  const partBytes = capsule.kind === 'set' ? ELEMENT_BYTES : PART_BYTES;
  let bytes = encodedBytes(capsule) + partBytes * partCountOf(capsule);
  if (capsule.kind === 'register') {
    for (const { value } of capsule.writes) bytes += secondBytesOf(value);
  } else if (capsule.kind === 'set') {
    bytes += secondBytesOfElements(capsule.elements);
  } else if (capsule.kind === 'map') {
    bytes += secondBytesOfFields(capsule.fields);
  }
  return bytes;
}
