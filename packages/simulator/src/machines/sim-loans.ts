/**
 * The workers that one simulated machine has borrowed. As in production, each is a worker of the borrower,
 * which stands still with its lender and its tunnel, and ends with them.
 */
import type { Machine, MachineOptions, ReadyMachine } from '@stormglass/runtime';
import type { SimWorker } from '../cluster/sim-worker.ts';
import type { Host, MachinesPlan } from '../schedule/machines-plan.ts';
import { LABEL } from '../schedule/scenario.ts';
import type { EventQueue } from '../world/event-queue.ts';
import type { FaultCounter } from '../world/fault-counter.ts';
import type { SimLifetime } from '../world/sim-lifetime.ts';
import type { MachineWorkers } from './machine-workers.ts';
import type { SimMachineLinks } from './sim-machine-links.ts';

type LoanControl = NonNullable<MachineOptions['loans']>;
type Lender = Parameters<LoanControl['borrow']>[0];

/** How long a lender takes to answer, and a worker to notice the state of its tunnel. */
const TUNNEL_MS = 50;

/** A simulated machine, as a borrower or a lender. */
interface Party {
  readonly host: Host;
  readonly lifetime: SimLifetime;
  readonly machine: Machine;
  readonly serving: ReadyMachine | undefined;
  readonly workers: MachineWorkers | undefined;
  readonly isDraining: boolean;
}

export interface LoanWorld {
  readonly queue: EventQueue;
  readonly plan: MachinesPlan;
  readonly faults: FaultCounter;
  readonly links: SimMachineLinks;
  readonly machineOn: (host: Host) => Party | undefined;
}

export const labelsOf = ({ labelled }: MachinesPlan, host: Host): readonly string[] | undefined =>
  labelled?.includes(host) === true ? [LABEL] : undefined;

export class SimLoans implements LoanControl {
  readonly #world: LoanWorld;
  readonly #borrower: Party;
  /** The id of a lent worker → the machine that runs it. */
  readonly #lenders = new Map<string, Party>();

  constructor(world: LoanWorld, borrower: Party) {
    this.#world = world;
    this.#borrower = borrower;
  }

  readonly lenders = (): readonly Lender[] => {
    const { machine, host } = this.#borrower;
    return machine
      .view()
      .machines.filter(({ state, address }) => state === 'ready' && address !== host)
      .toSorted((a, b) => a.busy - b.busy)
      .map(({ id, labels = [] }) => ({ id, labels }));
  };

  readonly borrow: LoanControl['borrow'] = (lender, over) =>
    this.#later(() => void this.#borrow(lender).then((hasJoined) => over(hasJoined)));

  readonly giveBack = (worker: string): void => this.#borrower.workers?.drain(worker);

  /** The host on which a worker of this machine runs. */
  hostOf(worker: string): Host {
    return (this.#lenders.get(worker) ?? this.#borrower).host;
  }

  hasWorkerOf(lender: Party): boolean {
    const { lent = [] } = this.#borrower.workers ?? {};
    return lent.some(({ declared }) => this.#lenders.get(declared.id) === lender);
  }

  async #borrow(asked: Lender): Promise<boolean> {
    const { machine, workers } = this.#borrower;
    const host = machine.view().machines.find(({ id }) => id === asked.id)?.address;
    const lender = host === undefined ? undefined : this.#world.machineOn(host);
    if (lender?.serving?.id !== asked.id || lender.isDraining) return false;
    if (this.#tunnelTo(lender) !== 'open') return false;
    const worker = await workers?.addLent(asked, (id) => this.#lenders.set(id, lender));
    if (worker === undefined) return false;
    this.#world.faults.count('lent worker');
    this.#watch(worker, lender);
    return true;
  }

  #watch(worker: SimWorker, lender: Party): void {
    const { queue } = this.#world;
    if (!worker.lifetime.isAlive) return;
    const tunnel = this.#tunnelTo(lender);
    if (tunnel === 'closed') this.#borrower.workers?.endLent(worker.declared.id);
    else if (tunnel === 'stalled') worker.lifetime.pauseUntil(queue.nowUs + TUNNEL_MS * 1000 + 1);
    queue.after(TUNNEL_MS * 1000, () => this.#watch(worker, lender));
  }

  #tunnelTo({ host, lifetime }: Party): 'open' | 'stalled' | 'closed' {
    const { links, queue } = this.#world;
    const link = links.stateOf(this.#borrower.host, host);
    if (!lifetime.isAlive || link === 'closed') return 'closed';
    return lifetime.isRunningAt(queue.nowUs) ? link : 'stalled';
  }

  #later(turn: () => void): void {
    const { queue } = this.#world;
    queue.after(TUNNEL_MS * 1000, () => this.#borrower.lifetime.run(queue, turn));
  }
}
