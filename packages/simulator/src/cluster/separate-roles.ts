/**
 * Gives each storage node a machine of its own, and the scheduler and the gateway one together. No deployment
 * looks like this. It lets a scripted schedule or the Lab hold any message, and lets a node crash alone and
 * take over, as in a cluster. The scheduler never dies here, and nothing is compacted.
 */
import { must, type StorageId } from '@stormglass/core';
import {
  CLIENT,
  Gateway,
  type Role,
  SCHEDULER,
  Scheduler,
  startEntry,
  storageAddress,
  StorageNode,
} from '@stormglass/runtime';
import { ALL_ANSWERS_STAY, CONTROL_MACHINE } from '../schedule/scenario.ts';
import { SimLifetime } from '../world/sim-lifetime.ts';
import type { SimDisk, SimStore } from '../world/sim-store.ts';
import type { Interceptor } from './planted.ts';
import { openDisk } from './sim-disks.ts';
import type { SimEnvironment } from './sim-environment.ts';
import type { ClientConnection, OnFault, SimServer } from './sim-server.ts';
import type { SimWorkers } from './sim-workers.ts';

interface RunningNode {
  readonly lifetime: SimLifetime;
  readonly incarnation: number;
  readonly store: SimStore;
  readonly node: StorageNode;
}

const intercepted = (role: Role, interceptor: Interceptor): Role => ({
  address: role.address,
  receive: (message) => interceptor.receive(message, (passed) => role.receive(passed)),
  close: () => role.close(),
});

export class SeparateRoles implements SimServer {
  readonly lifetime = new SimLifetime(CONTROL_MACHINE);
  readonly generation = 1;
  readonly valueCodec: SimServer['valueCodec'];
  readonly scheduler: Scheduler;
  readonly client: Gateway;
  readonly #deps: SimEnvironment;
  readonly #workers: SimWorkers;
  readonly #onFault: OnFault | undefined;
  readonly #nodes = new Map<StorageId, RunningNode>();

  constructor(deps: SimEnvironment, workers: SimWorkers, onFault: OnFault | undefined) {
    const { ring, planted, network, scenario, steering } = deps;
    this.#deps = deps;
    this.valueCodec = deps.codecs.value;
    this.#workers = workers;
    this.#onFault = onFault;
    for (const id of scenario.storages) {
      const { key, bytes } = startEntry(this.generation);
      deps.diskOf(id).entries.set(key, bytes);
      this.#startNode(id, 1);
    }
    this.scheduler = new Scheduler({
      ...steering.supervision,
      ports: deps.portsOf(SCHEDULER, this.lifetime),
      ring,
      strategies: planted?.strategies,
      incarnation: 1,
      clusterStart: this.generation,
      hasTakeOvers: true,
      place: steering.place,
      replicaFor: steering.replicaFor,
      writesPerPartMax: scenario.writesPerPartMax,
    });
    this.client = new Gateway({
      ports: deps.portsOf(CLIENT, this.lifetime),
      ring,
      incarnation: 1,
      writer: `${steering.clientName ?? 'client'}.1`,
    });
    if (steering.fetchService !== undefined) this.client.outbound.connect(steering.fetchService);
    network.attach(this.scheduler, this.lifetime);
    network.attach(this.client, this.lifetime);
  }

  get isWhole(): boolean {
    return this.#nodes.values().every(({ lifetime }) => lifetime.isAlive);
  }

  start(): void {
    this.scheduler.start();
    this.#workers.startAll();
  }

  async connect(): Promise<ClientConnection> {
    return { client: this.client, lost: new Promise(() => undefined) };
  }

  storageOf(id: StorageId): RunningNode {
    return must(this.#nodes.get(id), `There is no storage node ${id}`);
  }

  crashStorage(id: StorageId, restartAfterMs: number, disk?: SimDisk): void {
    const { faults, queue, disks } = this.#deps;
    const { lifetime, store, incarnation } = this.storageOf(id);
    if (!lifetime.isAlive) return;
    lifetime.end();
    faults.count('storage crash');
    faults.count('lost save', store.crash());
    this.#onFault?.('crash', id);
    if (disk !== undefined) disks.set(id, disk);
    queue.after(restartAfterMs * 1000, () => {
      this.#onFault?.('restart', id);
      this.#startNode(id, incarnation + 1);
    });
  }

  disks(): ReadonlyMap<StorageId, SimDisk> {
    return this.#deps.disks;
  }

  #startNode(id: StorageId, incarnation: number): void {
    const deps = this.#deps;
    const { scenario, network, ring, planted, codecs } = deps;
    const isAlone = incarnation > 1;
    const lifetime = new SimLifetime(id);
    const store = openDisk(deps, id, lifetime);
    const ports = deps.portsOf(storageAddress(id), lifetime);
    const interceptor = planted?.interceptStorage?.(ports, {
      address: storageAddress(id),
      ownerOf: (key) => storageAddress(ring.ownerOf('user', key)),
      isAlone,
    });
    const node = new StorageNode({
      id,
      incarnation,
      ports: interceptor?.ports ?? ports,
      store: planted?.store?.(store) ?? store,
      codec: codecs.value,
      recordCodec: codecs.record,
      answerCodec: codecs.answer,
      outboxCodec: codecs.outbox,
      ring,
      strategies: planted?.strategies,
      writesPerPartMax: scenario.writesPerPartMax,
      deltaSizes: scenario.deltaSizes,
      answerBudgets: scenario.answerBudgets ?? ALL_ANSWERS_STAY,
      pace: scenario.pace,
      hotKeyWrites: scenario.hotKeyWrites,
      gossipMs: deps.steering.gossipMs,
      onStoreFailure: (cause) => {
        throw cause;
      },
    });
    network.attach(interceptor === undefined ? node : intercepted(node, interceptor), lifetime);
    this.#nodes.set(id, { lifetime, incarnation, store, node });
    node.term.setSchedulers([SCHEDULER]);
    void (isAlone ? node.term.takeOver() : node.term.recover());
    if (!isAlone) node.term.startExpiring();
  }
}
