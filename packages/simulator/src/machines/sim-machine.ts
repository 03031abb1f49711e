/**
 * One life of a machine on a simulated host: the production `Machine` and services in its server, and its
 * workers.
 */
import type { LogEntry } from '@stormglass/contract';
import { assert, machineOfWorker, must } from '@stormglass/core';
import {
  type Address,
  type Clock,
  type ClusterView,
  createMachine,
  type EventSink,
  failureOfRefusal,
  type FunctionHost,
  type Machine,
  type MachineEnd,
  type MachineOptions,
  parseAddress,
  type ReadyMachine,
  type Role,
  type RoleMessage,
  type SavedTime,
  type Store,
  Timekeeper,
} from '@stormglass/runtime';
import type { Planted } from '../cluster/planted.ts';
import { SimEnvironment } from '../cluster/sim-environment.ts';
import type { HistoryEntry } from '../history/history.ts';
import { MessageRecorder, observerOf } from '../history/message-recorder.ts';
import type { Host, MachinesPlan, Moment } from '../schedule/machines-plan.ts';
import { ALL_ANSWERS_STAY, type Scenario } from '../schedule/scenario.ts';
import { EFFECT_FUNCTION } from '../schedule/service-steps.ts';
import type { Tracer } from '../trace/trace-step.ts';
import type { EventQueue } from '../world/event-queue.ts';
import type { FaultCounter } from '../world/fault-counter.ts';
import {
  ClockGain,
  EXACT_CLOCK,
  savedTimeOf,
  simClock,
  simTimers,
  WALL_START_MS,
  WallClock,
} from '../world/sim-clock.ts';
import type { SimEventLog } from '../world/sim-event-sink.ts';
import { simFetchService } from '../world/sim-fetch-service.ts';
import { SimLifetime } from '../world/sim-lifetime.ts';
import type { MessageCodec } from '../world/sim-network.ts';
import { HubNetwork } from './hub-network.ts';
import { MachineRecorder } from './machine-recorder.ts';
import { MachineWorkers, workersOn } from './machine-workers.ts';
import { simControlPorts } from './sim-control-ports.ts';
import type { SimEngine } from './sim-engine.ts';
import { labelsOf, SimLoans } from './sim-loans.ts';
import type { SimLinksPort, SimMachineLinks } from './sim-machine-links.ts';
import { machinesOf, SimServices } from './sim-services.ts';
import { writtenPrefixesIn } from '../schedule/definitions.ts';

const SERVER: Address = 'server';

/** The context that all machines of a simulation share. */
export interface MachineWorld {
  readonly queue: EventQueue;
  readonly random: SimEnvironment['random'];
  readonly log: Pick<SimEventLog, 'sinkOf' | 'trace'>;
  readonly scenario: Scenario;
  readonly plan: MachinesPlan;
  readonly planted: Planted;
  readonly faults: FaultCounter;
  readonly engine: SimEngine;
  readonly links: SimMachineLinks;
  readonly codecOf: MachineOptions['codecOf'];
  readonly messageCodec: MessageCodec | undefined;
  readonly trace: Tracer | undefined;
  /** The generations that a machine has bootstrapped. Compactions have begun the others. */
  readonly bootstrapped: Set<number>;
  /** Stands for the engine's watermark. */
  readonly saved: { time: SavedTime };
  readonly record: (entry: HistoryEntry) => void;
  /** Collects the events that each machine has given to the joint log. */
  readonly fed?: (readonly [SimMachine, LogEntry])[] | undefined;
  /** Sees each message just before a role gets it. It may crash the machine. */
  readonly onDelivery: (host: Host, to: Address, message: RoleMessage) => void;
  /** Sees the steps of the controller's services that faults are aimed at. */
  readonly onMoment: (moment: Moment, host?: Host) => void;
  readonly machineOn: (host: Host) => SimMachine | undefined;
  readonly onEnd: (machine: SimMachine, end: MachineEnd) => void;
}

/** A full engine has no room for the start of a generation. */
const refusalOf = (error: unknown): MachineEnd => ({
  reason: 'refused',
  detail: failureOfRefusal(error).detail,
});

export class SimMachine {
  readonly host: Host;
  /** Unique in the simulation. */
  readonly name: string;
  /** The server's. */
  readonly lifetime: SimLifetime;
  readonly machine: Machine;
  readonly recorder: MachineRecorder;
  readonly network: HubNetwork;
  readonly loans: SimLoans;
  /** Resolves when the server dies. */
  readonly lost: Promise<'lost'>;
  /** Set once the workers have started. */
  serving: ReadyMachine | undefined;
  workers: MachineWorkers | undefined;
  /** Set with `serving`, if the plan has them. */
  services: SimServices | undefined;
  isDraining = false;
  /** The clients' requests in flight. */
  requests = 0;
  /** Replaces the launcher's usual delay after this machine's end. */
  relaunchMs: number | undefined;
  /** Its monotonic clock. */
  readonly clock: ClockGain;
  readonly #world: MachineWorld;
  readonly #timekeeper: Timekeeper;
  readonly #clock: Clock;
  readonly #roles = new Map<Address, Role>();
  readonly #messages: MessageRecorder;
  readonly #lose: (lost: 'lost') => void;
  readonly #links: SimLinksPort;
  readonly #controllerStore = Promise.withResolvers<Store>();
  readonly #viewListeners = new Set<(view: ClusterView, before: ClusterView) => void>();
  #id: string | undefined;

  /** @param life counts the machines of this host */
  constructor(world: MachineWorld, host: Host, life: number) {
    const { queue, scenario, faults, trace, planted } = world;
    this.#world = world;
    this.host = host;
    this.name = `${host}.${life}`;
    this.lifetime = new SimLifetime(host);
    this.clock = new ClockGain(queue);
    const { skewMs, driftPpm } = world.plan.clocks?.[Number(host.slice(1)) - 1] ?? EXACT_CLOCK;
    const monotonicMs = (): number =>
      (queue.nowUs / 1000) * (1 + driftPpm / 1e6) + this.clock.gainedMs();
    this.#timekeeper = new Timekeeper(monotonicMs, WALL_START_MS + skewMs, scenario.clockWaitMs);
    const exact = simClock(queue, new WallClock(queue, EXACT_CLOCK));
    const { wallMs, jumpedAheadMs } = this.#timekeeper;
    this.#clock = scenario.clockWaitMs === undefined ? exact : { ...exact, wallMs, jumpedAheadMs };
    this.recorder = new MachineRecorder(this.name, world.record, () => this.machine.hasLease());
    this.#messages = new MessageRecorder(this.recorder.record, () => queue.nowUs);
    ({ promise: this.lost, resolve: this.#lose } = Promise.withResolvers<'lost'>());
    const hub = {
      lifetime: this.lifetime,
      isOnWorker: (to: Address) => this.#isOnWorker(to),
      receive: (to: Address, message: RoleMessage) => this.#receive(to, message),
    };
    this.network = new HubNetwork(hub, {
      queue,
      random: world.random.fork(`network of ${this.name}`),
      network: scenario.network,
      codec: world.messageCodec,
      faults,
      trace,
      beforeDelivery: (to, lifetime, message) => {
        if (lifetime !== this.lifetime) this.#beforeDelivery(to, message);
      },
    });
    this.loans = new SimLoans(world, this);
    this.#links = world.links.portOf(host, this.lifetime);
    const options = this.#optionsOf();
    this.machine = planted.machine?.(options, createMachine) ?? createMachine(options);
  }

  /** Resolves when the machine serves, or has ended. */
  async start(): Promise<void> {
    const started = await this.machine.start().catch(refusalOf);
    if ('reason' in started) {
      this.#world.onEnd(this, started);
      return;
    }
    this.#world.trace?.({
      kind: 'fault',
      atUs: this.#world.queue.nowUs,
      text: `${this.name} is ready as ${started.id}.${started.incarnation}`,
    });
    const { queue, random } = this.#world;
    started.client.outbound.connect(
      simFetchService(queue, random.fork(`web of ${this.name}`), (sent) =>
        this.recorder.record(sent),
      ),
    );
    this.workers = new MachineWorkers({
      environment: this.#environmentOf(started),
      server: this.lifetime,
      ready: started,
      onCrash: (worker) => this.#recordCrash(this.recorder.workerName(worker)),
    });
    await this.workers.start();
    if (this.#world.plan.hasServices === true) await this.#startServices(started);
    this.serving = started;
  }

  async #startServices(ready: ReadyMachine): Promise<void> {
    const { queue, random, planted } = this.#world;
    const ports = simControlPorts(queue, this.lifetime, random.fork(`services of ${this.name}`));
    const links = { ...this.#links, ...planted.peers?.(this.#links) };
    const machines = machinesOf({
      ...{ ports, ready, links },
      machine: this.machine,
      onChange: (listener) => {
        this.#viewListeners.add(listener);
        return () => void this.#viewListeners.delete(listener);
      },
      isStopping: () => this.isDraining,
    });
    const jointLogLinks = this.#world.plan.hasJointLog === true ? links : undefined;
    const services = new SimServices({
      ...{ ports, machines, jointLogLinks, planted },
      client: ready.client,
      lifetime: this.lifetime,
      log: this.#world.log,
      budgets: this.#world.scenario.budgets,
      onLinkRemoved: (run, areRunsForgotten) =>
        this.#world.record({ kind: 'link-removed', atUs: queue.nowUs, run, areRunsForgotten }),
    });
    await services.all.ofMachine.start();
    this.services = services;
    this.#controllerStore.promise
      .then((store) => services.lead(planted.controllerStore?.(store) ?? store))
      .catch(ports.onBug);
  }

  /** Workers exit with their server. */
  kill({ isSilent }: { readonly isSilent: boolean }): void {
    const { saved } = this.#world;
    const time = savedTimeOf(this.#timekeeper);
    if (time.watermarkMs > saved.time.watermarkMs) saved.time = time;
    this.lifetime.end();
    const { live = [], lent = [] } = this.workers ?? {};
    for (const worker of [...live, ...lent]) worker.lifetime.end();
    this.#world.links.close(this.host, { isSilent });
    this.#recordCrash(this.name);
    this.#lose('lost');
  }

  #recordCrash(machine: string): void {
    this.#world.record({ kind: 'crash', atUs: this.#world.queue.nowUs, machine });
  }

  #sinkOf(lifetime: SimLifetime): EventSink {
    const { log, plan, queue } = this.#world;
    const sink = this.recorder.sinkOf(log.sinkOf(lifetime));
    if (plan.hasJointLog !== true) return sink;
    const emit: EventSink['emit'] = (event, at = queue.nowUs) => {
      sink.emit(event, at);
      const entry = lifetime.isAlive ? this.services?.jointLog?.add(event, at) : undefined;
      if (entry !== undefined) this.#world.fed?.push([this, entry]);
    };
    return { emit, isListening: () => true };
  }

  #optionsOf(): MachineOptions {
    const { queue, random, scenario, plan, engine, codecOf, onEnd } = this.#world;
    const { host, lifetime } = this;
    const network = this.#links;
    return {
      ports: {
        clock: this.#clock,
        timers: simTimers(queue, lifetime, this.clock),
        processPauseUs: lifetime.processPauseUs,
        writtenPrefixesOf: writtenPrefixesIn(scenario),
        random: random.fork(this.name),
        transport: this.network.transportOf(SERVER, lifetime),
        events: this.#sinkOf(lifetime),
      },
      roles: {
        add: (role) => void this.#roles.set(role.address, role),
        remove: (at) => void this.#roles.delete(at),
      },
      engine: engine.portOf(host, lifetime),
      network: {
        ...network,
        // Roles with an exact clock have no use for the time of the others.
        send: (machine, to, message) =>
          (message.type === 'machine.time' && scenario.clockWaitMs === undefined) ||
          network.send(machine, to, message),
        open: (self, key, listener) => {
          this.#id = self.id;
          const onMessage: typeof listener.onMessage = (from, to, message) => {
            // These reach their node without the machine's transport.
            if (parseAddress(to).role === 'storage') this.#beforeDelivery(to, message);
            if (lifetime.isAlive) listener.onMessage(from, to, message);
          };
          network.open(self, key, { ...listener, onMessage });
        },
      },
      address: host,
      release: 'simulated',
      settings: { storageNodes: scenario.storages.length, tokenDigest: '' },
      leaseMs: plan.leaseMs,
      monotonicMs: () => queue.nowUs / 1000 + this.clock.gainedMs(),
      newLinkKey: '00',
      codecOf,
      storageMemoryBytesMax: plan.storageBytesMax,
      hotKeyWrites: scenario.hotKeyWrites,
      labels: labelsOf(plan, host),
      loans: this.loans,
      tuning: {
        pace: scenario.pace,
        writesPerPartMax: scenario.writesPerPartMax,
        deltaSizes: scenario.deltaSizes,
        answerBudgets: scenario.answerBudgets ?? ALL_ANSWERS_STAY,
      },
      bootstrapGeneration: async (_store, generation) => {
        this.#timekeeper.continueFrom(this.#world.saved.time);
        this.#world.bootstrapped.add(generation);
        return { era: `era${generation}`, shared: '' };
      },
      renewWorkers: async () => this.workers?.renew(),
      onEnd: (end) => onEnd(this, end),
      onStoreFailure: (_storage, cause) => queue.throwSoon(cause),
      timekeeper: this.#timekeeper,
      onChange: (view, before) => {
        if (before !== undefined)
          for (const listener of this.#viewListeners) listener(view, before);
      },
      onController: this.#controllerStore.resolve,
      onCondition: () => undefined,
      onDrained: (worker) => this.workers?.endLent(worker, { isDrained: true }),
    };
  }

  #environmentOf({ id, ring }: ReadyMachine): SimEnvironment {
    const { queue, random, scenario, faults, planted } = this.#world;
    const { recorder } = this;
    return new SimEnvironment({
      queue,
      random: random.fork(`workers of ${this.name}`),
      log: { sinkOf: (lifetime) => this.#sinkOf(lifetime) },
      scenario: { ...scenario, workers: workersOn(id, scenario) },
      ring,
      faults,
      planted,
      observe: observerOf(recorder.record, () => queue.nowUs),
      steering: {
        hostOf: ({ machine }, scripted) => this.#guarded(machine, scripted),
      },
      network: this.network,
      codecs: undefined,
      keptClock: scenario.clockWaitMs === undefined ? undefined : this.#clock,
    });
  }

  /** Stops the run if a function starts on a host that lacks its label. */
  #guarded(worker: string, inner: FunctionHost): FunctionHost {
    const { scenario, plan } = this.#world;
    const start: FunctionHost['start'] = (call, listener) => {
      const { needs } = scenario.functions.find(({ name }) => name === call.definition.name) ?? {};
      const host = this.loans.hostOf(worker);
      assert(
        needs === undefined || labelsOf(plan, host) !== undefined,
        () => `${call.id} runs on ${host}, which lacks its label`,
      );
      if (call.definition.name === EFFECT_FUNCTION) this.#world.onMoment('called', this.host);
      inner.start(call, listener);
    };
    return {
      start,
      cancel: (id) => inner.cancel(id),
      pinnedFunctions: () => inner.pinnedFunctions(),
      close: () => inner.close(),
    };
  }

  #isOnWorker(to: Address): boolean {
    const { role, id } = parseAddress(to);
    if (role !== 'cache' && role !== 'executor') return false;
    return machineOfWorker(must(id.split('/', 1)[0], 'An address has a worker')) === this.#id;
  }

  #receive(to: Address, message: RoleMessage): void {
    const role = this.#roles.get(to);
    if (role === undefined) {
      this.machine.sendOut(to, message);
      return;
    }
    this.#beforeDelivery(to, message);
    if (this.lifetime.isAlive) role.receive(message);
  }

  #beforeDelivery(to: Address, message: RoleMessage): void {
    this.#world.onDelivery(this.host, to, message);
    if (this.lifetime.isAlive) this.#messages.onDelivery(to, message);
  }
}
