/**
 * A storage node on its simulated machine: what was on its disk outlives a crash.
 */
import {
  type StorageId,
  afterRestart,
  type Capsule,
  type CapsuleOrAbsent,
  isDeleted,
  type Key,
} from '@stormglass/core';
import {
  storageAddress,
  StorageNode,
  type Role,
  DELETED_PREFIX,
  parseStoreKey,
  USER_PREFIX,
  type Codec,
  type StoredCapsule,
} from '@stormglass/runtime';
import { SimLifetime } from '../world/sim-lifetime.ts';
import { SimStore, type SimDisk } from '../world/sim-store.ts';
import type { Interceptor } from './planted.ts';
import type { SimEnvironment } from './sim-environment.ts';

export interface StorageStart {
  readonly disk: SimDisk;
  /** Counts the starts of this node. */
  readonly incarnation: number;
}

const intercepted = (role: Role, interceptor: Interceptor): Role => ({
  address: role.address,
  receive: (message) => interceptor.receive(message, (passed) => role.receive(passed)),
  close: () => role.close(),
});

export class SimStorage {
  readonly lifetime: SimLifetime;
  readonly incarnation: number;
  /** What a crash interrupted is under way again. Never settles when another one comes before. */
  readonly recovered: Promise<void>;
  readonly #store: SimStore;
  readonly #node: StorageNode;

  constructor(deps: SimEnvironment, id: StorageId, start: StorageStart) {
    const { disk, incarnation } = start;
    const { queue, random, scenario, network, ring, planted } = deps;
    this.lifetime = new SimLifetime(id);
    this.incarnation = incarnation;
    this.#store = new SimStore({
      queue,
      random: random.fork(`disk ${id} from ${queue.nowUs}`),
      lifetime: this.lifetime,
      disk,
      delayUs: scenario.diskUs,
    });
    const ports = deps.portsOf(storageAddress(id), this.lifetime);
    const interceptor = planted?.interceptStorage?.(ports);
    const node = new StorageNode({
      id,
      incarnation,
      ports: interceptor?.ports ?? ports,
      store: planted?.store?.(this.#store) ?? this.#store,
      codec: deps.codecs.value,
      recordCodec: deps.codecs.record,
      answerCodec: deps.codecs.answer,
      ring,
      strategies: planted?.strategies,
      writesPerPartMax: scenario.writesPerPartMax,
      pace: deps.scenario.pace,
      onStoreFailure: (cause) => {
        throw cause;
      },
    });
    network.attach(
      interceptor === undefined ? node : intercepted(node, interceptor),
      this.lifetime,
    );
    this.#node = node;
    this.recovered = node.recover().then(() => node.whenIdle());
  }

  /** Once every node has recovered, and nobody else is there yet. */
  startAnew(clusterStart: number): Promise<void> {
    return this.#node.startAnew(clusterStart);
  }

  /** Returns how many values left the memory. */
  evict(): number {
    return this.lifetime.isAlive ? this.#node.releaseMemory() : 0;
  }

  /** Returns how many changes never reached the disk. */
  crash(): number {
    this.lifetime.end();
    return this.#store.crash();
  }
}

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
