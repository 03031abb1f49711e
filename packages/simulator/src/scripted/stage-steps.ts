/**
 * Carries out the steps of a scripted schedule that call no function: clients' writes, messages and faults.
 */
import type { StageStep } from '@stormglass/contract/notation';
import type { Key, WorkerId } from '@stormglass/core';
import { HashRing, type Ownership } from '@stormglass/runtime';
import type { SimCluster } from '../cluster/sim-cluster.ts';
import { lacksReplicas } from '../cluster/steered-replicas.ts';
import { FAULT_FREE_SCENARIO } from '../schedule/scenario.ts';
import type { EventQueue } from '../world/event-queue.ts';
import { type Envelope, updatesIn } from '../world/sim-network.ts';
import type { SimDisk } from '../world/sim-store.ts';
import type { ScriptedSchedule } from './scripted-schedule.ts';

/** Long enough for the replacement of a crashed machine, or a new replica, to join. */
const REPLACEMENT_MS = 100;

/** Shared, because building a ring costs about as much as a play. */
const hashRing = new HashRing(FAULT_FREE_SCENARIO.storages);

const ringsByNodes = new Map([[hashRing.nodes.join(), hashRing]]);

/** The part of all keys that each of the schedule's storage nodes would own, from 0 to 1. */
export function ringSharesOf({ storages }: ScriptedSchedule) {
  const ring = ringsByNodes.get(storages.join()) ?? new HashRing(storages);
  ringsByNodes.set(storages.join(), ring);
  return storages.map((name) => ({ name, ringShare: ring.shareOf(name) }));
}

/** Keys belong where the schedule says, all others where the hash ring puts them. */
export const ringOf = ({ owners, replicated, storages }: ScriptedSchedule): Ownership => ({
  nodes: storages,
  ownerOf: (keyspace, key) =>
    (keyspace === 'user'
      ? replicated.includes(key)
        ? storages[0]
        : owners.get(key)
      : undefined) ?? hashRing.ownerOf(keyspace, key),
});

const routeOf = ({ message, toMachine }: Envelope): string => `${message.type} to ${toMachine}`;

export class StageSteps {
  readonly cluster: SimCluster;
  readonly queue: EventQueue;
  readonly #backups = new Map<string, SimDisk>();
  /** The routes held by `keep` and `late`, as {@link routeOf} names them. */
  readonly #keptRoutes = new Set<string>();
  readonly #replicated = new Set<Key>();
  #holdsGossip = true;

  constructor(cluster: SimCluster, queue: EventQueue) {
    this.cluster = cluster;
    this.queue = queue;
  }

  /** Whether a message has to wait for a `push`, a `gossip` or a `pass`. */
  keeps(envelope: Envelope): boolean {
    if (envelope.message.type === 'storage.gossip') return this.#holdsGossip;
    return updatesIn(envelope.message).length > 0 || this.#keptRoutes.has(routeOf(envelope));
  }

  /** Gives keys their replicas, as far as they can have any by now. */
  async replicate(): Promise<void> {
    for (const key of this.#replicated) {
      if (!lacksReplicas(this.cluster, key)) continue;
      // Not awaited: behind a link that is down, the answer would never come.
      this.cluster.client.replicas(key, this.cluster.ring.nodes.length).catch(() => undefined);
      await this.queue.wait(REPLACEMENT_MS);
    }
  }

  /** Lets all gossip arrive from now on, so that the store's last state is the one that it converges to. */
  releaseGossip(): void {
    this.#holdsGossip = false;
    this.cluster.network.letPass(({ message }) => message.type === 'storage.gossip');
  }

  async play(step: Exclude<StageStep, { kind: 'warm' }>): Promise<unknown> {
    switch (step.kind) {
      case 'init':
      case 'write':
        return this.cluster.client.put(step.key, JSON.stringify(step.value));
      case 'erase':
        return this.cluster.client.delete(step.key);
      case 'evict':
        return this.#evict(step.worker, step.keys);
      case 'push':
        return this.#push(step.worker, step.keys);
      case 'hold':
      case 'lose':
      case 'heal':
        return this.#setLinks(step.kind === 'lose' ? 'cut' : step.kind, step.from, step.to);
      case 'replicate':
        return this.#replicated.add(step.key);
      case 'gossip':
        return this.cluster.network.letPass(
          ({ message, fromMachine, toMachine }) =>
            message.type === 'storage.gossip' &&
            message.key === step.key &&
            fromMachine === step.from &&
            toMachine === step.to,
        );
      case 'late':
        return this.#setRoutes('keep', 'cache.finish', step.worker);
      case 'keep':
      case 'pass':
        return this.#setRoutes(step.kind, step.type, step.machine);
      case 'crash':
        return this.#crash(step.worker);
      case 'backup':
      case 'restore':
        return this.#copyDisks(step.kind, step.machine);
      case 'wait':
        return this.queue.wait(step.durationMs);
      case 'clock':
      case 'mark':
        return undefined;
    }
  }

  #evict(worker: WorkerId, keys: readonly Key[]): void {
    for (const key of keys) this.cluster.evict(worker, key);
  }

  #push(worker: WorkerId | undefined, keys: readonly Key[]): void {
    this.cluster.network.letPass(
      ({ message, toMachine }) =>
        (worker === undefined || toMachine === worker) &&
        updatesIn(message).some(([key]) => keys.length === 0 || keys.includes(key)),
    );
  }

  #setLinks(action: 'hold' | 'cut' | 'heal', from: string, to: string): void {
    for (const sender of this.#machinesOf(from)) {
      for (const recipient of this.#machinesOf(to)) this.cluster.network[action](sender, recipient);
    }
  }

  #setRoutes(action: 'keep' | 'pass', type: string, to: string): void {
    for (const machine of this.#machinesOf(to)) {
      const route = `${type} to ${machine}`;
      if (action === 'keep') this.#keptRoutes.add(route);
      else {
        this.#keptRoutes.delete(route);
        this.cluster.network.letPass((envelope) => routeOf(envelope) === route);
      }
    }
  }

  #crash(name: string): Promise<void> {
    for (const machine of this.#machinesOf(name)) {
      if (this.cluster.ring.nodes.includes(machine)) this.cluster.crashStorage(machine, 1);
      else this.cluster.crashWorker(machine, 0);
    }
    return this.queue.wait(REPLACEMENT_MS);
  }

  #copyDisks(action: 'backup' | 'restore', name: string): void {
    for (const storage of this.#machinesOf(name)) {
      const backup = this.#backups.get(storage);
      if (action === 'backup') this.#backups.set(storage, this.cluster.copyOfDisk(storage));
      else if (backup === undefined) throw new Error(`Write "backup ${name}" before it.`);
      else this.cluster.crashStorage(storage, 1, backup);
    }
  }

  /** `store` is every storage node, `store(k)` the one that owns k. */
  #machinesOf(name: string): readonly string[] {
    if (name === 'store') return this.cluster.ring.nodes;
    const owned = /^store\((?<key>.+)\)$/u.exec(name)?.groups?.['key'];
    return [owned === undefined ? name : this.cluster.ring.ownerOf('user', owned)];
  }
}
