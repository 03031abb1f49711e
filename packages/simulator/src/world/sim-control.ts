/**
 * The control machine: scheduler and client in one process, and the supervisor that tells the
 * scheduler of workers. A crash loses what was under way and whoever waits for an answer.
 */
import { CLIENT, Gateway, SCHEDULER, Scheduler } from '@stormglass/runtime';
import { CONTROL_MACHINE, type ScenarioWorker } from '../scenario.ts';
import { SimLife } from './sim-life.ts';
import { executorsOf } from './sim-worker.ts';
import type { SimWorld } from './sim-world.ts';

const SUPERVISOR = 'supervisor';
const FAMILIES_PER_SERVER = 100;

export class SimControl {
  readonly life = new SimLife(CONTROL_MACHINE);
  readonly client: Gateway;
  /** Resolves when the process dies. */
  readonly lost: Promise<'lost'>;
  readonly #world: SimWorld;
  /** Starts of this machine alone since everything started together. */
  readonly #startsAlone: number;
  readonly #scheduler: Scheduler;
  #isStarted = false;
  readonly #lose: (lost: 'lost') => void;

  /** @param clusterStart the incarnation with which everything started together the last time */
  constructor(world: SimWorld, incarnation: number, clusterStart: number) {
    const { ring, planted, network } = world;
    this.#world = world;
    this.#startsAlone = incarnation - clusterStart;
    const { promise, resolve } = Promise.withResolvers<'lost'>();
    this.lost = promise;
    this.#lose = resolve;
    const ports = world.portsOf(SCHEDULER, this.life);
    this.#scheduler = new Scheduler({
      ports,
      ring,
      strategies: planted?.strategies,
      incarnation,
      clusterStart,
      writesPerPartMax: world.scenario.writesPerPartMax,
    });
    this.client = new Gateway({
      ports: world.portsOf(CLIENT, this.life),
      ring,
      incarnation,
      writer: `client.${incarnation}`,
    });
    network.attach(this.#scheduler, this.life);
    network.attach(this.client, this.life);
  }

  /** Whether it has not been told yet to begin. */
  get isWaiting(): boolean {
    return this.life.isAlive && !this.#isStarted;
  }

  start(): void {
    if (!this.isWaiting) return;
    this.#isStarted = true;
    this.#scheduler.start();
  }

  /** Of a worker's writers; a scheduler that died alone may have left commits under way. */
  takeFamily(worker: string): number {
    return this.#startsAlone * FAMILIES_PER_SERVER + this.#scheduler.takeFamily(worker);
  }

  crash(): void {
    this.life.end();
    this.#world.queue.notePromise();
    this.#lose('lost');
  }

  /** As the supervisor of the worker processes, which is part of the server. */
  tell(worker: ScenarioWorker, status: 'joined' | 'lost'): void {
    this.#world.network.transportOf(SUPERVISOR, this.life).send(SCHEDULER, {
      type: 'scheduler.worker',
      worker: worker.id,
      executors: [...executorsOf(worker)],
      status,
    });
  }
}
