/**
 * The supervisor of a simulated cluster with a pool: starts, replaces, drains and kills workers for the
 * scheduler and for a person, as `Supervisor` in `@stormglass/node` does with processes.
 */
import { must, type WorkerId } from '@stormglass/core';
import { poolBy, type Random, type RoleMessage, SCHEDULER } from '@stormglass/runtime';
import type { Steering } from '../../cluster/sim-environment.ts';
import type { SimulationHandle } from '../../run/run-simulation.ts';
import { CONTROL_MACHINE, type ScenarioWorker } from '../../schedule/scenario.ts';
import { drawInteger, type Range } from '../../world/draws.ts';
import type { SimLifetime } from '../../world/sim-lifetime.ts';
import { SimThread } from './sim-thread.ts';

export interface PoolSettings {
  /** The workers at the start; further ones are like the first. */
  readonly workers: readonly ScenarioWorker[];
  readonly workersMax: number;
  readonly cores: number;
  /** How long a process takes to start. */
  readonly startMs: Range;
}

export interface SupervisedWorker {
  readonly declared: ScenarioWorker;
  status: 'starting' | 'up' | 'replaced' | 'draining';
  onJoined?: (() => void) | undefined;
}

/** One thing that the pool policy did. */
export interface PoolChange {
  readonly kind: 'add' | 'release';
  readonly atMs: number;
  readonly worker: ScenarioWorker;
  /** The workers afterwards, without draining ones. */
  readonly size: number;
}

export class SimSupervisor {
  readonly changes: PoolChange[] = [];
  readonly steering: Required<Pick<Steering, 'hostOf' | 'supervision'>>;
  readonly #settings: PoolSettings;
  readonly #random: Random;
  readonly #workers = new Map<WorkerId, SupervisedWorker>();
  readonly #threads = new WeakMap<SimLifetime, SimThread>();
  readonly #extraIds: WorkerId[] = [];
  #lastNumber: number;
  #handle: SimulationHandle | undefined;

  constructor(settings: PoolSettings, random: Random) {
    this.#settings = settings;
    this.#random = random;
    this.#lastNumber = settings.workers.length;
    for (const declared of settings.workers) {
      this.#workers.set(declared.id, { declared, status: 'up' });
    }
    this.steering = {
      hostOf: (lifetime, scripted) => this.#threadOf(lifetime).hostOf(scripted),
      supervision: {
        onDrained: (id) => this.kill(id),
        onOvertime: (id) => this.kill(id),
        pool: poolBy({
          workersMax: settings.workersMax,
          cores: settings.cores,
          add: (over) => this.#note('add', this.#start(true, over)),
          drain: (id) => this.#note('release', this.drain(id)),
          missing: () => this.workers().filter(isMissing).length,
        }),
      },
    };
  }

  /** Call before the first invocation. */
  attach(handle: SimulationHandle): void {
    this.#handle = handle;
  }

  workers(): readonly Readonly<SupervisedWorker>[] {
    return [...this.#workers.values()];
  }

  /** Adds a worker as a person does. */
  add(): ScenarioWorker {
    return this.#start(false);
  }

  drain(id: WorkerId): ScenarioWorker {
    const worker = this.#worker(id);
    worker.status = 'draining';
    this.#simulation.cluster.drainWorker(id);
    return worker.declared;
  }

  /** Ends the worker's process. It is replaced unless it drains. */
  kill(id: WorkerId): void {
    this.#simulation.cluster.crashWorker(id, 'never');
  }

  /** Call with each message just before its delivery. */
  onDelivery(message: RoleMessage): void {
    if (message.type !== 'scheduler.worker' || this.#handle === undefined) return;
    const worker = this.#worker(message.worker);
    if (message.status === 'joined') {
      // In production a promise calls it, so the scheduler hears of the worker first.
      if (worker.onJoined !== undefined) this.#handle.queue.after(0, worker.onJoined);
      worker.onJoined = undefined;
      worker.status = 'up';
    } else if (message.status === 'lost' && worker.status === 'draining') {
      this.#workers.delete(message.worker);
    } else if (message.status === 'lost') {
      worker.status = 'replaced';
      this.#launch(worker.declared);
    }
  }

  get #simulation(): SimulationHandle {
    return must(this.#handle, 'the supervisor is attached');
  }

  #worker(id: WorkerId): SupervisedWorker {
    return must(this.#workers.get(id), `There is no worker ${id}`);
  }

  #start(isExtra: boolean, onJoined?: () => void): ScenarioWorker {
    const [first] = this.#settings.workers;
    const declared = { ...must(first, 'a first worker'), id: this.#takeId(isExtra), isExtra };
    this.#workers.set(declared.id, { declared, status: 'starting', onJoined });
    this.#launch(declared);
    return declared;
  }

  #takeId(isExtra: boolean): WorkerId {
    const free = isExtra ? this.#extraIds.find((id) => !this.#workers.has(id)) : undefined;
    if (free !== undefined) return free;
    this.#lastNumber += 1;
    const id = `w${this.#lastNumber}`;
    if (isExtra) this.#extraIds.push(id);
    return id;
  }

  #launch(declared: ScenarioWorker): void {
    const { queue, cluster } = this.#simulation;
    const startMs = drawInteger(this.#random, this.#settings.startMs);
    queue.after(startMs * 1_000, () => cluster.addWorker(declared));
  }

  #note(kind: PoolChange['kind'], worker: ScenarioWorker): void {
    const size = this.workers().filter(({ status }) => status !== 'draining').length;
    this.changes.push({ kind, atMs: this.#simulation.queue.nowUs / 1_000, worker, size });
  }

  #threadOf(lifetime: SimLifetime): SimThread {
    const thread =
      this.#threads.get(lifetime) ??
      new SimThread(
        () => this.#simulation.queue,
        lifetime,
        (computing) => {
          const { cluster } = this.#simulation;
          cluster.network
            .transportOf('supervisor', cluster.lifetimeOf(CONTROL_MACHINE))
            .send(SCHEDULER, { type: 'scheduler.busy', worker: lifetime.machine, computing });
        },
      );
    this.#threads.set(lifetime, thread);
    return thread;
  }
}

/** An extra worker that starts for the first time is counted by the pool itself. */
const isMissing = ({ status, declared }: SupervisedWorker): boolean =>
  status === 'replaced' || (status === 'starting' && declared.isExtra !== true);
