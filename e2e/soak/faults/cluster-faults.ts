/**
 * Three machines in network namespaces on a primary with two standbys, and the faults that they can meet.
 * Only the launcher's rule restarts a machine, so one that stays away would stay away for an operator too.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { TestCluster } from '../../cluster/test-cluster.ts';
import { TestEngine } from '../../cluster/test-engine.ts';
import { type Place, TestNetwork } from '../../cluster/test-network.ts';
import type { Dice } from '../fuzz/dice.ts';
import { type ServerProcess, signalAll } from '../../drivers/server-process.ts';

const MACHINES = [0, 1, 2];
const STANDBYS = 2;
const RESTART_MS = 1_000;
/** The launcher does not restart a server after these exit codes. */
const FINAL_EXIT_CODES: readonly (number | null)[] = [0, 1];

export const FAULT_KINDS = [
  'kill',
  'kill-all',
  'pause',
  'cut-link',
  'cut-peers',
  'cut-engine',
  'cut-all',
  'failover',
] as const;

export interface ClusterFault {
  readonly kind: (typeof FAULT_KINDS)[number];
  /** The index of the machine, unless the fault hits the controller. */
  readonly machine: number;
  readonly hitsController: boolean;
  /** From a quarter of a lease to two and a half, so that some faults end a machine and some do not. */
  readonly lastsMs: number;
}

export const drawClusterFault = (
  dice: Dice,
  kinds: readonly ClusterFault['kind'][],
  leaseMs: number,
): ClusterFault => ({
  kind: dice.oneOf(kinds),
  machine: dice.oneOf(MACHINES),
  hitsController: dice.chance(40),
  lastsMs: (leaseMs * (1 + dice.below(10))) / 4,
});

export class FaultyCluster {
  readonly cluster: TestCluster;
  readonly #engine: TestEngine;
  readonly #network = new TestNetwork();
  readonly #log: (line: string) => void;
  /** The faults that are in progress, by what they hold: a link, a machine's processes or the engine. */
  readonly #held = new Set<string>();
  #isDisposed = false;

  private constructor(engine: TestEngine, cluster: TestCluster, log: (line: string) => void) {
    this.#engine = engine;
    this.cluster = cluster;
    this.#log = log;
  }

  /** Does not start the machines. */
  static async create(leaseMs: number, log: (line: string) => void): Promise<FaultyCluster> {
    const engine = await TestEngine.start({ standbys: STANDBYS });
    const url = TestNetwork.engineUrl(engine);
    const cluster = await TestCluster.create(url, { env: { LEASE_MS: String(leaseMs) } });
    return new FaultyCluster(engine, cluster, log);
  }

  async start(): Promise<void> {
    const { machines } = this.cluster;
    await this.#network.build(
      this.#engine.servers.map(({ port }) => port),
      machines.map(({ port }) => port),
    );
    await Promise.all(machines.map((machine, index) => this.#start(machine, index)));
    await this.cluster.whenSettled();
    for (const [index, machine] of machines.entries()) void this.#keepRunning(machine, index);
  }

  /** Resolves when the fault has passed. One that needs what another fault holds is left out. */
  async inject({ kind, machine, hitsController, lastsMs }: ClusterFault): Promise<void> {
    const index = (hitsController ? await this.#findController() : undefined) ?? machine;
    const others = MACHINES.filter((other) => other !== index);
    const target = this.cluster.machine(index);
    const whom = kind === 'failover' || kind === 'kill-all' ? '' : ` of machine ${index}`;
    this.#log(`${kind}${whom}${kind.startsWith('kill') ? '' : ` for ${lastsMs} ms`}`);
    const cut = (...places: readonly Place[]) =>
      Promise.all(places.map((place) => this.#cut(index, place, lastsMs)));
    const faults: Record<ClusterFault['kind'], () => Promise<unknown>> = {
      kill: async () => target.isRunning && signalAll(target.processes(), 'SIGKILL'),
      'kill-all': async () =>
        signalAll(
          this.cluster.running.flatMap((each) => each.processes()),
          'SIGKILL',
        ),
      pause: () => this.#holding(`machine ${index}`, () => this.#pause(target, lastsMs)),
      'cut-link': () => cut(...others.slice(machine % 2).slice(0, 1)),
      'cut-peers': () => cut(...others),
      'cut-engine': () => cut('engine'),
      'cut-all': () => cut('engine', ...others),
      failover: () => this.#holding('engine', () => this.#failOver(lastsMs)),
    };
    await faults[kind]();
  }

  async dispose(): Promise<void> {
    this.#isDisposed = true;
    await this.cluster.dispose();
    this.#network.dispose();
    await this.#engine.dispose();
  }

  #start(machine: ServerProcess, index: number): Promise<void> {
    return machine.start({ wrapper: this.#network.wrapperFor(index), readyMsMax: Infinity });
  }

  async #keepRunning(machine: ServerProcess, index: number): Promise<void> {
    for (;;) {
      while (machine.isRunning) await delay(100);
      if (this.#isDisposed) return;
      const { exitCode } = machine;
      if (exitCode !== null) this.#log(`machine ${index} has exited with ${exitCode}`);
      await delay(RESTART_MS);
      if (FINAL_EXIT_CODES.includes(exitCode) || this.#isDisposed) return;
      await this.#start(machine, index).then(
        () => this.#log(`machine ${index} is ready`),
        // It has ended again, which the next round sees.
        () => undefined,
      );
    }
  }

  /** `undefined` if the cluster does not say so immediately. */
  async #findController(): Promise<number | undefined> {
    const found = this.cluster.controller().then(
      (controller) => this.cluster.machines.indexOf(controller),
      () => undefined,
    );
    return Promise.race([found, delay(1_000, undefined)]);
  }

  async #holding(what: string, fault: () => Promise<void>): Promise<void> {
    if (this.#held.has(what)) return this.#log(`left out, since a fault holds ${what}`);
    this.#held.add(what);
    await fault().finally(() => this.#held.delete(what));
  }

  #cut(machine: number, place: Place, lastsMs: number): Promise<void> {
    const link = [String(machine), String(place)].toSorted().join(' to ');
    return this.#holding(`the link from ${link}`, async () => {
      const heal = this.#network.cut(machine, place);
      await delay(lastsMs);
      heal();
    });
  }

  async #pause(machine: ServerProcess, lastsMs: number): Promise<void> {
    const pids = machine.isRunning ? machine.processes() : [];
    signalAll(pids, 'SIGSTOP');
    await delay(lastsMs);
    signalAll(pids, 'SIGCONT');
  }

  async #failOver(lastsMs: number): Promise<void> {
    const { primary } = this.#engine;
    await primary.stop('SIGKILL');
    await delay(lastsMs);
    await this.#engine.promote();
    this.#log('a standby is promoted');
    await this.#engine.replace(primary);
  }
}
