/**
 * The workers of one simulated machine, which it starts and replaces as the supervisor does.
 */
import { firstNumberOf, must } from '@stormglass/core';
import { type ReadyMachine, SCHEDULER } from '@stormglass/runtime';
import type { SimEnvironment } from '../cluster/sim-environment.ts';
import { executorsOf, SimWorker } from '../cluster/sim-worker.ts';
import type { Scenario, ScenarioWorker } from '../schedule/scenario.ts';
import { drawInteger } from '../world/draws.ts';
import type { SimLifetime } from '../world/sim-lifetime.ts';

const SUPERVISOR = 'supervisor';
const QUIET_POLL_US = 2_000;

/** The scenario's workers under the numbers of this machine. */
export const workersOn = (machine: string, { workers }: Scenario): readonly ScenarioWorker[] =>
  workers.map((worker, index) => ({ ...worker, id: `w${firstNumberOf(machine) + index + 1}` }));

export interface MachineWorkersOptions {
  /** Its scenario has the workers of this machine. */
  readonly environment: SimEnvironment;
  readonly server: SimLifetime;
  readonly ready: ReadyMachine;
  readonly onCrash: (worker: string) => void;
}

export class MachineWorkers {
  readonly #options: MachineWorkersOptions;
  readonly #workers = new Map<number, SimWorker>();

  constructor(options: MachineWorkersOptions) {
    this.#options = options;
  }

  get live(): readonly SimWorker[] {
    return [...this.#workers.values()].filter(({ lifetime }) => lifetime.isAlive);
  }

  get isWhole(): boolean {
    return this.live.length === this.#options.environment.scenario.workers.length;
  }

  async start(): Promise<void> {
    const { workers } = this.#options.environment.scenario;
    await Promise.all(workers.map((_, index) => this.#start(index)));
  }

  crash(index: number, restartAfterMs: number): void {
    const { environment, server, onCrash } = this.#options;
    const { queue, random, scenario, faults } = environment;
    const worker = this.#workers.get(index);
    if (worker?.lifetime.isAlive !== true) return;
    worker.lifetime.end();
    faults.count('worker crash');
    onCrash(worker.declared.id);
    const draws = random.fork(`detect ${worker.declared.id}.${worker.incarnation}`);
    const replace = (): void => void this.#start(index);
    // The supervisor sees the connection close only after all messages sent over it.
    const notice = (): void => {
      if (!this.#isQuiet(worker)) {
        queue.after(QUIET_POLL_US, () => server.run(queue, notice));
        return;
      }
      this.#report(worker.declared, 'lost');
      queue.after(restartAfterMs * 1000, () => server.run(queue, replace));
    };
    queue.after(drawInteger(draws, scenario.crashDetectionUs), () => server.run(queue, notice));
  }

  /** Resolves when the workers that were alive have been replaced. */
  async renew(): Promise<void> {
    const { environment, server } = this.#options;
    const ended = [...this.#workers].filter(([, { lifetime }]) => lifetime.isAlive);
    for (const [index] of ended) this.crash(index, 0);
    while (server.isAlive && ended.some(([index, worker]) => this.#workers.get(index) === worker))
      await environment.queue.wait(QUIET_POLL_US / 1000);
    await new Promise<void>((resolve) => server.run(environment.queue, resolve));
  }

  #isQuiet({ declared: { id } }: SimWorker): boolean {
    const { environment, server } = this.#options;
    const others = [server.machine, ...environment.scenario.workers.map((other) => other.id)];
    return others.every((other) => environment.network.isQuiet(id, other));
  }

  async #start(index: number): Promise<void> {
    const { environment, server, ready } = this.#options;
    const { workers, machines } = environment.scenario;
    const declared = must(workers[index], `There is no worker ${index}`);
    const incarnation = await this.#nextIncarnation(declared.id);
    const family = await ready.client.takeFamily(declared.id);
    if (!server.isAlive) return;
    const place = { machine: ready.id, era: ready.founding.era };
    const worker = new SimWorker(environment, declared, incarnation, family, place);
    this.#workers.set(index, worker);
    this.#report(declared, 'joined');
    const home = machines?.homes?.[index];
    if (home !== undefined) void worker.probeCache(home);
  }

  /** Kept in the store of the machine's number, and so rising across the machines that have it. */
  async #nextIncarnation(worker: string): Promise<number> {
    const { ownStore } = this.#options.ready;
    const next = ((await ownStore.load(worker))?.[0] ?? 0) + 1;
    const save = (): Promise<void> =>
      ownStore
        .save([{ key: worker, bytes: Uint8Array.of(next) }])
        .catch(() => this.#options.environment.queue.wait(100).then(save));
    await save();
    return next;
  }

  #report(worker: ScenarioWorker, status: 'joined' | 'lost'): void {
    const { environment, server } = this.#options;
    environment.network.transportOf(SUPERVISOR, server).send(SCHEDULER, {
      type: 'scheduler.worker',
      worker: worker.id,
      executors: [...executorsOf(worker)],
      status,
    });
  }
}
