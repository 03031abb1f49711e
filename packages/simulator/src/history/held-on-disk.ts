/**
 * What a storage node holds of the keys of users, read from its disk: once it has recovered, nothing of it is
 * in memory alone.
 */
import {
  afterRestart,
  type Capsule,
  type CapsuleOrAbsent,
  isDeleted,
  type Key,
} from '@stormglass/core';
import {
  DELETED_PREFIX,
  parseStoreKey,
  USER_PREFIX,
  type Codec,
  type StoredCapsule,
} from '@stormglass/runtime';
import type { SimDisk } from '../world/sim-store.ts';

/** @param start of the cluster that the node has served last, which sees values as they are since */
export function heldOnDisk(
  { entries }: SimDisk,
  codec: Codec<StoredCapsule>,
  start: number,
): ReadonlyMap<Key, Capsule> {
  const held = new Map<Key, Capsule>();
  for (const [place, bytes] of entries) {
    const storeKey = place.startsWith(DELETED_PREFIX) ? place.slice(DELETED_PREFIX.length) : place;
    if (!storeKey.startsWith(USER_PREFIX)) continue;
    const found = since(codec.decode(bytes), start);
    if (found !== 'absent') held.set(parseStoreKey(storeKey).key, found);
  }
  return held;
}

function since({ start: written, ...capsule }: StoredCapsule, start: number): CapsuleOrAbsent {
  if (written === undefined || written >= start) return capsule;
  return isDeleted(capsule) ? 'absent' : afterRestart(capsule, start);
}
