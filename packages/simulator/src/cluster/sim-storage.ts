/**
 * A storage node on its simulated machine. Only its disk survives a crash.
 */
import {
  type StorageId,
  afterRestart,
  type Capsule,
  type CapsuleOrAbsent,
  hasSpacePrefix,
  isDeleted,
  type Key,
} from '@stormglass/core';
import {
  SCHEDULER,
  storageAddress,
  StorageNode,
  type Role,
  DELETED_PREFIX,
  joinLayers,
  layerKeysOf,
  parseStoreKey,
  USER_PREFIX,
  type Codec,
  type LocalNodes,
  type Store,
  type StoredCapsule,
} from '@stormglass/runtime';
import { SimLifetime } from '../world/sim-lifetime.ts';
import { SimStore, type SimDisk } from '../world/sim-store.ts';
import type { Interceptor } from './planted.ts';
import type { SimEnvironment } from './sim-environment.ts';

/** A node's disk during one life of the node. */
export interface OpenDisk {
  readonly lifetime: SimLifetime;
  readonly store: Store;
  /** Returns how many changes never reached the disk. */
  readonly crash: () => number;
}

/** Makes one machine of a single server's storage nodes. Passed in, so that a page can do without it. */
export interface SharedMachine {
  readonly start: (
    deps: SimEnvironment,
    disks: ReadonlyMap<StorageId, OpenDisk>,
  ) => { readonly stores: ReadonlyMap<StorageId, Store>; readonly localNodes: LocalNodes };
  /** The disks as the next start would find them. */
  readonly replayed: (disks: ReadonlyMap<StorageId, SimDisk>) => ReadonlyMap<StorageId, SimDisk>;
}

export function openDisk(deps: SimEnvironment, id: StorageId, disk: SimDisk): OpenDisk {
  const { queue, scenario, planted } = deps;
  const lifetime = new SimLifetime(id);
  const random = deps.random.fork(`disk ${id} from ${queue.nowUs}`);
  const store = new SimStore({ queue, random, lifetime, disk, delayUs: scenario.diskUs });
  return { lifetime, store: planted?.store?.(store) ?? store, crash: () => store.crash() };
}

export interface StorageStart extends OpenDisk {
  readonly localNodes: LocalNodes | undefined;
  /** Counts the starts of this node. */
  readonly incarnation: number;
  /** The node starts without the others, so it takes over. */
  readonly isAlone: boolean;
}

const intercepted = (role: Role, interceptor: Interceptor): Role => ({
  address: role.address,
  receive: (message) => interceptor.receive(message, (passed) => role.receive(passed)),
  close: () => role.close(),
});

export class SimStorage {
  readonly lifetime: SimLifetime;
  readonly incarnation: number;
  /**
   * Resolves once interrupted commits are resumed and the node is idle. Never settles if it crashes
   * first.
   */
  readonly recovered: Promise<void>;
  readonly #crash: () => number;
  readonly #node: StorageNode;
  readonly #hasSpace: boolean;

  constructor(deps: SimEnvironment, id: StorageId, start: StorageStart) {
    const { incarnation, store, localNodes } = start;
    const { scenario, network, ring, planted } = deps;
    this.lifetime = start.lifetime;
    this.incarnation = incarnation;
    this.#crash = start.crash;
    const ports = deps.portsOf(storageAddress(id), this.lifetime);
    const interceptor = planted?.interceptStorage?.(ports, {
      address: storageAddress(id),
      ownerOf: (key) => storageAddress(ring.ownerOf('user', key)),
      isAlone: start.isAlone,
    });
    const node = new StorageNode({
      id,
      incarnation,
      ports: interceptor?.ports ?? ports,
      store,
      localNodes,
      codec: deps.codecs.value,
      recordCodec: deps.codecs.record,
      answerCodec: deps.codecs.answer,
      outboxCodec: deps.codecs.outbox,
      ring,
      strategies: planted?.strategies,
      writesPerPartMax: scenario.writesPerPartMax,
      deltaSizes: scenario.deltaSizes,
      pace: deps.scenario.pace,
      hotKeyWrites: scenario.hotKeyWrites,
      gossipMs: deps.steering.gossipMs,
      onStoreFailure: (cause) => {
        throw cause;
      },
    });
    network.attach(
      interceptor === undefined ? node : intercepted(node, interceptor),
      this.lifetime,
    );
    this.#node = node;
    this.#hasSpace = scenario.space !== undefined;
    node.term.setSchedulers([SCHEDULER]);
    this.recovered = (start.isAlone ? node.term.takeOver() : node.term.recover()).then(() =>
      node.term.whenIdle(),
    );
    if (incarnation === 1) node.term.startExpiring();
  }

  /** Call after every node has recovered and before any other role starts. */
  startAnew(clusterStart: number): Promise<void> {
    const started = this.#node.term.startAnew(clusterStart);
    return this.#hasSpace ? started.then(() => this.#node.term.measureSpaces()) : started;
  }

  /** The node's part of a compaction. */
  get compacting(): StorageNode['term'] {
    return this.#node.term;
  }

  /** Call when the cluster's start is complete. */
  startExpiring(): void {
    if (!this.lifetime.isAlive) return;
    this.#node.term.resume();
    this.#node.term.startExpiring();
  }

  /** A node that took over during a start promotes and expires its keys. In production none does. */
  settle(): Promise<void> {
    // Its whole chain of promises is longer than a turn lets run, and `recovered` waits for the commits.
    void this.#node.term.settle();
    return this.#node.term.holdReplicas();
  }

  /** Returns how many values left the memory. */
  evict(): number {
    return this.lifetime.isAlive ? this.#node.releaseMemory() : 0;
  }

  /** Returns how many changes never reached the disk. */
  crash(): number {
    this.lifetime.end();
    return this.#crash();
  }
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

function since({ start: written, ...capsule }: StoredCapsule, start: number): CapsuleOrAbsent {
  if (written === undefined || written >= start) return capsule;
  return isDeleted(capsule) ? 'absent' : afterRestart(capsule, start);
}
