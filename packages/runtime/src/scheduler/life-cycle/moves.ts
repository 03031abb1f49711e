/**
 * Decides when an attempt is moved, which restarts it without counting against the limit of attempts
 * (docs/internals/adr/0022-one-isolation-policy.md). An attempt moves if
 *
 * - it has exceeded its time slice, or its function has just done so in another attempt;
 * - it is about to have an effect, and a cut-off could still end it;
 * - a long or a bulk call beside it holds it up, and another worker is free.
 *
 * An attempt that has had an effect is never moved.
 */
import {
  type FunctionDefinition,
  functionVersionId,
  type InvocationId,
  type NodeId,
  type WorkerId,
} from '@stormglass/core';
import {
  BULK_NEIGHBOUR_MS,
  HELD_UP_MS,
  LONG_CALL_MS,
  OVERTIME_MS,
  SLICE_MS,
  WINDOW_MS,
} from '../../limits.ts';
import type { Clock } from '../../ports/clock.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import { lostReason, type RestartReason } from '../../protocol/values/restart-reason.ts';
import { isLive } from '../../protocol/values/outbound.ts';
import { hasBulkWork } from '../placement/bulk-calls.ts';
import type { FunctionHistory } from '../placement/function-history.ts';
import type { Placer } from '../placement/placer.ts';
import { definitionAt } from '../registry/plan.ts';
import { placementInProgress } from '../state/attempt.ts';
import type { Invocation } from '../state/invocation.ts';
import { deadlineUsOf } from '../state/run-time.ts';
import { type Placement, workersOf } from '../state/placement.ts';
import type { ComputingCall, Fleet, WorkerState } from '../workers/fleet.ts';
import type { Invocations, Move } from './invocations.ts';

export interface MovesOptions {
  readonly clock: Clock;
  readonly fleet: Fleet;
  readonly placer: Placer;
  readonly history: FunctionHistory;
  readonly invocations: Invocations;
  /** The set of blocked workers may have changed. */
  readonly onChange: () => void;
  /** A call keeps computing after its attempt has ended. Only ending its worker stops it. */
  readonly onOvertime: (worker: WorkerId, call: ComputingCall) => void;
}

type Computing = NonNullable<MessageOf<'scheduler.busy'>['computing']>;

interface Movable {
  readonly invocation: Invocation;
  readonly placement: Placement;
  readonly workers: readonly WorkerId[];
}

/** Appears in a cause for a function of another space. */
const UNNAMED = 'A function';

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

  /**
   * A call is about to flush, or to send a message or a request that may change something.
   * @returns whether it may; if not, its attempt has ended
   */
  allowEffect(call: {
    readonly invocation: InvocationId;
    readonly attempt: number;
    readonly node: NodeId;
  }): boolean {
    const invocation = this.#invocations.current(call);
    const definition = invocation && definitionAt(invocation.plan, call.node);
    if (invocation === undefined || definition === undefined) return false;
    const reason = this.#withholdSlices(invocation, definition, deadlineUsOf(invocation));
    if (this.#invocations.current(call) !== undefined && this.#mayBeCutOffBeside(invocation))
      this.#invocations.move(invocation, { reason: reason() });
    if (this.#invocations.current(call) === undefined) return false;
    this.#invocations.noteEffect(invocation);
    return true;
  }

  /** Call before a run whose endpoint streams is placed, so that its first chunk need not move it. */
  expectStream(run: Pick<Invocation, 'plan' | 'request' | 'timeoutMs'>): void {
    const { plan, timeoutMs } = run;
    const untilUs = this.#options.clock.nowUs() + timeoutMs * 1_000;
    const definition = definitionAt(plan, plan.sinks[0] ?? '');
    // Only a function streams, not a sub-DAG.
    if (definition !== undefined) this.#withholdSlices(run, definition, untilUs);
  }

  /**
   * Gives the function no time slice any more, and the others of its run none until `untilUs`.
   * @returns the reason of the moves that this causes
   */
  #withholdSlices(
    { plan, request }: Pick<Invocation, 'plan' | 'request'>,
    definition: FunctionDefinition,
    untilUs: number,
  ): () => RestartReason {
    const own = functionVersionId(definition);
    // A cut-off ends all calls in an isolate. Unless the space runs one invocation at a time, a call of any
    // other function of the DAG could restart this attempt that way, for as long as that may last.
    const exposed = plan.limits.isSerial && request.sharesTurn !== true ? [own] : plan.versionIds;
    const newly = exposed.filter((id) =>
      this.#options.history.withholdSlice(id, id === own ? Infinity : untilUs),
    );
    const reason = () =>
      lostReason(
        `${definition.name} flushes writes or sends requests, which an interruption would repeat. Runs that share a function with its run restart, so that they are not interrupted later.`,
      );
    if (newly.length > 0) this.#endSlices(newly, reason());
    return reason;
  }

  /** A worker's watchdog says which call, if any, blocks the thread that all its functions share. */
  onBusy({ worker, computing }: MessageOf<'scheduler.busy'>): void {
    const state = this.#fleet.worker(worker);
    if (state === undefined) return;
    this.#fleet.noteBusy(worker, this.#options.clock.nowUs());
    if (computing !== undefined) this.#onComputing(state, computing);
    else if (state.computing !== undefined) {
      this.#fleet.noteComputing(state, undefined);
      this.onWorkerFree();
    }
  }

  /** A worker has joined or become free. Attempts that had nowhere better to go may move now. */
  onWorkerFree(): void {
    for (const worker of this.#fleet.isTaken ? this.#fleet.workers() : []) {
      if (worker.computing !== undefined) this.#moveFrom(worker, worker.computing);
    }
    this.#invocations.queue.dispatch();
    // Invocations that are still waiting may need another worker.
    this.#options.onChange();
  }

  /** Small attempts that were placed on the worker just before the report go to one without bulk work. */
  onBulk(message: MessageOf<'scheduler.bulk'>): void {
    const culprit = this.#invocations.current(message);
    if (culprit === undefined) return;
    const { placer, clock } = this.#options;
    const { worker } = message;
    const nowUs = clock.nowUs();
    placer.bulk.onReported(culprit, worker);
    // This machine's workers cannot take the calls of a lent one.
    if (this.#fleet.worker(worker)?.lender !== undefined) return;
    for (const { invocation, placement, workers } of this.#movable()) {
      if (!workers.includes(worker) || nowUs - placement.placedUs >= BULK_NEIGHBOUR_MS * 1_000)
        continue;
      if (placer.bulk.has(invocation) || placement.isUntried || placement.isAlone) continue;
      if (this.#fleet.freeWorkers().every((other) => hasBulkWork(other, nowUs))) return;
      const name = isSameSpace(invocation, culprit) ? culprit.plan.label : UNNAMED;
      this.#invocations.move(invocation, {
        reason: lostReason(`${name} moves much data on ${worker}.`),
      });
    }
  }

  /** The attempts that are in progress and have had no effect. Each is checked only when its turn comes. */
  *#movable(): Generator<Movable> {
    for (const invocation of this.#invocations.inFlight()) {
      const placement = placementInProgress(invocation.attempt);
      if (placement === undefined || invocation.attempt.hasEffects) continue;
      yield { invocation, placement, workers: workersOf(placement.schedule) };
    }
  }

  /**
   * Moves the time-sliced attempts of these function versions. Their other attempts on the same workers move
   * too, because a cut-off may have ended them already.
   */
  #endSlices(versionIds: readonly string[], reason: RestartReason): void {
    const usesIt = ({ invocation }: Movable): boolean =>
      invocation.plan.versionIds.some((id) => versionIds.includes(id));
    const sliced = this.#movable().filter(
      (one) => usesIt(one) && one.placement.sliceMs !== undefined,
    );
    const unsafe = new Set(sliced.flatMap(({ workers }) => workers));
    const moving = this.#movable().filter(
      (movable) =>
        usesIt(movable) &&
        !isUnsliced(movable.invocation, movable.placement) &&
        movable.workers.some((worker) => unsafe.has(worker)),
    );
    this.#invocations.moveTogether(
      moving.map(({ invocation }) => invocation),
      reason,
    );
  }

  /**
   * Whether a time-sliced call that may share an isolate with this attempt has been cancelled since the
   * attempt began. Nothing tells whether the worker has read that cancel yet. A new attempt starts behind it.
   */
  #mayBeCutOffBeside(invocation: Invocation): boolean {
    const { attempt, plan } = invocation;
    const placement = placementInProgress(attempt);
    if (placement === undefined || isUnsliced(invocation, placement)) return false;
    return workersOf(placement.schedule).some((worker) => {
      const stops = this.#fleet.worker(worker)?.slicedStops;
      return plan.versionIds.some((id) => (stops?.get(id) ?? 0) > placement.slicedStops);
    });
  }

  #onComputing(worker: WorkerState, computing: Computing): void {
    const { clock, onChange, onOvertime } = this.#options;
    const invocation = this.#invocations.get(computing.invocation);
    // The time slice will end the call, unless it is in an operation that cannot be interrupted.
    if (invocation?.isolation.isSliced === true && computing.forMs < 2 * SLICE_MS) return;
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
    this.#invocations.queue.dispatch();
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
    const definition = definitionAt(invocation.plan, node);
    if (definition !== undefined)
      this.#options.history.noteLong(invocation, functionVersionId(definition), forMs);
    this.#invocations.noteComputed(invocation, forMs);
  }

  /**
   * Ends a time-sliced attempt that computes in many short turns, which no slice cuts off, once it has taken
   * the last worker that the pool may have.
   * @returns whether it was ended
   */
  #cutOffIfLast(worker: WorkerState, call: ComputingCall): boolean {
    const invocation = this.#slicedOf(call);
    const { mayGrow } = this.#options.placer;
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

  /** The call's invocation, if that attempt runs with a time slice. */
  #slicedOf(call: ComputingCall): Invocation | undefined {
    const invocation = this.#invocations.current(call);
    return invocation?.isolation.isSliced === true ? invocation : undefined;
  }

  /** Moves the attempt, and the other time-sliced ones that are now expected to be cut off too. */
  #cutOff(culprit: Invocation, reason: RestartReason, request?: Move['request']): void {
    this.#invocations.move(culprit, { reason, isCutOff: true, request });
    const unnamed = lostReason(`${UNNAMED} computes for long: it gets a worker of its own.`);
    for (const { invocation, placement } of this.#movable()) {
      if (placement.sliceMs === undefined || !this.#options.history.isLong(invocation)) continue;
      // A call that computes in short turns may keep the worker that it has taken.
      if (this.#isComputing(invocation)) continue;
      this.#invocations.move(invocation, {
        reason: isSameSpace(invocation, culprit) ? reason : unnamed,
      });
    }
  }

  /** Moves the attempts that a blocking call on this worker holds up, if another worker is free. */
  #moveFrom({ id, lender }: WorkerState, call: ComputingCall): void {
    const { clock } = this.#options;
    const isHeldUp = clock.nowUs() - call.sinceUs > HELD_UP_MS * 1_000;
    // Only a waiting invocation makes the scheduler borrow another worker.
    if (lender === undefined && this.#fleet.untaken === 0) return;
    const culprit = this.#invocations.get(call.invocation);
    for (const { invocation, placement, workers } of this.#movable()) {
      if (!workers.includes(id) || this.#isComputing(invocation)) continue;
      if (!isHeldUp && this.#losesByMove(invocation, placement, call)) continue;
      const name = isSameSpace(invocation, culprit) ? call.function : UNNAMED;
      const reason = lostReason(`${name} computes on ${id}, and nothing else runs there.`);
      this.#invocations.move(invocation, { reason });
    }
  }

  /** Whether a move would throw away much waiting or work, or only put the attempt among other long ones. */
  #losesByMove(invocation: Invocation, { placedUs }: Placement, call: ComputingCall): boolean {
    if (call.sinceUs - placedUs > LONG_CALL_MS * 1_000) return true;
    const { workMs, isPaced, backlog } = this.#invocations.queue.functionQueueOf(invocation);
    return workMs >= WINDOW_MS && (isPaced || backlog !== undefined);
  }

  #isComputing({ id, attempt }: Invocation): boolean {
    return this.#fleet
      .workers()
      .some(
        ({ computing }) => computing?.invocation === id && computing.attempt === attempt.number,
      );
  }
}

/** Whether an effect is no reason to move the attempt: it has had one, or was placed in order to stream. */
const isUnsliced = ({ attempt, request }: Invocation, { sliceMs }: Placement): boolean =>
  attempt.hasEffects || (isLive(request.stream) && sliceMs === undefined);

const isSameSpace = ({ plan }: Invocation, other: Invocation | undefined): boolean =>
  other !== undefined && other.plan.space === plan.space;
