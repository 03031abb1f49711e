/**
 * The scheduler and the gateway of one machine. While the machine is suspended (has no lease), it takes no
 * new run, and no run sends a request or returns its result. The machine may have been evicted, in which case
 * its caches are stale.
 */
import { gatewayWriterOf, type MachineId, type StorageId, offeredLabels } from '@stormglass/core';
import { Gateway } from '../gateway/gateway.ts';
import type { Member } from '../membership/cluster-state.ts';
import type { Ports } from '../ports/ports.ts';
import type { Role } from '../ports/transport.ts';
import type { RoleMessage } from '../protocol/role-message.ts';
import { Scheduler } from '../scheduler/scheduler.ts';
import { borrowingBy } from '../scheduler/workers/borrowing.ts';
import { poolBy } from '../scheduler/workers/worker-pool.ts';
import type { HashRing } from '../storage/hash-ring.ts';
import { CallPause } from './compaction.ts';
import type { MachineOptions } from './machine.ts';

interface CallRolesOptions {
  readonly machine: MachineOptions;
  readonly self: Member;
  readonly ports: Ports;
  readonly ring: HashRing;
  readonly generation: number;
  readonly era: string;
  readonly hasLease: () => boolean;
  /** The machine that holds a storage node. */
  readonly machineOf: (node: StorageId) => MachineId | undefined;
}

/** The messages that wait for the lease. Cancellations wait too, or they would overtake their invocations. */
const NEEDS_LEASE: ReadonlySet<RoleMessage['type']> = new Set([
  'scheduler.invoke',
  'scheduler.cancel',
  'scheduler.cancel-space',
  'scheduler.outbound',
  'invoked',
] as const);

export class CallRoles {
  readonly scheduler: Scheduler;
  readonly client: Gateway;
  readonly pause: CallPause;
  readonly #options: CallRolesOptions;
  /** The messages that are waiting for the lease, in arrival order. */
  readonly #held = new Set<{ readonly role: Role; readonly message: RoleMessage }>();
  /** The time of the last heartbeat reply that ended a suspension or revealed a broken link. */
  #outageAtUs = -Infinity;

  constructor(options: CallRolesOptions) {
    const { machine, self, ports, ring, generation, era, machineOf } = options;
    const { incarnation } = self;
    this.#options = options;
    this.scheduler = new Scheduler({
      ports,
      ring,
      incarnation,
      machine: self.id,
      clusterStart: generation,
      isNear: (node) => machineOf(node) === self.id,
      hadOutageSince: (sinceUs) => !options.hasLease() || sinceUs < this.#outageAtUs,
      attemptTimeoutMs: machine.attemptTimeoutMs,
      queueMs: machine.queueMs,
      writesPerPartMax: machine.tuning?.writesPerPartMax,
      onDrained: machine.onDrained,
      labels: offeredLabels(machine),
      openBorrowing: machine.loans && borrowingBy(machine.loans),
      pool: machine.pool && poolBy(machine.pool),
      onOvertime: machine.onOvertime,
    });
    const writer = gatewayWriterOf(self.id, era);
    this.client = new Gateway({ ports, ring, incarnation, machine: self.id, machineOf, writer });
    const { renewWorkers = () => Promise.resolve() } = machine;
    const { scheduler, client } = this;
    this.pause = new CallPause({ clock: ports.clock, scheduler, client, renewWorkers });
    for (const role of [this.scheduler, this.client]) {
      machine.roles.add({
        address: role.address,
        receive: (message) => this.#receive(role, message),
        close: () => role.close(),
      });
    }
  }

  /** Resolves when the gateway has received the registry. */
  start(): Promise<void> {
    this.scheduler.start();
    return this.client.subscribeToRegistry();
  }

  /** Delivers the messages that were waiting for the lease. */
  resume(hadOutage: boolean): void {
    if (hadOutage) this.#outageAtUs = this.#options.ports.clock.nowUs();
    for (const held of this.#held) {
      if (!this.#options.hasLease()) return;
      held.role.receive(held.message);
      this.#held.delete(held);
    }
  }

  close(): void {
    this.#held.clear();
    for (const role of [this.scheduler, this.client]) {
      this.#options.machine.roles.remove(role.address);
      role.close();
    }
  }

  #receive(role: Role, message: RoleMessage): void {
    const waits =
      NEEDS_LEASE.has(message.type) && (this.#held.size > 0 || !this.#options.hasLease());
    if (waits) this.#held.add({ role, message });
    else role.receive(message);
  }
}
