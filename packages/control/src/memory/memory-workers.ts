/**
 * Workers without processes: each is a cache and one executor on the server's own transport.
 */
import type { WorkerId } from '@stormglass/core';
import {
  createWorkerRoles,
  type LinkTransport,
  SCHEDULER,
  type ServerRoles,
} from '@stormglass/runtime';

type WorkerRolesOptions = Parameters<typeof createWorkerRoles>[0];
type WorkerRoles = ReturnType<typeof createWorkerRoles>;

export interface MemoryWorkersOptions extends Omit<
  WorkerRolesOptions,
  'worker' | 'family' | 'executors'
> {
  readonly transport: LinkTransport;
  readonly client: ServerRoles['client'];
  /** The number of the first worker. Default 1. */
  readonly firstWorker?: number | undefined;
}

const executorsOf = (worker: WorkerId) => [`${worker}/e1`];

export class MemoryWorkers {
  readonly #options: MemoryWorkersOptions;
  readonly #running = new Map<WorkerId, WorkerRoles>();
  #nextNumber: number;

  constructor(options: MemoryWorkersOptions) {
    this.#options = options;
    this.#nextNumber = options.firstWorker ?? 1;
  }

  get running(): ReadonlyMap<WorkerId, WorkerRoles> {
    return this.#running;
  }

  readonly add = async (): Promise<WorkerId> => {
    const { transport, client } = this.#options;
    const worker = `w${this.#nextNumber}`;
    this.#nextNumber += 1;
    const family = await client.takeFamily(worker);
    const executors = executorsOf(worker);
    const roles = createWorkerRoles({ ...this.#options, worker, family, executors });
    this.#running.set(worker, roles);
    for (const role of roles.all) transport.add(role);
    this.#report(worker, 'joined');
    return worker;
  };

  /** Returns false if there is no such worker. */
  readonly drain = (worker: WorkerId): boolean => {
    if (!this.#running.has(worker)) return false;
    this.#report(worker, 'draining');
    return true;
  };

  /** Returns false if there is no such worker. */
  readonly kill = (worker: WorkerId): boolean => {
    const roles = this.#running.get(worker);
    if (roles === undefined) return false;
    this.#running.delete(worker);
    for (const role of roles.all) {
      this.#options.transport.remove(role.address);
      role.close();
    }
    this.#report(worker, 'lost');
    return true;
  };

  /** Returns how many there were. */
  killAll(): number {
    return [...this.#running.keys()].filter(this.kill).length;
  }

  /** Replaces every worker by a new one, as a compaction does. */
  readonly renew = async (): Promise<void> => {
    await Promise.all(Array.from({ length: this.killAll() }, this.add));
  };

  #report(worker: WorkerId, status: 'joined' | 'draining' | 'lost'): void {
    const executors = executorsOf(worker);
    this.#options.transport.send(SCHEDULER, {
      type: 'scheduler.worker',
      worker,
      executors,
      status,
    });
  }
}
