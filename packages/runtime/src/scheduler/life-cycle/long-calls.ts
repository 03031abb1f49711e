/**
 * The rules for calls that compute for long: which attempt needs a worker of its own, when a time-sliced one
 * is cut off, and which attempts move away from a blocked worker.
 */
import type { InFlightMap, InvocationId, NodeId, SpaceId, WorkerId } from '@stormglass/core';
import { HELD_UP_MS, LONG_CALL_MS, LONG_CALL_START_MS } from '../../limits.ts';
import type { Ports } from '../../ports/ports.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import { lostReason, type RestartReason } from '../../protocol/values/restart-reason.ts';
import type { ComputeHistory } from '../placement/compute-history.ts';
import type { ComputingCall, Fleet, WorkerState } from '../workers/fleet.ts';
import { type Invocation, isUnderWay, workersOf } from '../state/invocation.ts';
import type { Placer } from '../placement/placer.ts';

export interface LongCallsOptions {
  readonly ports: Ports;
  readonly fleet: Fleet;
  readonly placer: Placer;
  readonly computeHistory: ComputeHistory;
  readonly inFlight: Pick<InFlightMap<InvocationId, Invocation>, 'get' | 'values'>;
  /** Ends the invocation's attempt and begins the next one. */
  readonly restart: (
    invocation: Invocation,
    reason: RestartReason,
    participants: readonly string[],
  ) => void;
  /** A worker may have become free for waiting invocations. */
  readonly onRoom: () => void;
}

export class LongCalls {
  readonly #ports: Ports;
  readonly #fleet: Fleet;
  readonly #placer: Placer;
  readonly #computeHistory: ComputeHistory;
  readonly #inFlight: LongCallsOptions['inFlight'];
  readonly #restart: LongCallsOptions['restart'];
  readonly #onRoom: () => void;

  constructor(options: LongCallsOptions) {
    this.#ports = options.ports;
    this.#fleet = options.fleet;
    this.#placer = options.placer;
    this.#computeHistory = options.computeHistory;
    this.#inFlight = options.inFlight;
    this.#restart = options.restart;
    this.#onRoom = options.onRoom;
  }

  /** Whether the attempt needs a worker of its own. Instead of waiting for one, it may get a trial. */
  isExpected(invocation: Invocation, isWaiting: boolean): boolean {
    if (invocation.wasCutOff) return true;
    const { plan, attempt } = invocation;
    const isLastWorker = this.#fleet.untaken === 1;
    const isSliceable = this.#placer.isSliceable(plan);
    // Those that wait must not all begin at once, and nothing would cut off one without a time slice.
    const isCautious = isWaiting || (isLastWorker && !isSliceable);
    if (!this.#computeHistory.isLong(invocation, isCautious)) return false;
    const mayBeTried =
      isLastWorker &&
      isSliceable &&
      plan.space === undefined &&
      this.#fleet.load > 0 &&
      (attempt === 1 || !this.#placer.mayGrow);
    return !(mayBeTried && this.#computeHistory.takeTrial(invocation));
  }

  /** Counts an attempt without a time slice. A long one claims its workers until it computes. */
  hold(invocation: Invocation, workers: readonly WorkerId[]): void {
    invocation.holds = workers;
    for (const worker of workers) this.#fleet.hold(worker, invocation);
    if (!invocation.isLong) return;
    invocation.cancelClaimTimer = this.#ports.timers.after(LONG_CALL_START_MS, () => {
      for (const worker of workers) this.#fleet.endClaim(worker, invocation.id);
      this.#onRoom();
    });
  }

  /** Whether the invocation's current attempt has a time slice. */
  isSliced(id: InvocationId): boolean {
    return this.#inFlight.get(id)?.sliceMs !== undefined;
  }

  /** Records that the call of a node has blocked its thread for `forMs`, unless the invocation has ended. */
  noteComputing(id: InvocationId, node: NodeId, forMs: number): void {
    const invocation = this.#inFlight.get(id);
    if (invocation === undefined) return;
    invocation.hasComputed = true;
    const { dag, definitions } = invocation.plan;
    const name = dag.nodes.find((one) => one.id === node)?.function;
    const definition = name === undefined ? undefined : definitions.get(name);
    if (definition !== undefined) this.#computeHistory.noteLong(invocation, definition, forMs);
  }

  /** Restarts an attempt whose executor has cut off a call at the end of its time slice. */
  onCutOff(invocation: Invocation, message: MessageOf<'scheduler.restart'>): void {
    this.noteComputing(invocation.id, message.node, LONG_CALL_MS);
    this.#cutOff(invocation, message.reason, message.participants);
  }

  /**
   * Ends a time-sliced attempt that computes in many short turns, which no slice cuts off, once it has taken
   * the last worker that the pool may have.
   * @returns whether it was ended
   */
  cutOffIfLast(worker: WorkerState, call: ComputingCall): boolean {
    const invocation = this.#slicedOf(call);
    if (invocation === undefined || this.#fleet.untaken > 0 || this.#placer.mayGrow) return false;
    // The call that began last has the least to lose.
    const isLater = ({ computing }: WorkerState): boolean =>
      computing !== undefined &&
      computing.sinceUs > call.sinceUs &&
      this.#slicedOf(computing) !== undefined;
    if (this.#fleet.workers().some(isLater)) return false;
    this.#fleet.noteComputing(worker, undefined);
    const cause = `${call.function} computes for long: it gets a worker of its own.`;
    this.#cutOff(invocation, lostReason(cause), []);
    return true;
  }

  /** The call's invocation, if it is in `main` and that attempt runs with a time slice. */
  #slicedOf(call: ComputingCall): Invocation | undefined {
    const invocation = this.#inFlight.get(call.invocation);
    if (invocation?.attempt !== call.attempt || invocation.plan.space !== undefined)
      return undefined;
    return invocation.sliceMs !== undefined && isUnderWay(invocation) ? invocation : undefined;
  }

  #cutOff(invocation: Invocation, reason: RestartReason, participants: readonly string[]): void {
    invocation.moves += 1;
    invocation.wasCutOff = true;
    this.#restart(invocation, reason, participants);
    this.#moveLong(invocation.plan.space, reason);
  }

  /** Restarts the other time-sliced attempts that are now expected to be cut off too. */
  #moveLong(space: SpaceId | undefined, reason: RestartReason): void {
    const unnamed = lostReason('A function computes for long: it gets a worker of its own.');
    for (const invocation of [...this.#inFlight.values()]) {
      if (invocation.sliceMs === undefined || !isUnderWay(invocation)) continue;
      if (!this.#computeHistory.isLong(invocation)) continue;
      // In `main`, a call that computes in short turns may keep the worker that it has taken.
      const isInMain = invocation.plan.space === undefined;
      if (isInMain && this.#fleet.workers().some(computesFor(invocation))) continue;
      invocation.moves += 1;
      this.#restart(invocation, invocation.plan.space === space ? reason : unnamed, []);
    }
  }

  /** Restarts elsewhere the attempts that a blocking call on this worker holds up. */
  moveFrom(worker: WorkerState): void {
    const { computing } = worker;
    if (computing === undefined) return;
    const where = { fleet: this.#fleet, nowUs: this.#ports.clock.nowUs() };
    for (const invocation of [...this.#inFlight.values()]) {
      if (!isHeldUp(invocation, { ...worker, computing }, where)) continue;
      invocation.moves += 1;
      const name = invocation.plan.space === undefined ? computing.function : 'A function';
      const cause = `${name} computes on ${worker.id}, and nothing else runs there.`;
      this.#restart(invocation, lostReason(cause), []);
    }
  }
}

const computesFor =
  ({ id, attempt }: Invocation) =>
  ({ computing }: WorkerState): boolean =>
    computing?.invocation === id && computing.attempt === attempt;

/**
 * Whether the attempt should move because another call blocks one of its workers. An attempt stays if it is
 * computing itself, or if it has flushed, since a restart would repeat those writes.
 */
const isHeldUp = (
  invocation: Invocation,
  { id, computing }: WorkerState & { readonly computing: ComputingCall },
  { fleet, nowUs }: { readonly fleet: Fleet; readonly nowUs: number },
): boolean => {
  if (!isUnderWay(invocation) || invocation.flushes !== undefined) return false;
  if (!workersOf(invocation.schedule).includes(id)) return false;
  if (fleet.workers().some(computesFor(invocation))) return false;
  const hadBegun = computing.sinceUs - invocation.placedUs > LONG_CALL_MS * 1_000;
  return !hadBegun || nowUs - computing.sinceUs > HELD_UP_MS * 1_000;
};
