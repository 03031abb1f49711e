/**
 * The workers of a simulated cluster, which it starts, watches and replaces as the supervisor does.
 */
import { must, type WorkerId } from '@stormglass/core';
import { SCHEDULER } from '@stormglass/runtime';
import { CONTROL_MACHINE, type ScenarioWorker } from '../schedule/scenario.ts';
import { drawInteger } from '../world/draws.ts';
import type { SimEnvironment } from './sim-environment.ts';
import type { OnFault, SimServer } from './sim-server.ts';
import { executorsOf, SimWorker } from './sim-worker.ts';

const SUPERVISOR = 'supervisor';
/** The minimum restart time, so that the scheduler learns of the loss first. */
export const PROCESS_START_US = 100;
/** The polling interval while waiting for messages in flight to arrive. */
const QUIET_POLL_US = 2_000;

export class SimWorkers {
  readonly #deps: SimEnvironment;
  readonly #server: () => SimServer;
  readonly #onFault: OnFault | undefined;
  readonly #workers = new Map<WorkerId, SimWorker>();
  /** Dead workers for which no replacement is planned. */
  readonly #unreplaced = new WeakSet<SimWorker>();

  constructor(deps: SimEnvironment, server: () => SimServer, onFault: OnFault | undefined) {
    this.#deps = deps;
    this.#server = server;
    this.#onFault = onFault;
  }

  get live(): readonly SimWorker[] {
    return [...this.#workers.values()].filter(({ lifetime }) => lifetime.isAlive);
  }

  /** Whether no worker waits for its replacement. */
  get isWhole(): boolean {
    return this.#workers
      .values()
      .every((worker) => worker.lifetime.isAlive || this.#unreplaced.has(worker));
  }

  get(id: WorkerId): SimWorker {
    return must(this.#workers.get(id), `There is no worker ${id}`);
  }

  /** Starts the scenario's workers for a server that has just started. */
  startAll(): void {
    const { lifetime } = this.#server();
    // Any worker's join message may set off a planned crash of the server.
    for (const worker of this.#deps.scenario.workers) if (lifetime.isAlive) this.#start(worker);
  }

  /** With the id of a dead worker, it is that one's replacement. */
  add(worker: ScenarioWorker): void {
    if (this.#workers.has(worker.id)) this.replace(worker.id);
    else this.#start(worker);
  }

  /** Tells the scheduler to place nothing more on the worker. */
  drain(id: WorkerId): void {
    this.#report(this.get(id).declared, 'draining');
  }

  crash(id: WorkerId, restartAfterMs: number | 'never'): void {
    const worker = this.#workers.get(id);
    if (worker?.lifetime.isAlive !== true) return;
    this.#end(worker);
    const { queue, network } = this.#deps;
    // The supervisor sees the connection close only after all messages sent over it.
    const quietUs = network.quietAtUs(id, CONTROL_MACHINE);
    const seenUs = Math.max(queue.nowUs + this.#detectionUs(worker), quietUs);
    this.#whileServerLives(seenUs, () => this.#report(worker.declared, 'lost'));
    if (restartAfterMs === 'never') {
      this.#unreplaced.add(worker);
      return;
    }
    const replaceUs = seenUs + Math.max(PROCESS_START_US, restartAfterMs * 1000);
    this.#whileServerLives(replaceUs, () => this.replace(id));
  }

  /** Call when the server has died. Each worker exits when it sees its link close. */
  orphan(): void {
    for (const worker of this.live)
      this.#deps.queue.after(this.#detectionUs(worker), () => {
        if (worker.lifetime.isAlive) this.#end(worker);
      });
  }

  /**
   * Addresses have no incarnation, so a replacement joins only after its predecessor's messages have
   * arrived and storage has learnt of the loss.
   */
  replace(id: WorkerId): void {
    const { queue, network, scenario } = this.#deps;
    const server = this.#server();
    const storages = scenario.storages.map((storage) => server.storageOf(storage).lifetime.machine);
    const isQuiet =
      server.lifetime.isRunningAt(queue.nowUs) &&
      [...storages, ...this.#workers.keys()].every((to) => network.isQuiet(id, to)) &&
      storages.every((to) => network.isQuiet(CONTROL_MACHINE, to));
    if (isQuiet) this.#start(this.get(id).declared);
    else this.#whileServerLives(queue.nowUs + QUIET_POLL_US, () => this.replace(id));
  }

  #start(worker: ScenarioWorker): void {
    const { id } = worker;
    const incarnation = (this.#workers.get(id)?.incarnation ?? 0) + 1;
    if (incarnation > 1) this.#onFault?.('restart', id);
    const family = this.#server().scheduler.takeFamily(id);
    this.#workers.set(id, new SimWorker(this.#deps, worker, incarnation, family));
    this.#report(worker, 'joined');
  }

  #end({ lifetime, declared }: SimWorker): void {
    lifetime.end();
    this.#deps.faults.count('worker crash');
    this.#onFault?.('crash', declared.id);
  }

  #report(worker: ScenarioWorker, status: 'joined' | 'draining' | 'lost'): void {
    this.#deps.network.transportOf(SUPERVISOR, this.#server().lifetime).send(SCHEDULER, {
      type: 'scheduler.worker',
      worker: worker.id,
      executors: [...executorsOf(worker)],
      status,
      isExtra: worker.isExtra,
    });
  }

  /** The next server starts all workers again. */
  #whileServerLives(atUs: number, turn: () => void): void {
    const { lifetime } = this.#server();
    this.#deps.queue.at(atUs, () => {
      if (lifetime.isAlive) turn();
    });
  }

  #detectionUs({ declared, incarnation }: SimWorker): number {
    const { random, scenario } = this.#deps;
    const draws = random.fork(`detect ${declared.id}.${incarnation}`);
    return drawInteger(draws, scenario.crashDetectionUs);
  }
}
