/**
 * Decides when an attempt is moved, which restarts it without counting against the attempt limit
 * (docs/internals/adr/0022-one-isolation-policy.md). An attempt moves if
 *
 * - it has exceeded its time slice, or its function has just done so in another attempt;
 * - it is about to have an effect, and could still be cut off by a time slice;
 * - a long or bulk call on the same worker is delaying it, and another worker is free.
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
  /** Called when the set of blocked workers may have changed. */
  readonly onChange: () => void;
  /**
   * Called when a call keeps computing after its attempt has ended. The only way to stop it is to end its
   * worker.
   */
  readonly onOvertime: (worker: WorkerId, call: ComputingCall) => void;
}

type Computing = NonNullable<MessageOf<'scheduler.busy'>['computing']>;

interface Movable {
  readonly invocation: Invocation;
  readonly placement: Placement;
  readonly workers: readonly WorkerId[];
}

/** Replaces a function's name in a restart cause when the function belongs to another space. */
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
   * Call when a function is about to flush, or to send a message or an unsafe request.
   * @returns whether the effect is allowed; if not, the attempt has ended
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

  /**
   * Call before placing the run of a streaming endpoint, so that the run does not have to move at its first
   * chunk.
   */
  expectStream(run: Pick<Invocation, 'plan' | 'request' | 'timeoutMs'>): void {
    const { plan, timeoutMs } = run;
    const untilUs = this.#options.clock.nowUs() + timeoutMs * 1_000;
    const definition = definitionAt(plan, plan.sinks[0] ?? '');
    // Only a function streams, not a sub-DAG.
    if (definition !== undefined) this.#withholdSlices(run, definition, untilUs);
  }

  /**
   * Exempts the function from time slicing permanently, and the run's other functions until `untilUs`.
   * @returns the restart reason for the moves that this causes
   */
  #withholdSlices(
    { plan, request }: Pick<Invocation, 'plan' | 'request'>,
    definition: FunctionDefinition,
    untilUs: number,
  ): () => RestartReason {
    const own = functionVersionId(definition);
    // A cut-off ends all calls in an isolate. Unless the space runs one invocation at a time, a cut-off in
    // any other function of the DAG could therefore restart this attempt, for as long as the attempt lasts.
    const exposed = plan.limits.isSerial && request.sharesTurn !== true ? [own] : plan.versionIds;
    const newly = exposed.filter((id) =>
      this.#options.history.withholdSlice(id, id === own ? Infinity : untilUs),
    );
    const reason = () =>
      lostReason(
        `${definition.name} flushes writes or sends requests, which would be repeated if it ` +
          'were interrupted. Runs that share a function with its run are restarted now, so ' +
          'that they are not interrupted later.',
      );
    if (newly.length > 0) this.#endSlices(newly, reason());
    return reason;
  }

  /**
   * Handles a report from a worker's watchdog on which call, if any, is blocking the worker's shared thread.
   */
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

  /**
   * Handles a worker's report of bulk work. Small attempts that were placed there just before the report move
   * to a worker without bulk work.
   */
  onBulk(message: MessageOf<'scheduler.bulk'>): void {
    const culprit = this.#invocations.current(message);
    if (culprit === undefined) return;
    const { placer, clock } = this.#options;
    const { worker } = message;
    const nowUs = clock.nowUs();
    placer.bulk.onReported(culprit, worker);
    // This machine's workers cannot take over calls from a worker that another machine has lent.
    if (this.#fleet.worker(worker)?.lender !== undefined) return;
    for (const { invocation, placement, workers } of this.#movable()) {
      if (!workers.includes(worker) || nowUs - placement.placedUs >= BULK_NEIGHBOUR_MS * 1_000)
        continue;
      if (placer.bulk.has(invocation) || placement.isUntried || placement.isAlone) continue;
      if (this.#fleet.freeWorkers().every((other) => hasBulkWork(other, nowUs))) return;
      const name = isSameSpace(invocation, culprit) ? culprit.plan.label : UNNAMED;
      this.#invocations.move(invocation, {
        reason: lostReason(`${name} transfers a lot of data on ${worker}.`),
      });
    }
  }

  /**
   * Yields the attempts that are in progress and have had no effect. Each is checked lazily, just before it
   * is yielded.
   */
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
   * attempt began. We cannot know whether the worker has processed that cancellation yet, but a new attempt
   * is sure to start after it.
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
    // An attempt that was moved away may have started on this worker anyway. Its caller is not at fault, so
    // the call may finish as long as another worker is free.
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
   * Ends a time-sliced attempt that has taken the last worker of a pool that cannot grow. This catches calls
   * that compute in many short bursts, none of which exceeds the time slice.
   * @returns whether the attempt was ended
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
    const cause = `${call.function} computes for a long time, so it gets a worker of its own.`;
    this.#cutOff(invocation, lostReason(cause));
    return true;
  }

  /** The call's invocation, if that attempt runs with a time slice. */
  #slicedOf(call: ComputingCall): Invocation | undefined {
    const invocation = this.#invocations.current(call);
    return invocation?.isolation.isSliced === true ? invocation : undefined;
  }

  /** Moves the attempt, along with other time-sliced attempts that are now expected to be cut off too. */
  #cutOff(culprit: Invocation, reason: RestartReason, request?: Move['request']): void {
    this.#invocations.move(culprit, { reason, isCutOff: true, request });
    const unnamed = lostReason(
      `${UNNAMED} computes for a long time, so it gets a worker of its own.`,
    );
    for (const { invocation, placement } of this.#movable()) {
      if (placement.sliceMs === undefined || !this.#options.history.isLong(invocation)) continue;
      // A call that computes in short bursts may keep the worker that it has taken.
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

  /**
   * Whether a move would discard a lot of waiting or work, or would merely put the attempt among other long
   * attempts.
   */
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

/**
 * Whether the attempt can have an effect without moving, because it has already had one or was placed for
 * streaming.
 */
const isUnsliced = ({ attempt, request }: Invocation, { sliceMs }: Placement): boolean =>
  attempt.hasEffects || (isLive(request.stream) && sliceMs === undefined);

const isSameSpace = ({ plan }: Invocation, other: Invocation | undefined): boolean =>
  other !== undefined && other.plan.space === plan.space;
