/**
 * Borrows workers from machines that have labels that this machine lacks, and returns them when they are no
 * longer needed (docs/internals/scheduling.md#lent-workers).
 */
import { hasAllLabels, type Labels, type MachineId, type WorkerId } from '@stormglass/core';
import type { Ports } from '../../ports/ports.ts';
import type { Cancel } from '../../ports/timers.ts';
import { type Fleet, isTaken, type Lender, type WorkerState } from './fleet.ts';

/**
 * Borrowed workers use this machine's worker numbers, and the default `WORKERS_MAX` leaves five of those
 * free.
 */
const BORROWED_MAX = 5;
const IDLE_MS = 30_000;
/** The delay before asking a machine again after it declined to lend a worker. */
const RETRY_MS = 500;
const EVALUATION_MS = 250;

/** Gets workers from other machines. */
export interface LoanControl {
  /** The other machines that are ready, the least busy first. */
  readonly lenders: () => readonly Lender[];
  /** `over` is called in a later event-loop turn, when the worker has joined or the machine has declined. */
  readonly borrow: (lender: Lender, over: (hasJoined: boolean) => void) => void;
  readonly giveBack: (worker: WorkerId) => void;
}

interface BorrowingOptions {
  readonly ports: Ports;
  readonly fleet: Fleet;
  readonly control: LoanControl;
  /** The label sets that waiting invocations need and this machine lacks. */
  readonly wanted: () => readonly Labels[];
}

/**
 * The scheduler receives this factory instead of importing the class, which keeps the class out of the
 * lessons' browser bundle.
 */
export type OpenBorrowing = (parts: Omit<BorrowingOptions, 'control'>) => Borrowing;

export const borrowingBy =
  (control: LoanControl): OpenBorrowing =>
  (parts) =>
    new Borrowing({ ...parts, control });

export class Borrowing {
  readonly #options: BorrowingOptions;
  /** The machines whose answer is awaited. */
  readonly #asked = new Set<Lender>();
  readonly #refusedAtUs = new Map<MachineId, number>();
  readonly #usedAtUs = new WeakMap<WorkerState, number>();
  #cancelNext: Cancel | undefined;
  #isClosed = false;

  constructor(options: BorrowingOptions) {
    this.#options = options;
  }

  lendersOf(needs: Labels): readonly Lender[] {
    const lenders = this.#options.control.lenders();
    return lenders.filter(({ labels }) => hasAllLabels(labels, needs));
  }

  /**
   * The unblocked lent workers with these labels. Suspected workers are included only if there are no others.
   */
  freeWorkers(needs: Labels): readonly WorkerState[] {
    const free = this.#workersWith(needs).filter((worker) => !isTaken(worker));
    const trusted = free.filter(({ isSuspect }) => !isSuspect);
    return trusted.length > 0 ? trusted : free;
  }

  noteUsed(id: WorkerId): void {
    const worker = this.#options.fleet.worker(id);
    if (worker !== undefined) this.#usedAtUs.set(worker, this.#options.ports.clock.nowUs());
  }

  /** Call when an invocation has to wait, and when a worker or a machine joins or leaves. */
  evaluate(): void {
    const { control, fleet, ports, wanted } = this.#options;
    if (this.#isClosed) return;
    const unmet = wanted();
    const lent = fleet.lentWorkers();
    if (unmet.length === 0 && lent.length === 0) return;
    // Set the timer first, because returning a worker may call this method again.
    this.#cancelNext ??= ports.timers.after(EVALUATION_MS, () => {
      this.#cancelNext = undefined;
      this.evaluate();
    });
    for (const needs of unmet) this.#borrowFor(needs, control);
    for (const worker of lent) {
      if (!worker.isDraining && this.#isDue(worker, control)) control.giveBack(worker.id);
    }
  }

  close(): void {
    this.#isClosed = true;
    this.#cancelNext?.();
  }

  #workersWith(needs: Labels): readonly WorkerState[] {
    return this.#options.fleet
      .lentWorkers()
      .filter(({ isDraining, lender }) => !isDraining && hasAllLabels(lender?.labels ?? [], needs));
  }

  #borrowFor(needs: Labels, control: LoanControl): void {
    const { fleet, ports } = this.#options;
    const isAsked = this.#asked.values().some(({ labels }) => hasAllLabels(labels, needs));
    if (isAsked || this.freeWorkers(needs).length > 0) return;
    const lent = fleet.lentWorkers();
    const isFull = lent.length + this.#asked.size >= BORROWED_MAX;
    if (isFull && this.#workersWith(needs).length > 0) return;
    const refusedAtUs = ({ id }: Lender): number => this.#refusedAtUs.get(id) ?? -Infinity;
    const countOf = ({ id }: Lender): number => lent.filter((one) => one.lender?.id === id).length;
    const [lender] = this.lendersOf(needs)
      .filter((candidate) => ports.clock.nowUs() - refusedAtUs(candidate) >= RETRY_MS * 1_000)
      // Prefer machines that have not declined recently. A dead machine remains a member for a few seconds,
      // and must not be the only machine that is asked.
      .toSorted((a, b) => refusedAtUs(a) - refusedAtUs(b) || countOf(a) - countOf(b));
    if (lender === undefined) return;
    this.#asked.add(lender);
    control.borrow(lender, (hasJoined) => {
      this.#asked.delete(lender);
      if (hasJoined) this.#refusedAtUs.delete(lender.id);
      else this.#refusedAtUs.set(lender.id, ports.clock.nowUs());
      this.evaluate();
    });
  }

  /**
   * Whether the worker should be returned, because it has been idle for a long time or its machine is
   * stopping.
   */
  #isDue(worker: WorkerState, control: LoanControl): boolean {
    const { fleet, ports } = this.#options;
    if (!control.lenders().some(({ id }) => id === worker.lender?.id)) return true;
    if (!fleet.isIdle(worker.id) || !this.#usedAtUs.has(worker)) this.noteUsed(worker.id);
    return ports.clock.nowUs() - (this.#usedAtUs.get(worker) ?? 0) >= IDLE_MS * 1_000;
  }
}
