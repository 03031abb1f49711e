/**
 * The state shared by all machines of a simulation, and the factory for their roles' ports.
 */
import {
  type Clock,
  type FetchService,
  type FunctionHost,
  type Timers,
  type WriteClocks,
  type Ownership,
  type Ports,
  PROTOCOL_VERSION,
  PROTOCOL_VERSION_MIN,
  type Random,
  type PlaceAttempt,
  type ReplicaFor,
  referenceCodec,
  type Scheduler,
  type DiskCodecs,
} from '@stormglass/runtime';
import type { Scenario } from '../schedule/scenario.ts';
import type { EventQueue } from '../world/event-queue.ts';
import type { FaultCounter } from '../world/fault-counter.ts';
import { EXACT_CLOCK, simClock, WallClock, simTimers } from '../world/sim-clock.ts';
import type { SimEventLog } from '../world/sim-event-sink.ts';
import type { FunctionObserver } from '../world/sim-function-host.ts';
import type { SimLifetime } from '../world/sim-lifetime.ts';
import type { SimNetwork } from '../world/sim-network.ts';
import { SimDisk } from '../world/sim-store.ts';
import type { Planted } from './planted.ts';
import { writtenPrefixesIn } from '../schedule/definitions.ts';

/** The scheduler's means of adding, draining and ending workers. */
export type Supervision = Pick<
  ConstructorParameters<typeof Scheduler>[0],
  'pool' | 'onDrained' | 'onOvertime'
>;

/** The decisions that a schedule takes away from the cluster. A single server's roles ignore them. */
export interface Steering {
  readonly place?: PlaceAttempt;
  readonly replicaFor?: ReplicaFor | undefined;
  readonly gossipMs?: number;
  readonly writeClocks?: WriteClocks | undefined;
  /** Replaces or wraps the host of the scenario's scripts. */
  readonly hostOf?: (lifetime: SimLifetime, scripted: FunctionHost) => FunctionHost;
  /** Replaces the analysis of the scenario's scripts. */
  readonly writtenPrefixesOf?: Ports['writtenPrefixesOf'];
  /** Turns the pool policy on. */
  readonly supervision?: Supervision;
  /** Replaces the clocks and timers of all machines. */
  readonly time?: { readonly clock: Clock; timersOf(lifetime: SimLifetime): Timers };
  /** Sends the requests of functions. */
  readonly fetchService?: FetchService;
  /** The gateway's name in versions; default `client`. */
  readonly clientName?: string;
}

const referenceCodecs = (): DiskCodecs => ({
  value: referenceCodec(),
  record: referenceCodec(),
  answer: referenceCodec(),
  outbox: referenceCodec(),
});

export interface SimEnvironmentOptions {
  readonly keptClock?: Clock | undefined;
  readonly queue: EventQueue;
  readonly random: Random;
  readonly log: Pick<SimEventLog, 'sinkOf'>;
  readonly scenario: Scenario;
  readonly ring: Ownership;
  readonly faults: FaultCounter;
  readonly planted: Planted | undefined;
  readonly observe: FunctionObserver | undefined;
  readonly steering: Steering;
  readonly network: SimNetwork;
  /** Without codecs, disks only store references. */
  readonly codecs: DiskCodecs | undefined;
}

export class SimEnvironment {
  readonly queue: EventQueue;
  readonly random: Random;
  readonly scenario: Scenario;
  readonly ring: Ownership;
  readonly faults: FaultCounter;
  readonly planted: Planted | undefined;
  readonly observe: FunctionObserver | undefined;
  readonly steering: Steering;
  readonly network: SimNetwork;
  readonly codecs: DiskCodecs;
  /** The one clock of a server or a machine and its workers, if the scenario has `clockWaitMs`. */
  keptClock: Clock | undefined;
  readonly #log: Pick<SimEventLog, 'sinkOf'>;
  /** Wall clocks by machine. A clock keeps its error across restarts. */
  readonly #walls = new Map<string, WallClock>();
  /** The disks of the storage nodes, and that of the controller's store. They outlast every crash. */
  readonly disks = new Map<string, SimDisk>();

  constructor(options: SimEnvironmentOptions) {
    this.queue = options.queue;
    this.random = options.random;
    this.scenario = options.scenario;
    this.ring = options.ring;
    this.faults = options.faults;
    this.planted = options.planted;
    this.observe = options.observe;
    this.network = options.network;
    this.codecs = options.codecs ?? referenceCodecs();
    this.steering = options.steering;
    this.keptClock = options.keptClock;
    this.#log = options.log;
  }

  portsOf(address: string, lifetime: SimLifetime): Ports {
    const { queue, network, steering } = this;
    const { upgradeEndsAtMs = 0 } = this.scenario;
    return {
      clock:
        this.keptClock ?? steering.time?.clock ?? simClock(queue, this.wallOf(lifetime.machine)),
      timers: steering.time?.timersOf(lifetime) ?? simTimers(queue, lifetime),
      processPauseUs: lifetime.processPauseUs,
      random: this.random.fork(`${address} from ${queue.nowUs}`),
      transport: network.transportOf(address, lifetime),
      events: this.#log.sinkOf(lifetime),
      writtenPrefixesOf: steering.writtenPrefixesOf ?? writtenPrefixesIn(this.scenario),
      clusterProtocol: () =>
        queue.nowUs < upgradeEndsAtMs * 1_000 ? PROTOCOL_VERSION_MIN : PROTOCOL_VERSION,
    };
  }

  diskOf(name: string): SimDisk {
    const disk = this.disks.get(name) ?? new SimDisk();
    this.disks.set(name, disk);
    return disk;
  }

  wallOf(machine: string): WallClock {
    const known = this.#walls.get(machine);
    if (known !== undefined) return known;
    const error = this.scenario.workers.find(({ id }) => id === machine)?.clock ?? EXACT_CLOCK;
    if (error.skewMs !== 0 || error.driftPpm !== 0) this.faults.count('wrong clock');
    const wall = new WallClock(this.queue, error);
    this.#walls.set(machine, wall);
    return wall;
  }
}
