/**
 * The production roles on a network without chance: every message takes the same time, unless the
 * interceptor keeps it.
 */
import { type Capsule, type Key, must, type StorageId, type WorkerId } from '@stormglass/core';
import {
  type Address,
  Cache,
  type EventSink,
  Executor,
  type FunctionHost,
  Gateway,
  type PlaceAttempt,
  type Ports,
  type RegistrationPace,
  type Role,
  type RoleMessage,
  Scheduler,
  startEntry,
  StorageNode,
  type WriteClocks,
} from '@stormglass/runtime';
import { referenceCodecs } from '../cluster/sim-environment.ts';
import { heldOnDisk } from '../cluster/sim-storage.ts';
import { CONTROL_MACHINE } from '../schedule/scenario.ts';
import { seededRandom } from '../world/seeded-random.ts';
import { SimLifetime } from '../world/sim-lifetime.ts';
import { SimDisk, SimStore } from '../world/sim-store.ts';
import type { LabTime } from './lab-time.ts';
import type { Program } from './program.ts';

const NETWORK_US = 100;
const DISK_US = { min: 50, max: 50 };
const CLUSTER_START = 1;
/** Leases outlast every play, because timers that stand still could not renew them. */
const PACE: RegistrationPace = { intervalMs: 1_000, leaseMs: 24 * 60 * 60 * 1_000 };
/** The address from which the Lab itself asks roles. */
export const LAB_ADDRESS = 'lab';

export const executorOf = (worker: WorkerId): string => `${worker}/e1`;

/** A message that was sent, with the machines at both ends. */
export interface Transit {
  readonly from: string;
  readonly to: string;
  readonly message: RoleMessage;
  readonly deliver: (message: RoleMessage) => void;
}

interface LabClusterOptions {
  readonly program: Program;
  readonly time: LabTime;
  readonly events: EventSink;
  readonly place: PlaceAttempt;
  readonly writeClocks: WriteClocks | undefined;
  readonly hostOf: (lifetime: SimLifetime) => FunctionHost;
}

interface LabWorker {
  readonly lifetime: SimLifetime;
  readonly incarnation: number;
  readonly cache: Cache;
  /** The keys that the cache has fetched, including absent ones. */
  readonly keys: Set<Key>;
}

export class LabCluster {
  readonly client: Gateway;
  /** Sees every message, and returns true to take over its delivery. */
  intercept: (transit: Transit) => boolean = () => false;
  /** The last message to {@link LAB_ADDRESS}. */
  lastReply: RoleMessage | undefined;
  readonly #options: LabClusterOptions;
  readonly #scheduler: Scheduler;
  readonly #roles = new Map<Address, { readonly role: Role; readonly lifetime: SimLifetime }>();
  readonly #workers = new Map<WorkerId, LabWorker>();
  readonly #disks: SimDisk[] = [];
  readonly #codecs = referenceCodecs();
  #stored: ReadonlyMap<Key, Capsule> | undefined;

  constructor(options: LabClusterOptions) {
    this.#options = options;
    const lifetime = new SimLifetime(CONTROL_MACHINE);
    const common = { ports: this.#portsOf(lifetime), ring: options.program.ring, incarnation: 1 };
    this.#scheduler = new Scheduler({
      ...common,
      clusterStart: CLUSTER_START,
      place: options.place,
    });
    this.client = new Gateway({ ...common, writer: 'api.1' });
    this.#attach(lifetime, this.#scheduler, this.client);
  }

  async start(): Promise<void> {
    const { program, time } = this.#options;
    for (const id of program.ring.nodes) this.#startStorage(id);
    this.#scheduler.start();
    for (const id of program.workers) this.#startWorker(id, 1);
    await time.settle();
    for (const definition of program.functions.values())
      this.#scheduler.registry.putFunction(definition);
    for (const dag of program.dags.values()) this.#scheduler.registry.putDag(dag);
  }

  /** Hands a role a message at once, past the interceptor. */
  inject(to: Address, message: RoleMessage): void {
    must(this.#roles.get(to), to).role.receive(message);
  }

  worker(id: WorkerId): LabWorker {
    return must(this.#workers.get(id), `There is no worker ${id}`);
  }

  liveWorkers(): WorkerId[] {
    return this.#options.program.workers.filter((id) => this.worker(id).lifetime.isAlive);
  }

  /** The user keys in storage. The same map is returned until storage writes again. */
  stored(): ReadonlyMap<Key, Capsule> {
    this.#stored ??= new Map(
      this.#disks.flatMap((disk) => [...heldOnDisk(disk, this.#codecs.value, CLUSTER_START)]),
    );
    return this.#stored;
  }

  evict(id: WorkerId, key: Key): void {
    this.worker(id).keys.delete(key);
    this.worker(id).cache.evict(key);
  }

  /** The replacement joins after the scheduler has dealt with the loss. */
  async crash(id: WorkerId): Promise<void> {
    const { events, time } = this.#options;
    const { lifetime, incarnation } = this.worker(id);
    lifetime.end();
    events.emit({ kind: 'cluster.changed', change: 'worker-crashed', id });
    await time.run(NETWORK_US, () => this.#report(id, 'lost'));
    events.emit({ kind: 'cluster.changed', change: 'worker-joined', id });
    this.#startWorker(id, incarnation + 1);
  }

  #startWorker(worker: WorkerId, incarnation: number): void {
    const { ring } = this.#options.program;
    const lifetime = new SimLifetime(worker);
    const common = { worker, incarnation, ports: this.#portsOf(lifetime) };
    const cache = new Cache({
      ...common,
      ring,
      pace: PACE,
      writeClocks: this.#options.writeClocks,
      family: this.#scheduler.takeFamily(worker),
    });
    const host = this.#options.hostOf(lifetime);
    this.#attach(
      lifetime,
      cache,
      new Executor({ ...common, id: executorOf(worker), storages: ring.nodes, host }),
    );
    this.#workers.set(worker, { lifetime, incarnation, cache, keys: new Set() });
    this.#report(worker, 'joined');
  }

  #report(worker: WorkerId, status: 'joined' | 'lost'): void {
    this.#scheduler.receive({
      type: 'scheduler.worker',
      worker,
      executors: [executorOf(worker)],
      status,
    });
  }

  #startStorage(id: StorageId): void {
    const { program, time } = this.#options;
    const lifetime = new SimLifetime(id);
    const ports = this.#portsOf(lifetime);
    const disk = new SimDisk();
    const { key, bytes } = startEntry(CLUSTER_START);
    disk.entries.set(key, bytes);
    this.#disks.push(disk);
    const node = new StorageNode({
      id,
      incarnation: 1,
      ports,
      ring: program.ring,
      pace: PACE,
      store: new SimStore({
        queue: time.turns,
        random: ports.random,
        lifetime,
        disk,
        delayUs: DISK_US,
      }),
      codec: this.#codecs.value,
      recordCodec: this.#codecs.record,
      answerCodec: this.#codecs.answer,
      onStoreFailure: (cause) => {
        throw cause;
      },
    });
    this.#attach(lifetime, node);
    void node.recover();
  }

  #attach(lifetime: SimLifetime, ...roles: readonly Role[]): void {
    for (const role of roles) this.#roles.set(role.address, { role, lifetime });
  }

  #portsOf(lifetime: SimLifetime): Ports {
    const { time, events } = this.#options;
    return {
      clock: time.clock,
      timers: time.timersOf(lifetime),
      random: seededRandom(lifetime.machine),
      transport: { send: (to, message) => this.#send(lifetime, to, message) },
      events,
    };
  }

  #send(sender: SimLifetime, to: Address, message: RoleMessage): void {
    if (message.type === 'storage.write-result') this.#stored = undefined;
    if (message.type === 'storage.get') this.#workers.get(sender.machine)?.keys.add(message.key);
    if (to === LAB_ADDRESS) this.lastReply = message;
    const recipient = this.#roles.get(to);
    if (recipient?.lifetime.isAlive !== true || !sender.isAlive) return;
    const { role, lifetime } = recipient;
    const { turns } = this.#options.time;
    const receive = (arrived: RoleMessage): void => {
      if (role === this.client) turns.notePromise();
      if (lifetime.isAlive) role.receive(arrived);
    };
    const deliver =
      lifetime === sender
        ? receive
        : (sent: RoleMessage): void => void turns.after(NETWORK_US, () => receive(sent));
    if (!this.intercept({ from: sender.machine, to: lifetime.machine, message, deliver }))
      deliver(message);
  }
}
