/**
 * A cluster on simulated machines: one per storage node and worker, and `control` for scheduler and
 * gateway. Crashes machines, and restarts them as the supervisor does.
 */
import {
  type Capsule,
  type CapsuleOrAbsent,
  type Dag,
  type FunctionDefinition,
  type FunctionName,
  type Key,
  must,
  type StorageId,
  type WorkerId,
} from '@stormglass/core';
import {
  type CacheStatistics,
  CLIENT,
  type DiskCodecs,
  type Gateway,
  HashRing,
  type MessageOf,
  type Ownership,
  type Random,
  replicaValueKeyOf,
  type RoleMessage,
  startEntry,
} from '@stormglass/runtime';
import { CONTROL_MACHINE, type Scenario, type ScenarioWorker } from '../schedule/scenario.ts';
import type { Tracer } from '../trace/trace-step.ts';
import { drawInteger } from '../world/draws.ts';
import type { EventQueue } from '../world/event-queue.ts';
import { FaultCounter } from '../world/fault-counter.ts';
import type { SimEventLog } from '../world/sim-event-sink.ts';
import type { FunctionObserver } from '../world/sim-function-host.ts';
import type { SimLifetime } from '../world/sim-lifetime.ts';
import { type MessageCodec, SimNetwork } from '../world/sim-network.ts';
import { SimDisk } from '../world/sim-store.ts';
import type { Planted } from './planted.ts';
import type { compactSimulated } from './sim-compaction.ts';
import { SimControl } from './sim-control.ts';
import { heldOnDisk, openDisk, type SharedMachine, SimStorage } from './sim-storage.ts';
import { SimWorker } from './sim-worker.ts';
import { SimEnvironment, type Steering } from './sim-environment.ts';

export interface SimClusterOptions {
  readonly queue: EventQueue;
  readonly random: Random;
  readonly log: Pick<SimEventLog, 'sinkOf'>;
  readonly scenario: Scenario;
  readonly planted?: Planted | undefined;
  readonly steering?: Steering | undefined;
  /** Checks every message and stored value. Passed in, so that a page can do without the schemas. */
  readonly schemas?: { readonly messages: MessageCodec; readonly codecs: DiskCodecs } | undefined;
  readonly sharedMachine?: SharedMachine | undefined;
  readonly faults?: FaultCounter;
  readonly trace?: Tracer | undefined;
  readonly ring: Ownership | undefined;
  readonly observe?: FunctionObserver;
  /** Sees each message just before its recipient does. */
  readonly onDelivery?: ((to: string, message: RoleMessage) => void) | undefined;
  readonly onAnswer?: (answer: MessageOf<'invoked'>) => void;
  readonly onFault?: (kind: 'crash' | 'restart', machine: string) => void;
  /** Called when the whole cluster restarts, with the contents of storage after recovery. */
  readonly onStart?: (start: number, held: ReadonlyMap<Key, Capsule>) => void;
}

/** A client's connection to one incarnation of the server. */
export interface ClientConnection {
  readonly client: Gateway;
  /** Resolves when the server dies. Pending requests are then never answered. */
  readonly lost: Promise<'lost'>;
}

/** The minimum restart time, so that the scheduler learns of the loss first. */
const PROCESS_START_US = 100;
/** The polling interval while waiting for messages in flight to arrive. */
const QUIET_POLL_US = 2_000;

const rings = new Map<string, HashRing>();

/** Shared between runs, because building a ring costs a good part of one. */
function sharedRingOf(storages: readonly StorageId[]): HashRing {
  const ring = rings.get(storages.join()) ?? new HashRing(storages);
  rings.set(storages.join(), ring);
  return ring;
}

export class SimCluster {
  readonly network: SimNetwork;
  readonly #options: SimClusterOptions;
  readonly #deps: SimEnvironment;
  #control: SimControl;
  /** Grows with every start of the control machine. */
  #era = 1;
  /** The era in which all machines started together, or are about to. */
  #clusterStart = 1;
  /** The last cluster start that storage has begun. */
  #begunStart = 1;
  /** The generation is ahead of `#clusterStart` by this many. */
  #compactions = 0;
  #isCompacting = false;
  #up = Promise.withResolvers<undefined>();
  #isUp = false;
  readonly #workers = new Map<WorkerId, SimWorker>();
  /** Dead workers for which no replacement is planned. */
  readonly #unreplaced = new WeakSet<SimWorker>();
  readonly #storages = new Map<StorageId, SimStorage>();
  readonly #disks = new Map<StorageId, SimDisk>();
  #watch: (machine: string) => void = () => undefined;

  constructor(options: SimClusterOptions) {
    const { queue, random, scenario, schemas, faults = new FaultCounter() } = options;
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
    this.#startStorages(scenario.storages, false);
    this.#control = new SimControl(this.#deps, this.#era, this.#clusterStart);
    this.#control.start();
    this.#beUp();
    for (const worker of scenario.workers) this.#startWorker(worker, 1);
  }

  /** The gateway of the current or most recent server. */
  get client(): Gateway {
    return this.#control.client;
  }

  /** Resolves when a server is up. */
  async connect(): Promise<ClientConnection> {
    await this.#up.promise;
    return this.#control;
  }

  /** The ways into the cluster: a single server has one. */
  entrances(): readonly { readonly name: string; readonly client: Gateway }[] {
    return [{ name: 'the server', client: this.client }];
  }

  get isWhole(): boolean {
    const workers = this.#workers.values().filter((worker) => !this.#unreplaced.has(worker));
    const lifetimes = [...workers, ...this.#storages.values(), this.#control];
    return !this.#isCompacting && lifetimes.every(({ lifetime }) => lifetime.isAlive);
  }

  get ring(): Ownership {
    return this.#deps.ring;
  }

  liveWorkers(): WorkerId[] {
    return [...this.#workers].flatMap(([id, { lifetime }]) => (lifetime.isAlive ? id : []));
  }

  /** Registers at once and in memory only. The scheduler must have loaded its registry. */
  define(functions: Iterable<FunctionDefinition>, dags: Iterable<Dag>): void {
    for (const definition of functions) this.#control.registry.putFunction(definition);
    for (const dag of dags) this.#control.registry.putDag(dag);
  }

  /** The user keys on all disks. */
  stored(): ReadonlyMap<Key, Capsule> {
    const { value } = this.#deps.codecs;
    return new Map(
      [...this.#replayed().values()].flatMap((disk) => [
        ...heldOnDisk(disk, value, this.#begunStart),
      ]),
    );
  }

  /** The saved values of a key's replicas, without its owner's. */
  replicated(key: Key): ReadonlyMap<StorageId, Capsule> {
    const values = new Map<StorageId, Capsule>();
    for (const [node, { entries }] of this.#replayed()) {
      const bytes = entries.get(replicaValueKeyOf(key, node));
      if (bytes !== undefined) values.set(node, this.#deps.codecs.value.decode(bytes));
    }
    return values;
  }

  /** A cache's copy of a key, if it has one. Looking changes nothing. */
  cached(worker: WorkerId, key: Key): CapsuleOrAbsent | undefined {
    return this.#worker(worker).cache.peek(key);
  }

  /** The pins and calls of each live worker. */
  leftovers(): readonly {
    readonly worker: WorkerId;
    readonly pinned: number;
    readonly calls: number;
  }[] {
    return [...this.#workers].flatMap(([worker, running]) =>
      running.lifetime.isAlive ? [{ worker, ...running.leftovers() }] : [],
    );
  }

  /** Reads a key from the worker's cache in a new session. */
  probeCache(worker: WorkerId, key: Key): Promise<CapsuleOrAbsent> {
    return this.#worker(worker).probeCache(key);
  }

  /** Returns how many values left the memory of the node. */
  evictStorage(storage: StorageId): number {
    return this.#storages.get(storage)?.evict() ?? 0;
  }

  /** Drops a key from a worker's cache, as memory pressure would. */
  evict(worker: WorkerId, key: Key): void {
    if (this.#worker(worker).lifetime.isAlive) this.#worker(worker).cache.evict(key);
  }

  statisticsOf(worker: WorkerId): CacheStatistics {
    return this.#worker(worker).cache.statistics();
  }

  pinnedFunctionsOf(worker: WorkerId): ReadonlySet<FunctionName> {
    return this.#worker(worker).pinnedFunctions();
  }

  /** A snapshot of a storage node's disk, for a later {@link crashStorage}. */
  copyOfDisk(storage: StorageId): SimDisk {
    const copy = new SimDisk();
    for (const [key, bytes] of this.diskOf(storage).entries) copy.entries.set(key, bytes.slice());
    return copy;
  }

  diskOf(storage: StorageId): SimDisk {
    return must(this.#disks.get(storage), `There is no storage node ${storage}`);
  }

  /** Moves the machine's wall clock; backwards if `byMs` is negative. */
  jumpClock(machine: string, byMs: number): void {
    this.#deps.wallOf(machine).jump(byMs);
  }

  /** The process that runs on a machine now, or ran there last. */
  lifetimeOf(machine: string): SimLifetime {
    if (machine === CONTROL_MACHINE) return this.#control.lifetime;
    const running = this.#workers.get(machine) ?? this.#storages.get(machine);
    return must(running, `There is no machine ${machine}`).lifetime;
  }

  /** Calls `watch` just before each delivery. It may crash the recipient. */
  watchDeliveries(watch: (machine: string) => void): void {
    this.#watch = watch;
  }

  /** Starts a worker beside the scenario's. With the id of a dead worker, it is that one's replacement. */
  addWorker(worker: ScenarioWorker): void {
    if (this.#workers.has(worker.id)) this.replaceWorker(worker.id);
    else this.#startWorker(worker, 1);
  }

  /** Tells the scheduler to place nothing more on the worker. */
  drainWorker(id: WorkerId): void {
    this.#control.reportWorker(this.#worker(id).declared, 'draining');
  }

  /**
   * Does nothing unless every machine is up.
   * @param compaction is passed in, so that it stays out of the lessons' download
   */
  compact(compaction: typeof compactSimulated): void {
    if (!this.isWhole || !this.#isUp) return;
    this.#isCompacting = true;
    const generation = this.#clusterStart + this.#compactions;
    const parts = {
      deps: this.#deps,
      control: this.#control,
      storages: [...this.#storages.values()],
      endWorkers: () => {
        const ended = this.liveWorkers();
        for (const id of ended) this.crashWorker(id, 0);
        return () => ended.every((id) => this.#worker(id).lifetime.isAlive);
      },
      onRaised: () => {
        this.#compactions += 1;
        this.#deps.faults.count('compaction');
        this.#noteStart(generation + 1);
      },
    };
    const control = this.#control;
    void compaction(parts, generation).then(() => {
      if (control.lifetime.isAlive) this.#isCompacting = false;
    });
  }

  crashWorker(id: WorkerId, restartAfterMs: number | 'never'): void {
    const worker = this.#worker(id);
    if (!worker.lifetime.isAlive) return;
    this.#endWorker(id);
    // The next server starts new workers.
    if (!this.#control.lifetime.isAlive) return;
    const { queue } = this.#options;
    // The supervisor sees the connection close only after all messages sent over it.
    const detectionUs = this.#detectionUs(id, worker.incarnation);
    const seenUs = Math.max(queue.nowUs + detectionUs, this.network.quietAtUs(id, CONTROL_MACHINE));
    this.#inThisEra(seenUs, () => this.#control.reportWorker(worker.declared, 'lost'));
    if (restartAfterMs === 'never') {
      this.#unreplaced.add(worker);
      return;
    }
    const replaceUs = seenUs + Math.max(PROCESS_START_US, restartAfterMs * 1000);
    this.#inThisEra(replaceUs, () => this.replaceWorker(id));
  }

  /** @param disk replaces the node's disk, as a restored backup would */
  crashStorage(id: StorageId, restartAfterMs: number, disk?: SimDisk): void {
    const storage = must(this.#storages.get(id), `There is no storage node ${id}`);
    if (!storage.lifetime.isAlive) return;
    if (this.#isCompacting || this.#options.sharedMachine) {
      this.crashServer(restartAfterMs, { withStorage: true });
      return;
    }
    this.#deps.faults.count('storage crash');
    this.#endStorage(id, storage);
    if (disk !== undefined) this.#disks.set(id, disk);
    if (!this.#control.lifetime.isAlive) return;
    const { queue } = this.#options;
    this.#inThisEra(queue.nowUs + restartAfterMs * 1000, () => this.#restartStorages([id], true));
  }

  /**
   * Crashes scheduler and gateway, optionally with all storage nodes. Workers exit when they see the
   * link close, and the next server starts new ones.
   */
  crashServer(restartAfterMs: number, what: { readonly withStorage: boolean }): void {
    if (!this.#control.lifetime.isAlive) return;
    // A single server's compaction relies on its roles being one process.
    const withStorage = what.withStorage || this.#isCompacting;
    this.#isCompacting = false;
    const { queue, onFault, scenario } = this.#options;
    this.#deps.faults.count(withStorage ? 'server crash' : 'scheduler crash');
    const isStarting = this.#control.isWaiting;
    // If this server never came up, waiting clients keep their promise for the next one.
    if (this.#isUp) this.#up = Promise.withResolvers<undefined>();
    this.#isUp = false;
    this.#control.crash();
    onFault?.('crash', CONTROL_MACHINE);
    this.#era += 1;
    for (const [id, storage] of this.#storages) {
      if (withStorage && storage.lifetime.isAlive) this.#endStorage(id, storage);
    }
    for (const [id, { lifetime, incarnation }] of this.#workers) {
      const seenUs = queue.nowUs + this.#detectionUs(id, incarnation);
      queue.at(seenUs, () => {
        if (lifetime.isAlive) this.#endWorker(id);
      });
    }
    const goneUs = scenario.crashDetectionUs.max + PROCESS_START_US;
    this.#inThisEra(queue.nowUs + Math.max(goneUs, restartAfterMs * 1000), () =>
      this.#restartServer(withStorage || isStarting),
    );
  }

  #restartServer(isWhole: boolean): void {
    this.#options.onFault?.('restart', CONTROL_MACHINE);
    const isAlone = !isWhole || this.#storages.values().some(({ lifetime }) => lifetime.isAlive);
    const dead = [...this.#storages].flatMap(([id, { lifetime }]) => (lifetime.isAlive ? [] : id));
    if (dead.length > 0) this.#restartStorages(dead, isAlone);
    if (isWhole) this.#clusterStart = this.#era;
    this.#control = new SimControl(this.#deps, this.#era, this.#clusterStart, this.#compactions);
    if (isWhole) void this.#startWhenRecovered(this.#control);
    else this.#startServing(this.#control);
  }

  /** The production order: recover interrupted commits, begin a common start, then start the other roles. */
  async #startWhenRecovered(control: SimControl): Promise<void> {
    const storages = [...this.#storages.values()];
    const start = this.#clusterStart + this.#compactions;
    // Storage may have recovered already, if only the control machine died since.
    this.#options.queue.notePromise();
    await Promise.all(storages.flatMap((one) => [one.settle(), one.recovered]));
    // In production storage nodes share a process, so no message between them arrives after recovery.
    while (!this.#isQuietAmong(storages)) await this.#options.queue.wait(QUIET_POLL_US / 1000);
    if (!control.isWaiting || storages.some(({ lifetime }) => !lifetime.isAlive)) return;
    this.#noteStart(start);
    await Promise.all(storages.map((storage) => storage.startAnew(start)));
    this.#startServing(control);
  }

  #isQuietAmong(storages: readonly SimStorage[]): boolean {
    const machines = storages.map(({ lifetime }) => lifetime.machine);
    return machines.every((from) => machines.every((to) => this.network.isQuiet(from, to)));
  }

  #noteStart(start: number): void {
    // The same start is begun again if a storage node died during it.
    if (start === this.#begunStart) return;
    const held = this.stored();
    this.#begunStart = start;
    this.#options.onStart?.(start, held);
  }

  #startServing(control: SimControl): void {
    if (!control.isWaiting) return;
    for (const storage of this.#storages.values()) storage.startExpiring();
    control.start();
    const era = this.#era;
    for (const [id, { declared, incarnation }] of this.#workers) {
      this.#options.onFault?.('restart', id);
      this.#startWorker(declared, incarnation + 1);
      // Any worker's join message may trigger a planned server crash. The next server then starts all
      // workers.
      if (era !== this.#era) return;
    }
    this.#beUp();
  }

  #beUp(): void {
    this.#isUp = true;
    this.#up.resolve(undefined);
    this.#options.queue.notePromise();
  }

  #endWorker(id: WorkerId): void {
    this.#worker(id).lifetime.end();
    this.#deps.faults.count('worker crash');
    this.#options.onFault?.('crash', id);
  }

  #endStorage(id: StorageId, storage: SimStorage): void {
    this.#deps.faults.count('lost save', storage.crash());
    this.#options.onFault?.('crash', id);
  }

  #restartStorages(ids: readonly StorageId[], isAlone: boolean): void {
    for (const id of ids) this.#options.onFault?.('restart', id);
    this.#startStorages(ids, isAlone);
    // The node may have died while the server waited for its recovery.
    if (this.#control.isWaiting) void this.#startWhenRecovered(this.#control);
  }

  /** Schedules a turn that is skipped if the current server has died by then. */
  #inThisEra(atUs: number, turn: () => void): void {
    const era = this.#era;
    this.#options.queue.at(atUs, () => {
      if (era === this.#era) turn();
    });
  }

  #detectionUs(id: WorkerId, incarnation: number): number {
    const { random, scenario } = this.#options;
    return drawInteger(random.fork(`detect ${id}.${incarnation}`), scenario.crashDetectionUs);
  }

  /**
   * Addresses have no incarnation, so a replacement joins only after its predecessor's messages have
   * arrived and storage has learnt of the loss.
   */
  replaceWorker(id: WorkerId): void {
    const { queue } = this.#options;
    const { declared, incarnation } = this.#worker(id);
    const storages = [...this.#storages.keys()];
    const isQuiet =
      [...storages, ...this.#workers.keys()].every((to) => this.network.isQuiet(id, to)) &&
      storages.every((to) => this.network.isQuiet(CONTROL_MACHINE, to));
    if (!isQuiet) {
      this.#inThisEra(queue.nowUs + QUIET_POLL_US, () => this.replaceWorker(id));
      return;
    }
    this.#options.onFault?.('restart', id);
    this.#startWorker(declared, incarnation + 1);
  }

  #worker(id: WorkerId): SimWorker {
    return must(this.#workers.get(id), `There is no worker ${id}`);
  }

  #startWorker(worker: ScenarioWorker, incarnation: number): void {
    this.#workers.set(
      worker.id,
      new SimWorker(this.#deps, worker, incarnation, this.#control.takeFamily(worker.id)),
    );
    this.#control.reportWorker(worker, 'joined');
  }

  #startStorages(ids: readonly StorageId[], isAlone: boolean): void {
    for (const id of ids) this.#disks.set(id, this.#disks.get(id) ?? this.#emptyDisk());
    const opened = new Map(ids.map((id) => [id, openDisk(this.#deps, id, this.diskOf(id))]));
    const { stores, localNodes } = this.#options.sharedMachine?.start(this.#deps, opened) ?? {};
    for (const [id, disk] of opened) {
      const incarnation = (this.#storages.get(id)?.incarnation ?? 0) + 1;
      const store = stores?.get(id) ?? disk.store;
      const start = { ...disk, store, localNodes, incarnation, isAlone };
      this.#storages.set(id, new SimStorage(this.#deps, id, start));
    }
  }

  #replayed(): ReadonlyMap<StorageId, SimDisk> {
    return this.#options.sharedMachine?.replayed(this.#disks) ?? this.#disks;
  }

  /** An empty disk that records only the current cluster start. */
  #emptyDisk(): SimDisk {
    const disk = new SimDisk();
    const { key, bytes } = startEntry(this.#clusterStart);
    disk.entries.set(key, bytes);
    return disk;
  }

  #beforeDelivery(to: string, lifetime: SimLifetime, message: RoleMessage): void {
    this.#watch(lifetime.machine);
    if (to === CLIENT) this.#options.queue.notePromise();
    if (!lifetime.isAlive) return;
    this.#options.onDelivery?.(to, message);
    if (message.type === 'invoked') this.#options.onAnswer?.(message);
  }
}
