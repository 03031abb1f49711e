/**
 * The disks of a simulated single server: how a process opens one, and which values they hold.
 */
import {
  afterRestart,
  type Capsule,
  type CapsuleOrAbsent,
  hasSpacePrefix,
  isDeleted,
  type Key,
} from '@stormglass/core';
import {
  type Codec,
  DELETED_PREFIX,
  joinLayers,
  layerKeysOf,
  parseReplicaKey,
  parseStoreKey,
  referenceCodec,
  REPLICA_PREFIX,
  type ServerRolesOptions,
  type StoredCapsule,
  type StoreEntry,
  USER_PREFIX,
} from '@stormglass/runtime';
import type { SimLifetime } from '../world/sim-lifetime.ts';
import { type SimDisk, SimStore } from '../world/sim-store.ts';
import type { SimEnvironment } from './sim-environment.ts';
import type { SimServer } from './sim-server.ts';

/** One table for the records of all stores. */
export function sharedReferences(): ServerRolesOptions['codecOf'] {
  const codec = referenceCodec<never>();
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- decoding returns the encoded value
  return <T>() => codec as unknown as ReturnType<typeof referenceCodec<T>>;
}

/** The store on a disk, for one life of a process. */
export function openDisk(deps: SimEnvironment, name: string, lifetime: SimLifetime): SimStore {
  const { queue, scenario } = deps;
  const random = deps.random.fork(`disk ${name} from ${queue.nowUs}`);
  const disk = deps.diskOf(name);
  return new SimStore({ queue, random, lifetime, disk, delayUs: scenario.diskUs });
}

/**
 * The user keys of `main` on a storage node's disk, which after recovery is all that the node holds.
 * @param start the last cluster start that the node served; values are returned in that start's form
 */
export function heldOnDisk(
  { entries }: SimDisk,
  codec: Codec<StoredCapsule>,
  start: number,
): ReadonlyMap<Key, Capsule> {
  const held = new Map<Key, Capsule>();
  for (const [place, bytes] of entries) {
    const storeKey = place.startsWith(DELETED_PREFIX) ? place.slice(DELETED_PREFIX.length) : place;
    if (!storeKey.startsWith(USER_PREFIX)) continue;
    if (hasSpacePrefix(parseStoreKey(storeKey).key)) continue;
    const record = codec.decode(bytes);
    // One batch may stand in for the disk, if only versions matter. It lacks the older layers.
    const layers = layerKeysOf(storeKey, record)
      .flatMap((key) => entries.get(key) ?? [])
      .map((layer) => codec.decode(layer));
    const found = since(joinLayers(record, layers).stored, start);
    if (found !== 'absent') held.set(parseStoreKey(storeKey).key, found);
  }
  return held;
}

/** The values that replicas have saved among these entries. A key may have several. */
export const replicaValuesIn = (
  entries: readonly StoreEntry[],
  codec: Codec<StoredCapsule>,
): readonly (readonly [Key, Capsule])[] =>
  entries.flatMap((entry) => {
    if (!entry.key.startsWith(REPLICA_PREFIX)) return [];
    const { key, node } = parseReplicaKey(entry.key);
    return node === undefined ? [] : [[key, codec.decode(entry.bytes)] as const];
  });

export const heldOnDisks = (server: SimServer): ReadonlyMap<Key, Capsule> =>
  new Map(
    [...server.disks().values()].flatMap((disk) => [
      ...heldOnDisk(disk, server.valueCodec, server.generation),
    ]),
  );

function since({ start: written, ...capsule }: StoredCapsule, start: number): CapsuleOrAbsent {
  if (written === undefined || written >= start) return capsule;
  return isDeleted(capsule) ? 'absent' : afterRestart(capsule, start);
}
