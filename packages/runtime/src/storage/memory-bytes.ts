/**
 * About what a value takes in the memory of a storage node.
 */
import { type Capsule, type CapsuleOrAbsent, encodedBytes } from '@stormglass/core';

/** An entry of the node, its key and its capsule, without what the value holds. */
const ENTRY_BYTES = 200;
/** A part of a value: a write with its clock, a share, an element, a field. */
const PART_BYTES = 250;

export function partsOf(capsule: Capsule): number {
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

export function memoryBytesOf(storeKey: string, value: CapsuleOrAbsent): number {
  const held = value === 'absent' ? 0 : encodedBytes(value) + PART_BYTES * partsOf(value);
  return ENTRY_BYTES + storeKey.length + held;
}
