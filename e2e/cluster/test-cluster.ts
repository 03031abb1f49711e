/**
 * Machines as real processes on one database of a {@link TestEngine}. Nothing restarts a machine but the
 * test.
 */
import type { ClusterStatus } from '@stormglass/contract';
import { must } from '@stormglass/core';
import { ApiDriver } from '../drivers/api-driver.ts';
import { RawHttp } from '../drivers/raw-http.ts';
import { HANG_MS, ServerProcess, USUAL_PROBES, waitUntil } from '../drivers/server-process.ts';
import { RoamingClient } from './roaming-client.ts';

/** For a cluster in which no machine is killed: none is ended because it was short of CPU time. */
export const LONG_LEASE = { LEASE_MS: '30000' };
/** For a cluster whose test waits out each kill, or repeats the requests that the gap refuses. */
export const DOUBLE_LEASE = { LEASE_MS: '8000' };

/** Links between machines break in these tests, and lose messages. */
const SETTINGS = { ...USUAL_PROBES, CLUSTER_PORT: '0', WORKERS: '1', WORKERS_MAX: '2' };

type Environment = Readonly<Record<string, string>>;

export interface ClusterOptions {
  /** Default 3. */
  readonly machines?: number;
  /** Further variables, such as LEASE_MS. */
  readonly env?: Environment;
}

export class TestCluster {
  readonly machines: readonly ServerProcess[];
  /** The variables of every machine, `ENGINE` among them. */
  readonly env: Environment;

  private constructor(machines: readonly ServerProcess[], env: Environment) {
    this.machines = machines;
    this.env = env;
  }

  /** Does not start the machines. */
  static async create(
    engine: string,
    { machines = 3, env }: ClusterOptions = {},
  ): Promise<TestCluster> {
    const all = { ...SETTINGS, ENGINE: engine, ...env };
    const created = Array.from({ length: machines }, () => ServerProcess.create({ env: all }));
    return new TestCluster(await Promise.all(created), all);
  }

  get running(): readonly ServerProcess[] {
    return this.machines.filter(({ isRunning }) => isRunning);
  }

  /** The last output of all machines. */
  get output(): string {
    return this.machines.map(({ url, output }) => `== ${url}\n${output}`).join('\n');
  }

  machine(index: number): ServerProcess {
    const machine = this.machines[index % this.machines.length];
    if (machine === undefined) throw new Error('The cluster has no machine.');
    return machine;
  }

  /** Steps that all go through one machine. */
  api(index = 0): ApiDriver {
    return new ApiDriver(this.machine(index).url);
  }

  /** A new client that changes machine with every request, also to those that are down. */
  roaming(): RoamingClient {
    return new RoamingClient(() => this.machines.map(({ url }) => url));
  }

  /** The first answer, which lacks the workers and conditions of each machine that is late or dead. */
  async partialStatus(): Promise<ClusterStatus> {
    const { STORMGLASS_TOKEN: token } = this.env;
    const headers = token === undefined ? {} : { authorization: `Bearer ${token}` };
    return (await this.roaming().send<ClusterStatus>('GET', '/api/v1/cluster', undefined, headers))
      .body;
  }

  /** A status to which every member has answered. Waits until a dead machine is not a member any more. */
  status(): Promise<ClusterStatus> {
    return this.#statusWhen('every machine answers', ({ machines = [] }) =>
      machines.every(({ state, isSilent }) => state !== 'joining' && !isSilent),
    );
  }

  async #statusWhen(
    what: string,
    holds: (status: ClusterStatus) => boolean,
  ): Promise<ClusterStatus> {
    let status: ClusterStatus | undefined;
    await waitUntil(what, HANG_MS, async () => {
      status = await this.partialStatus();
      return holds(status);
    }).catch((error: unknown) => {
      throw new Error(`${String(error)}\n${JSON.stringify(status?.machines)}\n${this.output}`);
    });
    return must(status, 'the wait has read one');
  }

  /** Such as `m2`. A machine may get another with each start. */
  async idOf({ url }: ServerProcess): Promise<string> {
    return (await new RawHttp(url).get('/healthz')).headers.get('stormglass-machine') ?? '';
  }

  async controller(): Promise<ServerProcess> {
    const id = (await this.partialStatus()).machines?.find(({ isController }) => isController)?.id;
    for (const machine of this.running) if ((await this.idOf(machine)) === id) return machine;
    throw new Error(`The controller ${id} is no running machine.`);
  }

  /** Starts every machine that does not run, together, and waits until the cluster has settled. */
  async startAll(): Promise<void> {
    await Promise.all(
      this.machines.filter(({ isRunning }) => !isRunning).map((each) => each.start()),
    );
    await this.whenSettled();
  }

  /**
   * Waits until the members are the running machines, all ready and with even shares of the storage
   * nodes.
   */
  async whenSettled(): Promise<void> {
    await this.#statusWhen('the cluster has settled', ({ machines = [], storage }) => {
      const shares = machines.map(
        ({ id }) => storage.filter(({ machine }) => machine === id).length,
      );
      return (
        machines.length === this.running.length &&
        machines.every(({ state, isSilent }) => state === 'ready' && !isSilent) &&
        storage.every(({ machine }) => machine !== undefined) &&
        Math.max(...shares) - Math.min(...shares) <= 1
      );
    });
  }

  /** Kills the machines. */
  async dispose(): Promise<void> {
    await Promise.all(this.running.map((machine) => machine.killEverything()));
    await Promise.all(this.machines.map((machine) => machine.dispose()));
  }
}
