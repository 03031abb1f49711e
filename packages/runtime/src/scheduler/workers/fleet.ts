/**
 * The scheduler's view of workers and executors: their reports, which may be stale, and its own count of
 * placed nodes.
 */
import {
  type ExecutorId,
  type FunctionDefinition,
  functionVersionId,
  type InvocationId,
  type Key,
  type Labels,
  type MachineId,
  type NodeId,
  qualify,
  type WorkerId,
} from '@stormglass/core';
import { BUSY_REPORT_TTL_MS } from '../../limits.ts';
import { SendWindow } from './send-window.ts';

export interface UtilisationReport {
  /** Share of time, 0 to 1. */
  readonly utilisation: number;
  /** When the report arrived, in microseconds since the cluster started. */
  readonly atUs: number;
}

export interface ExecutorState {
  readonly id: ExecutorId;
  readonly worker: WorkerId;
  /** The send window of the executor's worker. */
  readonly window: SendWindow;
  /** Nodes placed here whose invocations are not over. */
  load: number;
  /** The latest utilisation report. */
  report: UtilisationReport | undefined;
  /** `name@version` of the definitions that were sent there. */
  readonly definitions: Set<string>;
  /** Names of functions that ran on its worker, whose executors share the isolates and this set. */
  readonly warm: Set<string>;
}

/** A call that blocks its worker's thread. */
export interface ComputingCall {
  readonly invocation: InvocationId;
  readonly attempt: number;
  readonly node: NodeId;
  readonly function: string;
  /** Microseconds since the cluster started. */
  readonly sinceUs: number;
  /** When the call was first seen computing after its attempt had ended. */
  readonly overSinceUs: number | undefined;
}

/** Keeps other attempts off a worker. */
interface Reservation {
  readonly invocation: InvocationId;
  /** Microseconds since the cluster started. */
  readonly sinceUs: number;
}

/** Another machine, which lends workers for the functions that need its labels. */
export interface Lender {
  readonly id: MachineId;
  readonly labels: Labels;
}

export interface WorkerState {
  readonly id: WorkerId;
  /** Present if the worker runs on another machine. It then takes only the functions that need it. */
  readonly lender: Lender | undefined;
  /** The pool policy added the worker and may remove it. */
  readonly isExtra: boolean;
  isDraining: boolean;
  /** The worker has recently missed a probe. */
  isSuspect: boolean;
  /** When the worker last reported running user code, in microseconds since the cluster started. */
  busyAtUs: number;
  computing: ComputingCall | undefined;
  reservation: Reservation | undefined;
  readonly window: SendWindow;
  /** The number of attempts here that have no time slice. */
  unsliced: number;
  /** Function version → the value of `Fleet.slicedStops` when a time-sliced attempt of it was last stopped here. */
  readonly slicedStops: Map<string, number>;
  /** Attempts with a bulk call here, and until when the last one keeps the cache busy. */
  bulkAttempts: number;
  bulkUntilUs: number;
  readonly executors: readonly ExecutorState[];
  readonly keys: Set<Key>;
}

/** The workers and executors available for placement, cached per revision. */
interface Availability {
  readonly revision: number;
  readonly isTaken: boolean;
  /** The number of unblocked workers, including suspected ones. */
  readonly untaken: number;
  readonly workers: readonly WorkerState[];
  readonly executors: readonly ExecutorState[];
}

export class Fleet {
  /** Grows when the availability or warmth of executors changes, which invalidates cached placements. */
  revision = 0;
  /** Nodes placed on all executors whose invocations are not over. */
  load = 0;
  /** Counts the time-sliced attempts that were stopped before their end. */
  slicedStops = 0;
  readonly #workers = new Map<WorkerId, WorkerState>();
  /** The workers that other machines have lent. */
  readonly #lent = new Map<WorkerId, WorkerState>();
  readonly #executors = new Map<ExecutorId, ExecutorState>();
  #availability: Availability = {
    revision: -1,
    isTaken: false,
    untaken: 0,
    workers: [],
    executors: [],
  };

  join(worker: WorkerId, executors: readonly ExecutorId[], isExtra = false, lender?: Lender): void {
    this.leave(worker);
    const window = new SendWindow();
    const warm = new Set<string>();
    const states = executors.map((id) => ({
      id,
      worker,
      window,
      load: 0,
      report: undefined,
      definitions: new Set<string>(),
      warm,
    }));
    const joined: WorkerState = {
      id: worker,
      lender,
      isExtra,
      isDraining: false,
      isSuspect: false,
      busyAtUs: -Infinity,
      computing: undefined,
      reservation: undefined,
      window,
      unsliced: 0,
      slicedStops: new Map(),
      bulkAttempts: 0,
      bulkUntilUs: 0,
      executors: states,
      keys: new Set(),
    };
    this.#workers.set(worker, joined);
    if (lender !== undefined) this.#lent.set(worker, joined);
    for (const state of states) this.#executors.set(state.id, state);
    this.revision += 1;
  }

  leave(worker: WorkerId): void {
    for (const { id, load } of this.#workers.get(worker)?.executors ?? []) {
      this.#executors.delete(id);
      this.load -= load;
    }
    this.revision += 1;
    this.#workers.delete(worker);
    this.#lent.delete(worker);
  }

  drain(worker: WorkerId): void {
    const state = this.#workers.get(worker);
    if (state !== undefined) state.isDraining = true;
    this.revision += 1;
  }

  /** Records that the executor is about to run these functions, and returns those that it must be sent. */
  takeUnsent(
    executor: ExecutorState,
    definitions: Iterable<FunctionDefinition>,
  ): FunctionDefinition[] {
    const unsent: FunctionDefinition[] = [];
    for (const definition of definitions) {
      this.warm(executor, qualify(definition.space, definition.name));
      const version = functionVersionId(definition);
      if (executor.definitions.has(version)) continue;
      executor.definitions.add(version);
      unsent.push(definition);
    }
    return unsent;
  }

  /** Definitions were lost on the way: send all of them again. */
  forgetDefinitions(executor: ExecutorId): void {
    this.#executors.get(executor)?.definitions.clear();
  }

  /** Records that no executor has this version of the function any more. */
  evict(versionId: string): void {
    for (const { definitions } of this.#executors.values()) definitions.delete(versionId);
    for (const { slicedStops } of this.#workers.values()) slicedStops.delete(versionId);
  }

  /** Records that no executor has a warm isolate for the function any more. */
  forgetWarm(name: string): void {
    for (const { warm } of this.#executors.values()) warm.delete(name);
  }

  suspect(worker: WorkerId, isSuspect: boolean): void {
    const state = this.#workers.get(worker);
    if (state !== undefined) state.isSuspect = isSuspect;
    this.revision += 1;
  }

  noteBusy(worker: WorkerId, atUs: number): void {
    const state = this.#workers.get(worker);
    if (state !== undefined) state.busyAtUs = atUs;
  }

  /** Records which call, if any, is blocking the worker's thread. A blocked worker gets no new attempts. */
  noteComputing(worker: WorkerState, computing: ComputingCall | undefined): void {
    if ((worker.computing === undefined) !== (computing === undefined)) this.revision += 1;
    worker.computing = computing;
  }

  /** The invocation has finished, so none of its calls blocks a worker any more. */
  noteDone(invocation: InvocationId): void {
    for (const worker of this.#workers.values()) {
      if (worker.computing?.invocation === invocation) this.noteComputing(worker, undefined);
    }
  }

  addUnsliced(worker: WorkerId, attempts: number): void {
    const state = this.#workers.get(worker);
    // The attempt may have been placed on an earlier incarnation of this worker.
    if (state !== undefined) state.unsliced = Math.max(0, state.unsliced + attempts);
  }

  /**
   * Records that a time-sliced attempt was cancelled. Its workers may still cut it off until they receive the
   * cancellation.
   */
  noteSlicedStop(workers: readonly WorkerId[], versionIds: readonly string[]): void {
    this.slicedStops += 1;
    for (const worker of workers) {
      for (const id of versionIds) this.#workers.get(worker)?.slicedStops.set(id, this.slicedStops);
    }
  }

  reserve(worker: WorkerId, reservation: Reservation): void {
    const state = this.#workers.get(worker);
    if (state !== undefined) state.reservation = reservation;
    this.revision += 1;
  }

  /** Ends the invocation's reservation of the worker, if it has one. */
  endReservation(worker: WorkerId, invocation: InvocationId): void {
    const state = this.#workers.get(worker);
    // The thread is reported free before the result arrives, so the next long call may be here already.
    if (state?.reservation?.invocation !== invocation) return;
    state.reservation = undefined;
    this.revision += 1;
  }

  /** The number of this machine's own workers. */
  get size(): number {
    return this.#workers.size - this.#lent.size;
  }

  lentWorkers(): readonly WorkerState[] {
    return [...this.#lent.values()];
  }

  workers(): readonly WorkerState[] {
    return [...this.#workers.values()];
  }

  /** Whether a call blocks any worker, or is expected to. */
  get isTaken(): boolean {
    return this.#currentAvailability().isTaken;
  }

  /** This machine's own workers that new invocations may use. */
  freeWorkers(): readonly WorkerState[] {
    return this.#currentAvailability().workers;
  }

  /** Whether one of this machine's own workers could be sent an attempt. */
  get hasRoom(): boolean {
    return this.freeWorkers().some(hasRoom);
  }

  /** The number of workers, lent ones included. */
  get total(): number {
    return this.#workers.size;
  }

  /** The number of unblocked workers. Unlike `freeWorkers`, it always includes suspected ones. */
  get untaken(): number {
    return this.#currentAvailability().untaken;
  }

  loadOf({ executors }: WorkerState): number {
    return executors.reduce((sum, { load }) => sum + load, 0);
  }

  /** Whether the worker of this executor runs user code or transfers much data, so that it may not answer. */
  isBusy(executor: ExecutorId, nowUs: number): boolean {
    return this.wasBusyAfter(executor, nowUs - BUSY_REPORT_TTL_MS * 1_000);
  }

  /** Whether the executor's worker has reported running user code since `sinceUs`. */
  wasBusyAfter(executor: ExecutorId, sinceUs: number): boolean {
    const worker = this.#executors.get(executor)?.worker;
    const state = worker === undefined ? undefined : this.#workers.get(worker);
    return state !== undefined && state.busyAtUs > sinceUs;
  }

  addLoad(executor: ExecutorState, nodes: number): void {
    // The nodes may have been placed on an earlier incarnation of this executor.
    const after = Math.max(0, executor.load + nodes);
    this.load += after - executor.load;
    executor.load = after;
  }

  reported(executor: ExecutorId, report: UtilisationReport): void {
    const state = this.#executors.get(executor);
    if (state !== undefined) state.report = report;
  }

  /** Records that the executor has a warm isolate for the function. */
  warm(executor: ExecutorState, name: string): void {
    if (executor.warm.has(name)) return;
    executor.warm.add(name);
    this.revision += 1;
  }

  /** The mean of the last reports of this machine's own executors. */
  utilisation(): number {
    const own = [...this.#executors.values()].filter(({ worker }) => !this.#lent.has(worker));
    const sum = own.reduce((total, { report }) => total + (report?.utilisation ?? 0), 0);
    return sum / Math.max(1, own.length);
  }

  workerIds(): WorkerId[] {
    return [...this.#workers.keys()];
  }

  worker(id: WorkerId): WorkerState | undefined {
    return this.#workers.get(id);
  }

  executor(id: ExecutorId): ExecutorState | undefined {
    return this.#executors.get(id);
  }

  /** Executors that new invocations may use, in the order their workers joined. */
  candidates(): readonly ExecutorState[] {
    return this.#currentAvailability().executors;
  }

  #currentAvailability(): Availability {
    if (this.#availability.revision === this.revision) return this.#availability;
    const open = [...this.#workers.values()].filter(
      ({ isDraining, lender }) => !isDraining && lender === undefined,
    );
    const untaken = open.filter((worker) => !isTaken(worker));
    const trusted = untaken.filter(({ isSuspect }) => !isSuspect);
    const free = trusted.length > 0 ? trusted : untaken;
    this.#availability = {
      revision: this.revision,
      isTaken: untaken.length < open.length || this.#lent.values().some(isTaken),
      untaken: untaken.length,
      workers: free,
      executors: free.flatMap(({ executors }) => executors),
    };
    return this.#availability;
  }

  /** Whether nothing placed on the worker is still running. */
  isIdle(worker: WorkerId): boolean {
    return this.#workers.get(worker)?.executors.every(({ load }) => load === 0) ?? true;
  }
}

export const hasRoom = ({ window }: WorkerState | ExecutorState): boolean => window.hasRoom;

export const isTaken = ({ computing, reservation }: WorkerState): boolean =>
  computing !== undefined || reservation !== undefined;
