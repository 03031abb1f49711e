/**
 * The server that `npm start` runs, from one start to the next: the roles of `createServerRoles` in one
 * process, which saves through the journal.
 */
import { type Capsule, type Failure, type Key, must, type StorageId } from '@stormglass/core';
import {
  createServerRoles,
  type Gateway,
  HashRing,
  Journal,
  readLastStart,
  NOTE_PREFIX,
  parseStoredCapsule,
  replayJournal,
  type SavedTime,
  Scheduler,
  ServerClock,
  type ServerRoles,
  type ServerRolesOptions,
  startEntry,
  storageAddress,
  StorageNode,
  type Store,
  type StoreEntry,
  type StorePart,
} from '@stormglass/runtime';
import type { ServerMoment } from '../schedule/planned-fault.ts';
import { ALL_ANSWERS_STAY, CONTROL_MACHINE, SERVER_MACHINE } from '../schedule/scenario.ts';
import { drawChance } from '../world/draws.ts';
import { SimLifetime } from '../world/sim-lifetime.ts';
import { type SimDisk, type SimStore, withSave } from '../world/sim-store.ts';
import { heldOnDisks, openDisk } from './sim-disks.ts';
import type { SimEnvironment } from './sim-environment.ts';
import { replayed } from './sim-journal.ts';
import type { ClientConnection, OnFault, SimServer } from './sim-server.ts';
import { PROCESS_START_US, type SimWorkers } from './sim-workers.ts';
import { savedTimeOf } from '../world/sim-clock.ts';

const START_KEY = startEntry(0).key;
const POLL_MS = 2;
const LATE_REPORT_SHARE = 0.1;
const LATE_REPORT_MS_MAX = 3;
/** The room that the journal wants to spare. */
const TIGHT_BYTES = 64 * 1024;
const NEARLY_FULL: Failure = { type: 'storage-full', detail: 'The disk is nearly full.' };

/** One life of the server, once its roles and workers have started. */
export interface StartedServer extends ClientConnection {
  readonly deps: SimEnvironment;
  readonly lifetime: SimLifetime;
  readonly incarnation: number;
  /** The controller's store. */
  readonly ownStore: Store;
}

export interface SingleServerOptions {
  readonly deps: SimEnvironment;
  readonly workers: SimWorkers;
  readonly codecOf: ServerRolesOptions['codecOf'];
  readonly onFault: OnFault;
  /** Storage begins a start after the first, or a compaction, with these contents. */
  readonly onStart: (start: number, held: ReadonlyMap<Key, Capsule>) => void;
  /** A storage node begins to remove the note that asks for the run with this id. */
  readonly onNoteRemoved: (id: string) => void;
  /** Starts the controller's services. Passed in, so that a page can do without them. */
  readonly startServices: ((server: StartedServer) => Promise<void>) | undefined;
}

class Life {
  readonly lifetime = new SimLifetime(CONTROL_MACHINE);
  readonly lost = Promise.withResolvers<'lost'>();
  readonly stores: SimStore[] = [];
  isUp = false;
  isCompacting = false;
}

/** Every save of a storage node passes its journal. */
class WatchedJournal extends Journal {
  onSave: (part: StorePart) => void = () => undefined;

  override save(parts: readonly StorePart[]): Promise<void> {
    for (const part of parts) this.onSave(part);
    return super.save(parts);
  }
}

const fail = (_: StorageId, cause?: unknown): never => {
  throw cause;
};

export class SingleServer implements SimServer {
  generation = 1;
  readonly valueCodec: SimServer['valueCodec'];
  /** Sees the steps that crashes are aimed at. */
  onMoment: (moment: ServerMoment) => void = () => undefined;
  readonly #options: SingleServerOptions;
  #life = new Life();
  #roles: ServerRoles | undefined;
  #incarnation = 0;
  #savedTime: SavedTime = { watermarkMs: 0 };
  #up = Promise.withResolvers<ClientConnection>();

  constructor(options: SingleServerOptions) {
    this.#options = options;
    this.valueCodec = options.codecOf(parseStoredCapsule);
  }

  get lifetime(): SimLifetime {
    return this.#life.lifetime;
  }

  get client(): Gateway {
    return must(this.#roles, 'A server has started').client;
  }

  get scheduler(): Scheduler {
    const found = this.#roles?.all.find((role) => role instanceof Scheduler);
    return must(found, 'A server has started');
  }

  get isWhole(): boolean {
    return this.#life.isUp && !this.#life.isCompacting;
  }

  start(): void {
    this.#start(this.#life).catch(this.#options.deps.queue.throwSoon);
  }

  /** A request waits while the process is paused. */
  async connect(): Promise<ClientConnection> {
    const { queue } = this.#options.deps;
    for (;;) {
      const connection = await this.#up.promise;
      const { lifetime, isUp } = this.#life;
      if (isUp && lifetime.isRunningAt(queue.nowUs)) return connection;
      await new Promise<void>((resolve) => lifetime.run(queue, resolve, resolve));
    }
  }

  storageOf(id: StorageId): ReturnType<SimServer['storageOf']> {
    const role = this.#roles?.all.find(({ address }) => address === storageAddress(id));
    const isCurrent = this.#life.isUp && role instanceof StorageNode;
    return { lifetime: this.lifetime, node: isCurrent ? role : undefined };
  }

  disks(): ReadonlyMap<StorageId, SimDisk> {
    const { deps } = this.#options;
    return replayed(new Map(deps.scenario.storages.map((id) => [id, deps.diskOf(id)])));
  }

  /** Does nothing unless the server is up. */
  compact(): void {
    if (!this.isWhole) return;
    const life = this.#life;
    const { queue } = this.#options.deps;
    life.isCompacting = true;
    const compact = async (): Promise<void> => {
      await this.#roles?.compactor.compact();
      life.isCompacting = false;
    };
    life.lifetime.run(queue, () => void compact().catch(queue.throwSoon));
  }

  crashStorage(_id: StorageId, restartAfterMs: number): void {
    this.crash(restartAfterMs);
  }

  crash(restartAfterMs: number): void {
    const life = this.#life;
    if (!life.lifetime.isAlive) return;
    const { deps, workers, onFault } = this.#options;
    const { queue, faults, scenario } = deps;
    faults.count('server crash');
    // If this server never came up, waiting clients keep their promise for the next one.
    if (life.isUp) this.#up = Promise.withResolvers();
    life.isUp = false;
    if (deps.keptClock !== undefined) this.#savedTime = savedTimeOf(deps.keptClock);
    life.lifetime.end();
    life.lost.resolve('lost');
    for (const store of life.stores) faults.count('lost save', store.crash());
    for (const machine of [CONTROL_MACHINE, ...scenario.storages]) onFault('crash', machine);
    workers.orphan();
    const goneUs = scenario.crashDetectionUs.max + PROCESS_START_US;
    queue.after(Math.max(goneUs, restartAfterMs * 1000), () => {
      onFault('restart', CONTROL_MACHINE);
      this.#life = new Life();
      this.start();
    });
  }

  /** In the order of `startEmbeddedCluster`. */
  async #start(life: Life): Promise<void> {
    const { deps, workers, codecOf, startServices } = this.#options;
    const { scenario, planted, network, ring, steering } = deps;
    const { lifetime } = life;
    if (scenario.clockWaitMs !== undefined) deps.keptClock = this.#startClock();
    const bases = new Map(scenario.storages.map((id) => [id, this.#openNodeStore(life, id)]));
    const ownStore = this.#open(life, CONTROL_MACHINE);
    this.onMoment('started');
    await replayJournal(bases, fail);
    const ports = deps.portsOf(SERVER_MACHINE, lifetime);
    const followNotes = this.#followNotes();
    const journal = new WatchedJournal({
      stores: bases,
      timers: ports.timers,
      onStoreFailure: fail,
    });
    journal.onSave = (part) => {
      if (!lifetime.isAlive) return;
      this.#noticeStart(life, part);
      followNotes(part);
    };
    const lastStart = await readLastStart(journal.stores.values());
    if (!lifetime.isAlive) return;
    const incarnation = (this.#incarnation = Math.max(this.#incarnation, lastStart) + 1);
    const { pace, writesPerPartMax, deltaSizes, answerBudgets, hotKeyWrites } = scenario;
    const options: ServerRolesOptions = {
      ...{ ports, codecOf, incarnation, hotKeyWrites },
      stores: journal.stores,
      storeGroup: scenario.sharesMachine === true ? journal : undefined,
      ring: ring instanceof HashRing ? ring : undefined,
      tuning: {
        pace,
        writesPerPartMax,
        deltaSizes,
        answerBudgets: answerBudgets ?? ALL_ANSWERS_STAY,
        strategies: planted?.strategies,
      },
      onStoreFailure: fail,
      onDrained: () => undefined,
      renewWorkers: () => this.#renewWorkers(life),
    };
    const roles = planted?.server?.(options, createServerRoles) ?? createServerRoles(options);
    this.#roles = roles;
    const { client } = roles;
    if (steering.fetchService !== undefined) client.outbound.connect(steering.fetchService);
    for (const role of roles.all) network.attach(role, lifetime);
    await roles.start();
    if (life === this.#life) workers.startAll();
    const connection = { client, lost: life.lost.promise };
    if (life.lifetime.isAlive)
      await startServices?.({ ...connection, deps, lifetime, incarnation, ownStore });
    if (!life.lifetime.isAlive) return;
    life.isUp = true;
    this.#up.resolve(connection);
  }

  #startClock(): ServerClock {
    const { deps } = this.#options;
    const wall = deps.wallOf(CONTROL_MACHINE);
    return new ServerClock({
      nowUs: () => deps.queue.nowUs,
      monotonicMs: () => deps.queue.nowUs / 1000,
      machineMs: () => wall.nowMs(),
      startedAtMs: wall.nowMs(),
      saved: this.#savedTime,
      waitMs: deps.scenario.clockWaitMs,
    });
  }

  #open({ lifetime, stores }: Life, name: string): Store {
    const { deps } = this.#options;
    const { queue } = deps;
    const base = openDisk(deps, name, lifetime);
    const reports = deps.random.fork(`reports of ${name} from ${queue.nowUs}`);
    stores.push(base);
    const save: Store['save'] = async (entries, removed = []) => {
      await base.save(entries, removed);
      const others = stores.filter((store) => store !== base);
      if (removed.length > 0 && others.some(({ isSaving }) => isSaving)) this.onMoment('removed');
      if (others.some(({ isRemoving }) => isRemoving)) this.onMoment('overtook');
      this.onMoment('synced');
      // LMDB may report its saves out of order.
      if (drawChance(reports, LATE_REPORT_SHARE))
        await queue.wait(reports.next() * LATE_REPORT_MS_MAX);
      // The server may have crashed meanwhile.
      await new Promise<void>((resolve) => lifetime.run(queue, resolve));
    };
    const reserve: Store['reserve'] = (bytes, isBinding) =>
      deps.diskOf(name).isTight && isBinding === true && bytes >= TIGHT_BYTES
        ? NEARLY_FULL
        : undefined;
    return { ...withSave(base, save), reserve };
  }

  #openNodeStore(life: Life, id: StorageId): Store {
    const store = this.#open(life, id);
    return this.#options.deps.planted?.store?.(store) ?? store;
  }

  /** A start begins when the first node saves its number: all commits of the one before are finished then. */
  #noticeStart({ isCompacting }: Life, { entries }: StorePart): void {
    const { deps, onStart } = this.#options;
    const saved = entries.find(({ key }) => key === START_KEY);
    const start = Number(String.fromCharCode(...(saved?.bytes ?? [])));
    if (start <= this.generation) return;
    const held = heldOnDisks(this);
    this.generation = start;
    if (isCompacting) deps.faults.count('compaction');
    onStart(start, held);
  }

  /** Returns the function that follows the notes through the saves of one life. */
  #followNotes(): (part: StorePart) => void {
    const { codecOf, onNoteRemoved } = this.#options;
    const notes = new Map<string, Uint8Array>();
    const add = ({ key, bytes }: StoreEntry): void => {
      if (key.startsWith(NOTE_PREFIX)) notes.set(key, bytes);
    };
    for (const { entries } of this.disks().values())
      for (const [key, bytes] of entries) add({ key, bytes });
    const codec = codecOf((note) => (typeof note === 'object' && note !== null ? note : {}));
    return ({ entries, removed }) => {
      for (const entry of entries) add(entry);
      for (const key of removed) {
        const bytes = notes.get(key);
        const note = bytes && codec.decode(bytes);
        if (note !== undefined && 'id' in note && 'depth' in note) onNoteRemoved(String(note.id));
        notes.delete(key);
      }
    };
  }

  /** Never settles if the server dies first. */
  async #renewWorkers({ lifetime }: Life): Promise<void> {
    const { deps, workers } = this.#options;
    if (lifetime.isAlive) for (const { declared } of workers.live) workers.crash(declared.id, 0);
    while (lifetime.isAlive && !workers.isWhole) await deps.queue.wait(POLL_MS);
    await new Promise<void>((resolve) => lifetime.run(deps.queue, resolve));
  }
}
