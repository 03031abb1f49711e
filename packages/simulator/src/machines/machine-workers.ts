/**
 * The workers of one simulated machine, which it starts and replaces as the supervisor does.
 */
import { firstNumberOf, must } from '@stormglass/core';
import { type MessageOf, type ReadyMachine, SCHEDULER } from '@stormglass/runtime';
import type { SimEnvironment } from '../cluster/sim-environment.ts';
import { executorsOf, SimWorker } from '../cluster/sim-worker.ts';
import type { Scenario, ScenarioWorker } from '../schedule/scenario.ts';
import { drawInteger } from '../world/draws.ts';
import { EXACT_CLOCK } from '../world/sim-clock.ts';
import type { SimLifetime } from '../world/sim-lifetime.ts';

type WorkerReport = MessageOf<'scheduler.worker'>;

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
  /** By their ids, until their loss is reported; `undefined` while one starts. */
  readonly #lent = new Map<string, SimWorker | undefined>();

  constructor(options: MachineWorkersOptions) {
    this.#options = options;
  }

  get live(): readonly SimWorker[] {
    return [...this.#workers.values()].filter(({ lifetime }) => lifetime.isAlive);
  }

  get lent(): readonly SimWorker[] {
    return [...this.#lent.values()].flatMap((one) => (one?.lifetime.isAlive === true ? one : []));
  }

  get isWhole(): boolean {
    return this.live.length === this.#options.environment.scenario.workers.length;
  }

  async start(): Promise<void> {
    const { workers } = this.#options.environment.scenario;
    await Promise.all(workers.map((_, index) => this.#start(index)));
  }

  crash(index: number, restartAfterMs: number): void {
    const { environment, server } = this.#options;
    const { queue } = environment;
    const replace = (): void => void this.#start(index);
    this.#end(this.#workers.get(index), { isCrash: true }, () => {
      queue.after(restartAfterMs * 1000, () => server.run(queue, replace));
    });
  }

  /**
   * Starts a worker that another machine has lent, under the lowest free number.
   * @param onNamed is called before the worker joins
   */
  async addLent(
    lender: WorkerReport['lender'],
    onNamed: (id: string) => void,
  ): Promise<SimWorker | undefined> {
    const { environment, ready } = this.#options;
    let number = firstNumberOf(ready.id) + environment.scenario.workers.length + 1;
    while (this.#lent.has(`w${number}`)) number += 1;
    const declared = { id: `w${number}`, executors: 1, clock: EXACT_CLOCK, isExtra: true };
    this.#lent.set(declared.id, undefined);
    onNamed(declared.id);
    const worker = await this.#create(declared);
    if (worker === undefined) return undefined;
    this.#lent.set(declared.id, worker);
    this.#report(declared, 'joined', lender);
    return worker;
  }

  /** Tells the scheduler to place nothing more on a lent worker. */
  drain(id: string): void {
    const worker = this.#lent.get(id);
    if (worker?.lifetime.isAlive === true) this.#report(worker.declared, 'draining');
  }

  endLent(id: string, { isDrained = false } = {}): void {
    this.#end(this.#lent.get(id), { isCrash: !isDrained }, () => this.#lent.delete(id));
  }

  /** @param then runs when the scheduler has been told */
  #end(
    worker: SimWorker | undefined,
    { isCrash }: { readonly isCrash: boolean },
    then: () => void,
  ): void {
    const { environment, server, onCrash } = this.#options;
    const { queue, random, scenario, faults } = environment;
    if (worker?.lifetime.isAlive !== true) return;
    worker.lifetime.end();
    if (isCrash) {
      faults.count('worker crash');
      onCrash(worker.declared.id);
    }
    const draws = random.fork(`detect ${worker.declared.id}.${worker.incarnation}`);
    // The supervisor sees the connection close only after all messages sent over it.
    const notice = (): void => {
      if (!this.#isQuiet(worker)) {
        queue.after(QUIET_POLL_US, () => server.run(queue, notice));
        return;
      }
      this.#report(worker.declared, 'lost');
      then();
    };
    queue.after(drawInteger(draws, scenario.crashDetectionUs), () => server.run(queue, notice));
  }

  /** Resolves when the workers that were alive have been replaced. */
  async renew(): Promise<void> {
    const { environment, server } = this.#options;
    const ended = [...this.#workers].filter(([, { lifetime }]) => lifetime.isAlive);
    const { lent } = this;
    for (const [index] of ended) this.crash(index, 0);
    for (const { declared } of lent) this.endLent(declared.id);
    const isAnyLeft = (): boolean =>
      ended.some(([index, worker]) => this.#workers.get(index) === worker) ||
      lent.some((worker) => this.#lent.get(worker.declared.id) === worker);
    while (server.isAlive && isAnyLeft()) await environment.queue.wait(QUIET_POLL_US / 1000);
    await new Promise<void>((resolve) => server.run(environment.queue, resolve));
  }

  #isQuiet({ declared: { id } }: SimWorker): boolean {
    const { environment, server } = this.#options;
    const own = environment.scenario.workers.map((other) => other.id);
    const others = [server.machine, ...own, ...this.#lent.keys()];
    return others.every((other) => environment.network.isQuiet(id, other));
  }

  async #start(index: number): Promise<void> {
    const { workers, machines } = this.#options.environment.scenario;
    const declared = must(workers[index], `There is no worker ${index}`);
    const worker = await this.#create(declared);
    if (worker === undefined) return;
    this.#workers.set(index, worker);
    this.#report(declared, 'joined');
    const home = machines?.homes?.[index];
    if (home !== undefined) void worker.probeCache(home);
  }

  /** Resolves with `undefined` if the server has died meanwhile. */
  async #create(declared: ScenarioWorker): Promise<SimWorker | undefined> {
    const { environment, server, ready } = this.#options;
    const incarnation = await this.#nextIncarnation(declared.id);
    const family = await ready.client.takeFamily(declared.id);
    if (!server.isAlive) return undefined;
    const place = { machine: ready.id, era: ready.bootstrap.era };
    return new SimWorker(environment, declared, incarnation, family, place);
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

  #report(
    worker: ScenarioWorker,
    status: WorkerReport['status'],
    lender?: WorkerReport['lender'],
  ): void {
    const { environment, server } = this.#options;
    environment.network.transportOf(SUPERVISOR, server).send(SCHEDULER, {
      type: 'scheduler.worker',
      worker: worker.id,
      executors: [...executorsOf(worker)],
      status,
      ...(worker.isExtra === true && { isExtra: true, lender }),
    });
  }
}
