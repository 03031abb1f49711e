/**
 * The control machine: scheduler, gateway and worker supervisor in one process. A crash loses all
 * pending requests.
 */
import {
  CLIENT,
  Gateway,
  type Ports,
  SCHEDULER,
  Scheduler,
  type ServerCompaction,
} from '@stormglass/runtime';
import { CONTROL_MACHINE, type ScenarioWorker } from '../schedule/scenario.ts';
import { SimLifetime } from '../world/sim-lifetime.ts';
import { executorsOf } from './sim-worker.ts';
import type { SimEnvironment } from './sim-environment.ts';

const SUPERVISOR = 'supervisor';
const FAMILIES_PER_SERVER = 100;

export class SimControl {
  readonly lifetime = new SimLifetime(CONTROL_MACHINE);
  readonly client: Gateway;
  /** Resolves when the process dies. */
  readonly lost: Promise<'lost'>;
  readonly #deps: SimEnvironment;
  /** Restarts of this machine alone since the last cluster start. */
  readonly #startsAlone: number;
  readonly #scheduler: Scheduler;
  readonly #ports: Ports;
  #isStarted = false;
  readonly #lose: (lost: 'lost') => void;

  /**
   * @param clusterStart the incarnation at the last start of the whole cluster
   * @param compactions their number so far, by which the generation is ahead of that
   */
  constructor(deps: SimEnvironment, incarnation: number, clusterStart: number, compactions = 0) {
    const { ring, planted, network } = deps;
    this.#deps = deps;
    this.#startsAlone = incarnation - clusterStart;
    const { promise, resolve } = Promise.withResolvers<'lost'>();
    this.lost = promise;
    this.#lose = resolve;
    const ports = deps.portsOf(SCHEDULER, this.lifetime);
    this.#ports = ports;
    this.#scheduler = new Scheduler({
      ...deps.steering.supervision,
      ports,
      ring,
      strategies: planted?.strategies,
      incarnation,
      clusterStart: clusterStart + compactions,
      hasTakeOvers: true,
      place: deps.steering.place,
      replicaFor: deps.steering.replicaFor,
      writesPerPartMax: deps.scenario.writesPerPartMax,
    });
    this.client = new Gateway({
      ports: deps.portsOf(CLIENT, this.lifetime),
      ring,
      incarnation,
      writer: `${deps.steering.clientName ?? 'client'}.${incarnation}`,
    });
    const { fetchService } = deps.steering;
    if (fetchService !== undefined) this.client.outbound.connect(fetchService);
    network.attach(this.#scheduler, this.lifetime);
    network.attach(this.client, this.lifetime);
  }

  get registry(): Scheduler['registry'] {
    return this.#scheduler.registry;
  }

  /** Its part of a compaction. */
  get compacting(): Omit<ServerCompaction, 'storages' | 'renewWorkers'> {
    const { clock, timers } = this.#ports;
    return { clock, timers, scheduler: this.#scheduler, client: this.client };
  }

  /** Whether the process is alive and `start` has not been called. */
  get isWaiting(): boolean {
    return this.lifetime.isAlive && !this.#isStarted;
  }

  start(): void {
    if (!this.isWaiting) return;
    this.#isStarted = true;
    this.#scheduler.start();
  }

  /**
   * A family of writer ids for the worker. Families differ after a restart of the scheduler alone,
   * whose predecessor may have left commits in flight.
   */
  takeFamily(worker: string): number {
    return this.#startsAlone * FAMILIES_PER_SERVER + this.#scheduler.takeFamily(worker);
  }

  crash(): void {
    this.lifetime.end();
    this.#deps.queue.notePromise();
    this.#lose('lost');
  }

  /** Sends the scheduler the supervisor's report that a worker joined, drains or was lost. */
  reportWorker(worker: ScenarioWorker, status: 'joined' | 'draining' | 'lost'): void {
    this.#deps.network.transportOf(SUPERVISOR, this.lifetime).send(SCHEDULER, {
      type: 'scheduler.worker',
      worker: worker.id,
      executors: [...executorsOf(worker)],
      status,
      isExtra: worker.isExtra,
    });
  }
}
