/**
 * Decides when an attempt is moved: restarted elsewhere because it, or a call beside it, keeps a worker's
 * thread from the others. A move does not count against the limit of attempts.
 */
import type { NodeId, SpaceId, WorkerId } from '@stormglass/core';
import { HELD_UP_MS, LONG_CALL_MS, OVERTIME_MS, SLICE_MS } from '../../limits.ts';
import type { Clock } from '../../ports/clock.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import { lostReason, type RestartReason } from '../../protocol/values/restart-reason.ts';
import type { ComputeHistory } from '../placement/compute-history.ts';
import type { Placements } from '../placement/placements.ts';
import { placementUnderWay } from '../state/attempt.ts';
import type { Invocation } from '../state/invocation.ts';
import { workersOf } from '../state/placement.ts';
import type { ComputingCall, Fleet, WorkerState } from '../workers/fleet.ts';
import type { Invocations, Move } from './invocations.ts';

export interface MovesOptions {
  readonly clock: Clock;
  readonly fleet: Fleet;
  readonly placements: Placements;
  readonly computeHistory: ComputeHistory;
  readonly invocations: Invocations;
  /** The set of blocked workers may have changed. */
  readonly onChange: () => void;
  /** A call keeps computing after its attempt has ended. Only ending its worker stops it. */
  readonly onOvertime: (worker: WorkerId, call: ComputingCall) => void;
}

type Computing = NonNullable<MessageOf<'scheduler.busy'>['computing']>;

export class Moves {
  readonly #options: MovesOptions;
  readonly #fleet: Fleet;
  readonly #invocations: Invocations;

  constructor(options: MovesOptions) {
    this.#options = options;
    this.#fleet = options.fleet;
    this.#invocations = options.invocations;
  }

  /** An executor has cut off a call at the end of its time slice. */
  onCutOff(message: MessageOf<'scheduler.restart'>): void {
    const invocation = this.#invocations.current(message);
    if (invocation === undefined) return;
    this.#noteComputing(invocation, message.node, LONG_CALL_MS);
    this.#cutOff(invocation, message.reason, message);
  }

  /** A worker's watchdog says which call, if any, blocks the thread that all its functions share. */
  onBusy({ worker, computing }: MessageOf<'scheduler.busy'>): void {
    const state = this.#fleet.worker(worker);
    if (state === undefined) return;
    this.#fleet.noteBusy(worker, this.#options.clock.nowUs());
    if (computing !== undefined) this.#onComputing(state, computing);
    else if (state.computing !== undefined) {
      this.#fleet.noteComputing(state, undefined);
      this.#invocations.beginWaiting();
      this.#options.onChange();
    }
  }

  onBulk(message: MessageOf<'scheduler.bulk'>): void {
    const invocation = this.#invocations.current(message);
    if (invocation === undefined) return;
    const { bulk, placer } = this.#options.placements;
    const { worker } = message;
    bulk.onReported(invocation, worker);
    for (const other of this.#invocations.inFlight()) {
      if (!bulk.isHeldUp(other, worker) || !placer.isSliceable(other.plan)) continue;
      const name =
        other.plan.space === invocation.plan.space ? invocation.plan.label : 'A function';
      const reason = lostReason(`${name} moves much data on ${worker}.`);
      this.#invocations.move(other, { reason });
    }
  }

  #onComputing(worker: WorkerState, computing: Computing): void {
    const { clock, onChange, onOvertime } = this.#options;
    const invocation = this.#invocations.get(computing.invocation);
    // The time slice will end the call, unless it is in an operation that cannot be interrupted.
    if (invocation?.isSliced === true && computing.forMs < 2 * SLICE_MS) return;
    if (invocation !== undefined) this.#noteComputing(invocation, computing.node, computing.forMs);
    const nowUs = clock.nowUs();
    const call = this.#callOf(worker, computing, nowUs);
    this.#fleet.noteComputing(worker, call);
    if (call.overSinceUs !== undefined && nowUs - call.overSinceUs >= OVERTIME_MS * 1_000) {
      onOvertime(worker.id, call);
      return;
    }
    if (!this.#cutOffIfLast(worker, call)) this.#moveFrom(worker, call);
    // A waiting invocation may have become due for a trial.
    this.#invocations.beginWaiting();
    onChange();
  }

  #callOf(worker: WorkerState, computing: Computing, nowUs: number): ComputingCall {
    const { invocation, attempt, node, function: name, forMs } = computing;
    const before = worker.computing;
    const isSame = before?.invocation === invocation && before.attempt === attempt;
    // An attempt that has moved may have begun here all the same. Its caller has done nothing wrong, so
    // it may finish while another worker is free.
    const isTolerated =
      this.#invocations.get(invocation) !== undefined &&
      this.#fleet.freeWorkers().some(({ id }) => id !== worker.id);
    const overSinceUs =
      isTolerated || this.#invocations.isAlive(invocation, attempt)
        ? undefined
        : ((isSame ? before.overSinceUs : undefined) ?? nowUs);
    const sinceUs = nowUs - forMs * 1_000;
    return { invocation, attempt, node, function: name, sinceUs, overSinceUs };
  }

  /** Records that the call of a node has blocked its thread for `forMs`. */
  #noteComputing(invocation: Invocation, node: NodeId, forMs: number): void {
    this.#invocations.noteComputed(invocation);
    const { dag, definitions } = invocation.plan;
    const name = dag.nodes.find((one) => one.id === node)?.function;
    const definition = name === undefined ? undefined : definitions.get(name);
    if (definition !== undefined)
      this.#options.computeHistory.noteLong(invocation, definition, forMs);
  }

  /**
   * Ends a time-sliced attempt that computes in many short turns, which no slice cuts off, once it has taken
   * the last worker that the pool may have.
   * @returns whether it was ended
   */
  #cutOffIfLast(worker: WorkerState, call: ComputingCall): boolean {
    const invocation = this.#slicedOf(call);
    const { mayGrow } = this.#options.placements.placer;
    if (invocation === undefined || this.#fleet.untaken > 0 || mayGrow) return false;
    // The call that began last has the least to lose.
    const isLater = ({ computing }: WorkerState): boolean =>
      computing !== undefined &&
      computing.sinceUs > call.sinceUs &&
      this.#slicedOf(computing) !== undefined;
    if (this.#fleet.workers().some(isLater)) return false;
    this.#fleet.noteComputing(worker, undefined);
    const cause = `${call.function} computes for long: it gets a worker of its own.`;
    this.#cutOff(invocation, lostReason(cause));
    return true;
  }

  /** The call's invocation, if it is in `main` and that attempt runs with a time slice. */
  #slicedOf(call: ComputingCall): Invocation | undefined {
    const invocation = this.#invocations.current(call);
    return invocation?.isSliced === true && invocation.plan.space === undefined
      ? invocation
      : undefined;
  }

  #cutOff(invocation: Invocation, reason: RestartReason, request?: Move['request']): void {
    this.#invocations.move(invocation, { reason, isCutOff: true, request });
    this.#moveLong(invocation.plan.space, reason);
  }

  /** Restarts the other time-sliced attempts that are now expected to be cut off too. */
  #moveLong(space: SpaceId | undefined, reason: RestartReason): void {
    const unnamed = lostReason('A function computes for long: it gets a worker of its own.');
    for (const invocation of this.#invocations.inFlight()) {
      const { plan, attempt } = invocation;
      if (placementUnderWay(attempt)?.sliceMs === undefined) continue;
      if (!this.#options.computeHistory.isLong(invocation)) continue;
      // In `main`, a call that computes in short turns may keep the worker that it has taken.
      if (plan.space === undefined && this.#isComputing(invocation)) continue;
      this.#invocations.move(invocation, { reason: plan.space === space ? reason : unnamed });
    }
  }

  /** Restarts elsewhere the attempts that a blocking call on this worker holds up. */
  #moveFrom({ id }: WorkerState, call: ComputingCall): void {
    const nowUs = this.#options.clock.nowUs();
    for (const invocation of this.#invocations.inFlight()) {
      const placement = placementUnderWay(invocation.attempt);
      if (placement === undefined || !workersOf(placement.schedule).includes(id)) continue;
      // A restart would repeat the writes of a flush.
      if (invocation.attempt.commits.hasFlushed || this.#isComputing(invocation)) continue;
      const hadBegun = call.sinceUs - placement.placedUs > LONG_CALL_MS * 1_000;
      if (hadBegun && nowUs - call.sinceUs <= HELD_UP_MS * 1_000) continue;
      const name = invocation.plan.space === undefined ? call.function : 'A function';
      const reason = lostReason(`${name} computes on ${id}, and nothing else runs there.`);
      this.#invocations.move(invocation, { reason });
    }
  }

  #isComputing({ id, attempt }: Invocation): boolean {
    return this.#fleet
      .workers()
      .some(
        ({ computing }) => computing?.invocation === id && computing.attempt === attempt.number,
      );
  }
}
