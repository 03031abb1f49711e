/**
 * A cluster without an engine: workers on simulated machines, their network, and a server, which is
 * either the single server or separate roles.
 */
import type {
  Capsule,
  CapsuleOrAbsent,
  Dag,
  FunctionDefinition,
  FunctionName,
  Key,
  StorageId,
  WorkerId,
} from '@stormglass/core';
import {
  type CacheStatistics,
  type DiskCodecs,
  type Gateway,
  HashRing,
  type MessageOf,
  type Ownership,
  type Random,
  replicaValueKeyOf,
  type RoleMessage,
} from '@stormglass/runtime';
import { CONTROL_MACHINE, type Scenario, type ScenarioWorker } from '../schedule/scenario.ts';
import type { Tracer } from '../trace/trace-step.ts';
import type { EventQueue } from '../world/event-queue.ts';
import { FaultCounter } from '../world/fault-counter.ts';
import type { SimEventLog } from '../world/sim-event-sink.ts';
import type { FunctionObserver } from '../world/sim-function-host.ts';
import type { SimLifetime } from '../world/sim-lifetime.ts';
import { type MessageCodec, SimNetwork } from '../world/sim-network.ts';
import { SimDisk } from '../world/sim-store.ts';
import type { Planted } from './planted.ts';
import { SeparateRoles } from './separate-roles.ts';
import { heldOnDisks } from './sim-disks.ts';
import { SimEnvironment, type Steering } from './sim-environment.ts';
import type { ClientConnection, OnFault, SimServer } from './sim-server.ts';
import { SimWorkers } from './sim-workers.ts';

export interface SimClusterOptions {
  readonly queue: EventQueue;
  readonly random: Random;
  readonly log: Pick<SimEventLog, 'sinkOf'>;
  readonly scenario: Scenario;
  readonly planted?: Planted | undefined;
  readonly steering?: Steering | undefined;
  /** Checks every message and stored value. Passed in, so that a page can do without the schemas. */
  readonly schemas?: { readonly messages: MessageCodec; readonly codecs: DiskCodecs } | undefined;
  /** By default the roles are separate. Passed in, so that a page can do without the single server. */
  readonly serverOf?: ((deps: SimEnvironment, workers: SimWorkers) => SimServer) | undefined;
  readonly faults?: FaultCounter;
  readonly trace?: Tracer | undefined;
  readonly ring: Ownership | undefined;
  readonly observe?: FunctionObserver;
  /** Sees each message just before its recipient does. */
  readonly onDelivery?: ((to: string, message: RoleMessage) => void) | undefined;
  readonly onAnswer?: (answer: MessageOf<'invoked'>) => void;
  readonly onFault?: OnFault;
}

const rings = new Map<string, HashRing>();

/** Shared between runs, because building a ring costs a good part of one. */
function sharedRingOf(storages: readonly StorageId[]): HashRing {
  const ring = rings.get(storages.join()) ?? new HashRing(storages);
  rings.set(storages.join(), ring);
  return ring;
}

export class SimCluster {
  readonly network: SimNetwork;
  readonly server: SimServer;
  readonly #options: SimClusterOptions;
  readonly #deps: SimEnvironment;
  readonly #workers: SimWorkers;
  #watch: (to: string, machine: string) => void = () => undefined;

  constructor(options: SimClusterOptions) {
    const { queue, random, scenario, schemas, onFault, faults = new FaultCounter() } = options;
    this.#options = options;
    this.network = new SimNetwork({
      queue,
      random: random.fork('network'),
      network: scenario.network,
      codec: schemas?.messages,
      faults,
      trace: options.trace,
      beforeDelivery: (to, lifetime, message) => this.#beforeDelivery(to, lifetime, message),
    });
    this.#deps = new SimEnvironment({
      ...options,
      ring: options.ring ?? sharedRingOf(scenario.storages),
      planted: options.planted,
      observe: options.observe,
      steering: options.steering ?? {},
      codecs: schemas?.codecs,
      faults,
      network: this.network,
    });
    this.#workers = new SimWorkers(this.#deps, () => this.server, onFault);
    this.server =
      options.serverOf?.(this.#deps, this.#workers) ??
      new SeparateRoles(this.#deps, this.#workers, onFault);
    this.server.start();
  }

  /** The gateway of the current or most recent server. */
  get client(): Gateway {
    return this.server.client;
  }

  /** Resolves when a server is up. */
  connect(): Promise<ClientConnection> {
    return this.server.connect();
  }

  /** The ways into the cluster: a single server has one. */
  entrances(): readonly { readonly name: string; readonly client: Gateway }[] {
    return [{ name: 'the server', client: this.client }];
  }

  get isWhole(): boolean {
    return this.server.isWhole && this.#workers.isWhole;
  }

  get ring(): Ownership {
    return this.#deps.ring;
  }

  liveWorkers(): WorkerId[] {
    return this.#workers.live.map(({ declared }) => declared.id);
  }

  /** Registers immediately and in memory only. The scheduler must have loaded its registry. */
  define(functions: Iterable<FunctionDefinition>, dags: Iterable<Dag>): void {
    const { registry } = this.server.scheduler;
    for (const definition of functions) registry.putFunction(definition);
    for (const dag of dags) registry.putDag(dag);
  }

  /** The user keys on all disks. */
  stored(): ReadonlyMap<Key, Capsule> {
    return heldOnDisks(this.server);
  }

  /** The saved values of a key's replicas, without its owner's. */
  replicated(key: Key): ReadonlyMap<StorageId, Capsule> {
    const values = new Map<StorageId, Capsule>();
    for (const [node, { entries }] of this.server.disks()) {
      const bytes = entries.get(replicaValueKeyOf(key, node));
      if (bytes !== undefined) values.set(node, this.server.valueCodec.decode(bytes));
    }
    return values;
  }

  /** A cache's copy of a key, if it has one. Looking changes nothing. */
  cached(worker: WorkerId, key: Key): CapsuleOrAbsent | undefined {
    return this.#workers.get(worker).cache.peek(key);
  }

  /** The pins and calls of each live worker. */
  leftovers(): readonly {
    readonly worker: WorkerId;
    readonly pinned: number;
    readonly calls: number;
  }[] {
    return this.#workers.live.map((one) => ({ worker: one.declared.id, ...one.leftovers() }));
  }

  /** Reads a key from the worker's cache in a new session. */
  probeCache(worker: WorkerId, key: Key): Promise<CapsuleOrAbsent> {
    return this.#workers.get(worker).probeCache(key);
  }

  /** Returns how many values left the memory of the node. */
  evictStorage(storage: StorageId): number {
    const { lifetime, node } = this.server.storageOf(storage);
    return (lifetime.isAlive ? node?.releaseMemory() : undefined) ?? 0;
  }

  /** Drops a key from a worker's cache, as memory pressure would. */
  evict(worker: WorkerId, key: Key): void {
    const { lifetime, cache } = this.#workers.get(worker);
    if (lifetime.isAlive) cache.evict(key);
  }

  statisticsOf(worker: WorkerId): CacheStatistics {
    return this.#workers.get(worker).cache.statistics();
  }

  pinnedFunctionsOf(worker: WorkerId): ReadonlySet<FunctionName> {
    return this.#workers.get(worker).pinnedFunctions();
  }

  /** A snapshot of a storage node's disk, for a later {@link crashStorage}. */
  copyOfDisk(storage: StorageId): SimDisk {
    const copy = new SimDisk();
    for (const [key, bytes] of this.diskOf(storage).entries) copy.entries.set(key, bytes.slice());
    return copy;
  }

  /** The disk of a storage node, or for `control` that of the controller's store. */
  diskOf(name: string): SimDisk {
    return this.#deps.diskOf(name);
  }

  /** Moves the machine's wall clock; backwards if `byMs` is negative. */
  jumpClock(machine: string, byMs: number): void {
    this.#deps.wallOf(machine).jump(byMs);
  }

  /** The process that has a worker, a storage node or `control` now, or had it last. */
  lifetimeOf(name: string): SimLifetime {
    if (name === CONTROL_MACHINE) return this.server.lifetime;
    const isStorage = this.#options.scenario.storages.includes(name);
    return (isStorage ? this.server.storageOf(name) : this.#workers.get(name)).lifetime;
  }

  /** Calls `watch` just before each delivery. It may crash the recipient. */
  watchDeliveries(watch: (to: string, machine: string) => void): void {
    this.#watch = watch;
  }

  /** Starts a worker beside the scenario's. With the id of a dead worker, it is that one's replacement. */
  addWorker(worker: ScenarioWorker): void {
    this.#workers.add(worker);
  }

  /** Tells the scheduler to place nothing more on the worker. */
  drainWorker(id: WorkerId): void {
    this.#workers.drain(id);
  }

  crashWorker(id: WorkerId, restartAfterMs: number | 'never'): void {
    this.#workers.crash(id, restartAfterMs);
  }

  replaceWorker(id: WorkerId): void {
    this.#workers.replace(id);
  }

  /** In a single server, the whole process dies. */
  crashStorage(id: StorageId, restartAfterMs: number, disk?: SimDisk): void {
    this.server.crashStorage(id, restartAfterMs, disk);
  }

  #beforeDelivery(to: string, lifetime: SimLifetime, message: RoleMessage): void {
    this.#watch(to, lifetime.machine);
    if (!lifetime.isAlive) return;
    this.#options.onDelivery?.(to, message);
    if (message.type === 'invoked') this.#options.onAnswer?.(message);
  }
}
