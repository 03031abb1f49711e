/**
 * Drives the life cycle of invocations: begin an attempt, process its reports, restart it after a loss or a
 * conflict, commit, and answer. This is the only file that changes an invocation or the state of an attempt
 * (`state/attempt.ts`). The other components only read them and call back into this class.
 */
import {
  assert,
  type AttemptId,
  attemptIdOf,
  type CacheId,
  type Capsule,
  type Dependencies,
  type Failure,
  type FunctionDefinition,
  groundsOf,
  hasChanges,
  InFlightMap,
  type InvocationId,
  invocationOf,
  joinDependencies,
  type Key,
  type MergedSessions,
  must,
  NO_DEPENDENCIES,
  type NodeId,
  type Schedule,
  type Session,
  type SpaceId,
  versionsToValidate,
  type WorkerId,
} from '@stormglass/core';
import {
  ENDED_ATTEMPTS_MAX,
  LOCK_FREE_RESTARTS_MAX,
  LOCK_PROBE_MS,
  WAIT_STALL_MS,
} from '../../limits.ts';
import { RecentSet } from '../../messaging/recent-set.ts';
import type { Ports } from '../../ports/ports.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import type { Conflict } from '../../protocol/values/conflict.ts';
import type { EarlyValues } from '../../protocol/values/early-values.ts';
import { isPlatformFault } from '../../protocol/values/failure.ts';
import { joinPaths } from '../../protocol/values/path-time.ts';
import type { InvocationAnswer } from '../../protocol/values/request-identity.ts';
import { lostReason, type RestartReason } from '../../protocol/values/restart-reason.ts';
import { mayReadEarly } from '../commit/early-reads.ts';
import type { RunLocks } from '../commit/run-locks.ts';
import type { Placer } from '../placement/placer.ts';
import type { FunctionQueue } from '../queue/function-queue.ts';
import type { RunQueue } from '../queue/run-queue.ts';
import {
  type Attempt,
  attemptAfter,
  type AttemptState,
  isDecided,
  isInProgress,
  placementInProgress,
  scheduleOf,
  processPauseUsOf,
  WAITING,
} from '../state/attempt.ts';
import {
  afterEarlyRestart,
  afterLoss,
  afterRefusedMerge,
  afterSideBySide,
  afterStaleAttempt,
  isSequential,
  type LostValidations,
  withoutLocks,
} from '../state/contention.ts';
import {
  afterExternalEffect,
  brokenBy,
  type ExternalEffect,
  failureAfter,
  isTransient,
  keepsLocks,
  mayRestart,
} from '../state/external-effects.ts';
import {
  hasBegun,
  type Invocation,
  type InvocationTerms,
  isUnrecorded,
} from '../state/invocation.ts';
import {
  afterComputing,
  afterCrash,
  afterMove,
  afterPlacement,
  lastAttemptOf,
} from '../state/isolation.ts';
import { type Placement, workersOf } from '../state/placement.ts';
import { type Restart, RESTART_RULES, type RestartRule } from '../state/restarts.ts';
import {
  afterPause,
  afterPlaced,
  afterQueued,
  afterRestart,
  deadlineUsOf,
  hasTimeForTwoAttempts,
} from '../state/run-time.ts';
import { ProcessPauses } from '../state/process-pauses.ts';
import type { Fleet } from '../workers/fleet.ts';
import { type AdmissionOptions, entryOf, overloaded, refuse } from './admission.ts';
import { failureOfLastAttempt, remainderWithout, sendLost } from './after-loss.ts';
import type { Loss } from './attempt-gate.ts';
import { dropsWrites, failureOfMissingId, warnOfDrop } from './error-responses.ts';
import { type Gate, isExternalEffect } from './gate.ts';
import { type Judgement, judgeTimeout, type Occasion } from './judge-timeout.ts';
import { timeFactsOf, timeoutDetail } from './late-runs.ts';
import {
  causeOfConflict,
  causeOfPolling,
  causeOfSideBySide,
  causeOfStaleRead,
  failureOfLosses,
  isLateForLocks,
  lateForLocks,
  reasonOfHeldEffect,
  refusedEvent,
  stillSideBySide,
} from './lost-validations.ts';
import { ParkedRuns } from './parked-runs.ts';
import { closeParts, type InvocationsOptions, makeParts, type Parts } from './parts.ts';
import { SpaceTurns } from './space-turns.ts';
import { afterShield } from './pending-cancellation.ts';
import { type CommitWay, commitWayOf, type Verdict, verdictOf } from './verdict.ts';
import type { CommitsOptions } from '../commit/commits.ts';
import { isSafeRequest } from '../../protocol/values/outbound.ts';

type Writable<Fields> = { -readonly [Name in keyof Fields]: Fields[Name] };

/** A writable view of an invocation. Outside this file its fields are read-only. */
interface Owned extends Writable<Invocation> {
  attempt: Writable<Attempt>;
}

/** Output that an attempt asks to release: a flush, a message to another function, a request or a chunk. */
export type Leaving = MessageOf<'scheduler.flush' | 'scheduler.effect' | 'scheduler.outbound'>;

const isReplayedSend = (ask: MessageOf<'scheduler.outbound'>['ask']): boolean =>
  ask.type === 'replay' &&
  (ask.step.type === 'send' || (ask.step.type === 'fetch' && !isSafeRequest(ask.step.request)));

const writesOrSends = (message: Leaving): boolean =>
  message.type === 'scheduler.outbound'
    ? (message.ask.type === 'fetch' && isExternalEffect(message)) || isReplayedSend(message.ask)
    : message.type === 'scheduler.effect' || hasChanges(message.session);

const ENDED: AttemptState = { status: 'ended' };
const CANCELLED: Failure = { type: 'cancelled', detail: 'The invocation was cancelled.' };

const FAILED_AHEAD: Restart = {
  cause: 'interference',
  reason: lostReason(
    'It failed before it held its locks, after reading values that may not be durable.',
  ),
};

/** The id used to detect duplicates. Each resend of an accepted invocation counts as a new request. */
const requestIdOf = ({ invocation, isAccepted, earlier }: Invocation['request']): string =>
  isAccepted === true ? `${invocation}#${earlier?.attempts ?? 0}` : invocation;

/** A restart that keeps one run from blocking or interrupting others. */
export interface Move {
  readonly reason: RestartReason;
  /** The attempt has exceeded its time slice. */
  readonly isCutOff?: boolean;
  /** The executor's restart request, if the executor asked for the move. */
  readonly request?:
    | { readonly node: NodeId; readonly participants: readonly CacheId[] }
    | undefined;
}

export class Invocations {
  /** The invocations that wait for a worker. Call its `dispatch` when a worker has joined or become free. */
  readonly queue: RunQueue;
  readonly gate: Gate;
  readonly locks: RunLocks;
  readonly #options: InvocationsOptions;
  readonly #ports: Ports;
  readonly #fleet: Fleet;
  readonly #placer: Placer;
  readonly #parts: Parts;
  readonly #admissionOptions: AdmissionOptions;
  readonly #turns = new SpaceTurns();
  readonly #inFlight = new InFlightMap<InvocationId, Owned>();
  /** Recently ended invocations, to ignore duplicate requests. */
  readonly #ended = new RecentSet(ENDED_ATTEMPTS_MAX);
  readonly #parked = new ParkedRuns();
  #completed = 0;

  constructor(options: InvocationsOptions) {
    this.#options = options;
    this.#ports = options.ports;
    this.#fleet = options.fleet;
    this.#placer = options.placer;
    this.#parts = makeParts(options, {
      get: (id) => this.#inFlight.get(id),
      knows: this.knows.bind(this),
      inFlight: () => this.#inFlight.values(),
      mayCommit: this.#mayCommit.bind(this),
      begin: this.#begin.bind(this),
      restart: this.#restart.bind(this),
      runInSequence: this.#runInSequence.bind(this),
      noteExternalEffect: this.#noteExternalEffect.bind(this),
      reject: this.#reject.bind(this),
      onRefused: this.#onRefused.bind(this),
      onStale: this.#onStale.bind(this),
      onPolled: this.#onPolled.bind(this),
      onReadsEnded: this.#forgetLocks.bind(this),
      onLostAtGate: this.#onLostAtGate.bind(this),
      onEarlyDurable: this.#require.bind(this),
      dropPrediction: this.#dropPrediction.bind(this),
      onDeadline: this.#onDeadline.bind(this),
      succeed: this.#succeed.bind(this),
      fail: this.#fail.bind(this),
      endAsEarlier: this.#endAsEarlier.bind(this),
    });
    this.queue = this.#parts.queue;
    this.gate = this.#parts.gate;
    this.locks = this.#parts.locks;
    this.#admissionOptions = { ...options, queue: this.queue, place: this.#place.bind(this) };
  }

  close(): void {
    closeParts(this.#parts);
  }

  // Read-only queries for the other components.

  /** The number of invocations in progress, including waiting ones. */
  get running(): number {
    return this.#inFlight.size;
  }

  get completed(): number {
    return this.#completed;
  }

  inFlight(): readonly Invocation[] {
    return [...this.#inFlight.values()];
  }

  get(id: InvocationId): Invocation | undefined {
    return this.#inFlight.get(id);
  }

  /** Returns the invocation if the message belongs to its current attempt and that attempt is in progress. */
  current(message: {
    readonly invocation: InvocationId;
    readonly attempt: number;
  }): Invocation | undefined {
    const invocation = this.#inFlight.get(message.invocation);
    return invocation?.attempt.number === message.attempt && isInProgress(invocation.attempt)
      ? invocation
      : undefined;
  }

  /** Whether the invocation is in progress or has recently ended. */
  knows(id: InvocationId): boolean {
    return this.#inFlight.has(id) || this.#ended.has(id);
  }

  isDuplicate(request: Invocation['request']): boolean {
    return this.#inFlight.has(request.invocation) || this.#ended.has(requestIdOf(request));
  }

  /** Whether the attempt is still running or committing. */
  isAlive(invocation: InvocationId, attempt: number): boolean {
    return this.#inFlight.get(invocation)?.attempt.number === attempt;
  }

  isQueueFull(space: SpaceId | undefined): boolean {
    return this.#turns.isFull(space);
  }

  #mayCommit(id: AttemptId): boolean {
    const invocation = this.#inFlight.get(invocationOf(id));
    if (invocation === undefined || invocation.attempt.state.status === 'ended') return false;
    return attemptIdOf({ invocation: invocation.id, attempt: invocation.attempt.number }) === id;
  }

  // From waiting to running.

  /** Starts or queues the invocation, or refuses it if there is no room. */
  take(request: MessageOf<'scheduler.invoke'>, terms: InvocationTerms): void {
    const entry = entryOf(request, terms, this.running, this.#admissionOptions);
    if (entry.type === 'refuse') {
      refuse(
        request,
        this.#parts.advice.explain(entry.failure, terms.plan),
        this.#ports,
        entry.reason,
      );
      this.#failWaiting(entry.excess, () => entry.failure);
      return;
    }
    const { invocation, functionQueue, placement } = entry;
    this.#inFlight.set(invocation.id, invocation);
    this.#parts.retired.onTaken(invocation);
    functionQueue.inProgress += 1;
    this.#parts.watch.begin(invocation);
    if (!this.#turns.enter(invocation)) return;
    if (placement === undefined) this.#begin(invocation);
    else this.#start(invocation, functionQueue, placement);
  }

  /** Fails the waiting invocations that need labels that no remaining machine has. */
  failUnplaceable(): void {
    this.#failWaiting(this.queue.calls(), ({ plan }) => this.#placer.remote.refusalOf(plan));
  }

  #failWaiting(
    invocations: readonly Invocation[],
    failureOf: (invocation: Invocation) => Failure | undefined,
  ): void {
    const failing = invocations.flatMap((invocation) => {
      const failure = failureOf(invocation);
      return failure === undefined ? [] : [{ invocation, failure }];
    });
    // Dequeue them all first, because ending an invocation tries to place those that are still queued.
    for (const { invocation } of failing) this.queue.delete(invocation);
    for (const { invocation, failure } of failing) this.#fail(invocation, failure);
  }

  /** Places the attempt and starts it. If no worker is available, the attempt waits in the queue. */
  #begin(invocation: Owned): void {
    if (this.#isPausedFor(invocation)) {
      this.#park(invocation, this.#ports.clock.nowUs());
      return;
    }
    const predicted = this.#parts.predictions.enter(invocation);
    if (predicted !== undefined) {
      this.queue.delete(invocation);
      invocation.time = afterPlaced(invocation.time, this.#ports.clock.nowUs());
      invocation.contention = { ...invocation.contention, lost: predicted };
      this.#beginWithLocks(invocation, predicted);
      return;
    }
    const functionQueue = this.queue.functionQueueOf(invocation);
    const placement = this.#place(invocation, functionQueue);
    if (placement !== undefined) this.#start(invocation, functionQueue, placement);
    else if (!this.queue.has(invocation)) this.#wait(invocation);
  }

  #place(invocation: Invocation, functionQueue: FunctionQueue): Placement | undefined {
    const { plan, attempt, contention } = invocation;
    const nowMs = this.#ports.clock.nowUs() / 1_000;
    if (functionQueue.isHeldByStorage(nowMs)) return undefined;
    if (this.#parts.predictions.isQueueFull(invocation)) {
      functionQueue.noteHeldByLocks(nowMs);
      return undefined;
    }
    // Only first attempts are held back. A later attempt may hold locks that the calls in progress are
    // waiting for.
    const isNewPython =
      plan.python !== 'none' && attempt.number === 1 && contention.lost === undefined;
    if (isNewPython && functionQueue.isHeldByPython(Math.max(1, this.#fleet.size)))
      return undefined;
    return this.#placer.place(invocation, this.queue.has(invocation), functionQueue);
  }

  /** @param predecessor the attempt that this attempt follows in a convoy */
  #start(
    invocation: Owned,
    functionQueue: FunctionQueue,
    placement: Placement,
    predecessor?: AttemptId,
  ): void {
    const { attempt, plan, conflictKeys } = invocation;
    const { schedule, sliceMs, placedUs } = placement;
    functionQueue.onBegun(attempt, placement);
    if (plan.python !== 'none') functionQueue.enterPython(attempt);
    this.queue.delete(invocation);
    invocation.time = afterPlaced(invocation.time, placedUs);
    attempt.state = { status: conflictKeys.size > 0 ? 'pinning' : 'running', placement };
    attempt.processPauses = new ProcessPauses(this.#ports);
    invocation.isolation = afterPlacement(invocation.isolation, sliceMs !== undefined);
    invocation.workers =
      attempt.number === 1 ? workersOf(schedule) : cachesOf(schedule, invocation.workers);
    const hasLocks = invocation.contention.lost !== undefined && this.locks.has(invocation.id);
    if (hasLocks && predecessor === undefined) this.#parts.watch.begin(invocation, LOCK_PROBE_MS);
    // The running time counts from here, which brings the deadline forward.
    else if (Number.isFinite(plan.limits.runningMs) || functionQueue.isAccepted)
      this.#parts.watch.begin(invocation);
    this.#parts.dispatcher.announce(invocation, placement, this.#parts.advice.takeWait(invocation));
    if (conflictKeys.size > 0) this.#parts.dispatcher.pin(invocation, placement);
    else if (invocation.contention.lost === undefined)
      this.#parts.dispatcher.start(invocation, placement, {});
    else {
      const early = this.#parts.early.valuesOf(invocation);
      const convoyKeys = this.#parts.convoys.keysOf(invocation);
      this.#parts.dispatcher.start(invocation, placement, { early, convoyKeys, predecessor });
      this.#startBehind(invocation);
    }
  }

  /** Starts the run that is directly behind `before` in the lock queue, if it may follow in a convoy. */
  #startBehind(before: Invocation): void {
    const next: Owned | undefined = this.#parts.convoys.nextOf(before);
    const { state, number: attempt } = before.attempt;
    if (next === undefined || state.status !== 'running') return;
    const functionQueue = this.queue.functionQueueOf(next);
    const nowUs = this.#ports.clock.nowUs();
    if (functionQueue.isHeldByStorage(nowUs / 1_000)) return;
    const placement = this.#placer.placeBehind(next, state.placement, functionQueue);
    if (placement === undefined) return;
    next.time = afterQueued(next.time, placement.placedUs);
    this.#parts.early.beginAhead(next);
    this.#start(next, functionQueue, placement, attemptIdOf({ invocation: before.id, attempt }));
  }

  #wait(invocation: Invocation): void {
    const refusal = this.#placer.remote.refusalOf(invocation.plan);
    if (refusal !== undefined) this.#fail(invocation, refusal);
    else {
      this.queue.add(invocation);
      this.#options.onWaiting();
    }
  }

  /** Starts the attempt once its conflicting keys are pinned. */
  onPinned({ session, failure, restart }: MessageOf<'cache.get-result'>): void {
    const invocation: Owned | undefined = this.current(session);
    if (invocation?.attempt.state.status !== 'pinning') return;
    const { placement } = invocation.attempt.state;
    if (failure !== undefined) this.#fail(invocation, failure);
    else if (restart !== undefined)
      this.#restart(invocation, {
        cause: 'conflict',
        reason: restart,
        participants: session.participants,
      });
    else {
      invocation.attempt.state = { status: 'running', placement };
      this.#parts.dispatcher.start(invocation, placement, { pinned: session });
    }
  }

  // Pausing for a compaction.

  /**
   * Keeps attempts from beginning until {@link resume}. The timeouts of waiting invocations are suspended.
   */
  pause(): void {
    this.#parked.pause();
    const invocations = [...this.#inFlight.values()].filter((one) => this.#isPausedFor(one));
    // Stop waiting for locks. A lock grant carries versions, which are not valid across a compaction.
    for (const { attempt } of invocations)
      if (attempt.state.status === 'locking') attempt.state = WAITING;
    for (const invocation of invocations) {
      this.gate.unlock(invocation);
      if (invocation.attempt.state.status === 'waiting')
        this.#park(invocation, this.#ports.clock.nowUs());
    }
  }

  /**
   * Whether a compaction has to wait for the run's end. The run has sent a request that rests on its locks.
   * Without them, its next attempt could read other values, and would stop at a different request.
   */
  delaysCompaction(invocation: Invocation): boolean {
    const { id, externalEffects } = invocation;
    // A run that has been spared may since have committed or responded, so an interruption would now fail it.
    if (!mayRestart(externalEffects)) return this.#parked.wasSpared(invocation);
    return externalEffects.senders !== undefined && this.locks.has(id);
  }

  #isPausedFor(invocation: Invocation): boolean {
    return this.#parked.isPaused && !this.delaysCompaction(invocation);
  }

  /** Stops the attempts that are in progress. They count toward neither the attempt limit nor the timeout. */
  interrupt(): void {
    const reason = lostReason('The cluster was compacted.');
    for (const invocation of [...this.#inFlight.values()])
      if (this.delaysCompaction(invocation)) this.#parked.spare(invocation);
      else if (isInProgress(invocation.attempt))
        this.#replace(invocation, { cause: 'compaction', reason })?.();
  }

  resume(): void {
    const parked: readonly (readonly [Owned, number])[] = this.#parked.release();
    for (const [invocation, sinceUs] of parked) {
      invocation.time = afterPause(invocation.time, sinceUs, this.#ports.clock.nowUs());
      // Drop the minimum versions. No compacted value covers a clock from before the compaction, although
      // every value is at least that new.
      invocation.minimumVersions = NO_DEPENDENCIES;
      this.#parts.early.forget(invocation);
      this.#parts.watch.begin(invocation);
    }
    for (const [invocation] of parked) {
      const isDue =
        invocation.attempt.state.status === 'waiting' && !this.#turns.isQueued(invocation);
      if (isDue) this.#begin(invocation);
    }
  }

  #park(invocation: Owned, sinceUs: number): void {
    // A run may have taken locks since the pause began. Others that delay the compaction may need them.
    this.gate.unlock(invocation);
    this.queue.delete(invocation);
    this.#parts.watch.end(invocation);
    this.#parked.add(invocation, sinceUs);
  }

  // While an attempt runs.

  onStarted(message: MessageOf<'scheduler.started'>): void {
    const invocation = this.current(message);
    if (invocation === undefined) return;
    const functionQueue = this.queue.functionQueueOf(invocation);
    if (message.earlyVersions !== undefined)
      this.#parts.early.onReported(invocation, message.earlyVersions);
    else if (message.isWaiting === true) functionQueue.onWaiting(invocation.attempt);
    else {
      functionQueue.onSuspended();
      this.#fleet.executor(message.executor)?.window.acknowledge(invocation.attempt);
    }
    this.queue.dispatch();
  }

  onProgress(message: MessageOf<'scheduler.progress'>): void {
    const invocation: Owned | undefined = this.current(message);
    if (invocation === undefined) return;
    const { attempt } = invocation;
    const { executor, stalledUs = 0, totalStalledUs = 0, leftUs } = message;
    if (leftUs !== undefined && invocation.request.isAccepted === true) {
      const lagUs = this.#ports.clock.nowUs() + leftUs - deadlineUsOf(invocation);
      if (lagUs >= WAIT_STALL_MS * 1_000) attempt.processPauses?.noteLag(lagUs);
    }
    attempt.stalledUs = Math.max(attempt.stalledUs, stalledUs);
    attempt.totalStalledUs = Math.max(attempt.totalStalledUs, totalStalledUs);
    if (message.waitsOutside === true)
      this.queue.functionQueueOf(invocation).onWaitsOutside(attempt);
    // Acknowledge the attempt here too, in case its `scheduler.started` message was lost.
    this.#fleet.executor(executor)?.window.acknowledge(attempt);
    this.#parts.watch.onProgress(invocation, message);
    this.queue.dispatch();
  }

  /**
   * The single entry point for all output of an attempt, which ensures that nothing leaves before the values
   * that the attempt has read are durable. Call only once it is clear that the attempt need not move first.
   */
  onLeaving(message: Leaving): void {
    const invocation = this.current(message);
    if (invocation === undefined) return;
    const waitsOutside = message.type === 'scheduler.outbound';
    if (waitsOutside) this.queue.functionQueueOf(invocation).onWaitsOutside(invocation.attempt);
    if (!this.#parts.early.holds(invocation, () => this.onLeaving(message)))
      this.#letOut(invocation, message);
    if (waitsOutside) this.queue.dispatch();
  }

  #letOut(invocation: Invocation, message: Leaving): void {
    assert(
      !this.#parts.early.has(invocation),
      'output leaves only after its early values are durable',
    );
    const missingId = failureOfMissingId(invocation);
    if (missingId !== undefined && writesOrSends(message)) {
      this.#fail(invocation, missingId);
      return;
    }
    switch (message.type) {
      case 'scheduler.flush':
        if ((message.isCommit ?? message.isForResponse) === true)
          this.#settlePrediction(invocation, versionsToValidate(message.session));
        this.gate.onFlush(invocation, message);
        break;
      case 'scheduler.outbound':
        if (isExternalEffect(message)) this.#settlePrediction(invocation, message.basis?.validated);
        this.gate.onOutbound(invocation, message);
        break;
      case 'scheduler.effect':
        if (message.basis !== undefined)
          this.#settlePrediction(invocation, message.basis.validated);
        this.gate.onEffect(invocation, message);
        break;
    }
  }

  #noteExternalEffect(invocation: Owned, effect: ExternalEffect): void {
    invocation.externalEffects = afterExternalEffect(invocation.externalEffects, effect);
    if (effect.kind === 'commit') invocation.contention = withoutLocks(invocation.contention);
  }

  /** Records that a call of the invocation has blocked a worker's thread. */
  noteComputed(invocation: Owned, forMs: number): void {
    this.queue.functionQueueOf(invocation).onComputing(forMs);
    invocation.isolation = afterComputing(invocation.isolation);
  }

  /** Replaces the plan when the invocation starts to use more functions through `cloud.invoke`. */
  replacePlan(invocation: Owned, plan: Invocation['plan']): void {
    invocation.plan = plan;
  }

  /** Records an effect. From now on, moving the attempt would repeat that effect. */
  noteEffect(invocation: Owned): void {
    invocation.attempt.hasEffects = true;
    this.#noteExternalEffect(invocation, { kind: 'effect' });
  }

  // From running to committing.

  onSink(message: MessageOf<'scheduler.sink'>): void {
    const invocation = this.current(message);
    if (invocation === undefined || invocation.attempt.results.has(message.node)) return;
    this.#noteResult(invocation, message);
    const worker = scheduleOf(invocation.attempt).get(message.node)?.worker;
    if (worker !== undefined) this.#placer.bulk.onResult(invocation, worker, message.value);
    const failure = invocation.attempt.results.addSink(message, this.#parts.merging);
    if (failure === undefined) this.#commitIfComplete(invocation);
    else this.#fail(invocation, failure);
    this.queue.dispatch();
  }

  #noteResult(
    { attempt }: Owned,
    { node, time, nodeTimes }: MessageOf<'scheduler.sink' | 'scheduler.failed'>,
  ): void {
    const worker = scheduleOf(attempt).get(node)?.worker;
    if (worker !== undefined) this.#fleet.worker(worker)?.window.acknowledge(attempt);
    attempt.time = joinPaths(attempt.time, time);
    if (nodeTimes !== undefined) attempt.nodeTimes = [...(attempt.nodeTimes ?? []), ...nodeTimes];
  }

  onSession(message: MessageOf<'scheduler.session'>): void {
    const invocation = this.current(message);
    if (invocation === undefined) return;
    invocation.attempt.results.addFullSession(message, this.#parts.merging);
    this.#commitIfComplete(invocation);
  }

  #commitIfComplete(invocation: Owned): void {
    const { attempt } = invocation;
    const placement = placementInProgress(attempt);
    if (placement === undefined || !attempt.results.hasAllSinks) return;
    if (this.#defersResult(invocation, () => this.#commitIfComplete(invocation))) return;
    const awaited = attempt.results.awaited();
    const lost = awaited.find((node) => !placement.schedule.has(node));
    if (lost !== undefined) {
      const reason = lostReason(`The session state of ${lost} was lost with its worker.`);
      this.#restart(invocation, { cause: 'loss', reason });
    }
    if (awaited.length > 0) return;
    if (attempt.results.isLarge) attempt.state = { status: 'merging', placement };
    attempt.results.merge(this.#parts.merging, (merged) =>
      this.#commit(invocation, placement, merged),
    );
  }

  #defersResult(invocation: Invocation, again: () => void): boolean {
    return this.#parts.early.defers(invocation, again) || this.gate.defersResult(invocation, again);
  }

  #commit(invocation: Owned, placement: Placement, merged: MergedSessions): void {
    const { session } = merged;
    if (session.watched !== undefined) {
      invocation.attempt.watched = session.watched;
      invocation.attempt.grounds = groundsOf(session);
    }
    invocation.hasMadeCalls = true;
    const verdict = verdictOf(invocation, merged);
    if (verdict.type !== 'commit') {
      this.#reject(invocation, verdict, session);
      return;
    }
    const { attempt, request } = invocation;
    const { early, predictions, shared, advice } = this.#parts;
    predictions.onResult(invocation, () => versionsToValidate(session), session.writes);
    const contended = invocation.contention.lost?.key;
    if (
      contended !== undefined &&
      (session.reads.has(contended) || session.validated?.has(contended) === true) &&
      !shared.has(invocation, contended)
    )
      advice.onResult(invocation, contended, session.writes.has(contended));
    const way = commitWayOf(invocation, this.locks.has(invocation.id));
    const isKept = way.type !== 'dry-run' && way.type !== 'drop';
    const saves = isKept && (hasChanges(session) || request.identity !== undefined);
    const functionQueue = this.queue.functionQueueOf(invocation);
    attempt.state = { status: 'committing', placement };
    functionQueue.onResult(attempt.time, saves);
    if (saves) {
      attempt.committingUs = this.#ports.clock.nowUs();
      functionQueue.enterStorage(attempt);
    }
    const end = (): void => this.#endBy(way, invocation, session);
    const isValidated = way.type === 'commit' && early.areValidatedBy(invocation, session);
    if (isValidated || !early.holds(invocation, end)) end();
  }

  #endBy(way: CommitWay, invocation: Invocation, session: Session): void {
    const { commits, rendezvous } = this.#parts;
    if (way.type === 'commit') commits.take(invocation, session);
    else if (way.type === 'lock')
      this.gate.lockForCommit(invocation, session, () => commits.take(invocation, session));
    else if (way.type === 'together')
      rendezvous.arrive(way.others, () => commits.take(invocation, session));
    else if (way.type === 'drop') this.#drop(invocation, session);
    else {
      // The receipts of a replay say which of its steps have not been dropped.
      const isStanding = invocation.request.replay !== undefined && !dropsWrites(invocation);
      commits.whenCommitted(invocation, session, () =>
        this.#endUncommitted(invocation, session, isStanding ? session : undefined),
      );
    }
  }

  #reject(invocation: Invocation, verdict: Verdict, session: Session): void {
    if (verdict.type === 'restart')
      this.#restart(invocation, {
        cause: 'conflict',
        reason: verdict.reason,
        participants: session.participants,
      });
    else if (verdict.type === 'run-in-sequence') this.#runInSequence(invocation, verdict.key);
    else if (verdict.type === 'fail') this.#fail(invocation, verdict.failure);
    else if (verdict.type === 'fail-if-valid')
      this.#failIfValid(invocation, versionsToValidate(session), verdict.failure);
  }

  // From one attempt to the next.

  onRestart(message: MessageOf<'scheduler.restart'>): void {
    if (message.unknownTo !== undefined) this.#fleet.forgetDefinitions(message.unknownTo);
    const invocation: Owned | undefined = this.current(message);
    if (invocation === undefined) return;
    invocation.attempt.stoppedBy = message.node;
    const { reason, participants } = message;
    this.#restart(invocation, { cause: 'loss', reason, participants });
  }

  onDrawn(id: InvocationId): void {
    const invocation = this.#inFlight.get(id);
    if (invocation !== undefined) invocation.usedSeed = true;
  }

  onResponseTaken(message: MessageOf<'scheduler.outbound-taken'>): void {
    const invocation = this.current(message);
    const reason = lostReason(
      "Two of its calls made identical requests, and one call received the other call's response.",
    );
    if (invocation !== undefined) this.#restart(invocation, { cause: 'interference', reason });
  }

  onTimedOut(message: MessageOf<'scheduler.timed-out'>): void {
    const invocation = this.current(message);
    if (invocation === undefined) return;
    const { from, request } = message;
    const judged = this.#judge(invocation, { kind: 'call', report: message });
    if (judged.type === 'run-again')
      this.#restart(invocation, { cause: 'excuse', reason: lostReason(judged.cause) });
    else if (judged.type === 'fail') this.end(invocation.id, judged.failure);
    else this.#ports.transport.send(from, { type: 'executor.timeout-stands', request });
  }

  #onDeadline(invocation: Invocation): void {
    const judged = this.#judge(invocation, { kind: 'deadline' });
    if (judged.type === 'run-again')
      this.#restart(invocation, { cause: 'excuse', reason: lostReason(judged.cause) });
    // `#fail` classifies the timeout again, since it may first have to wait for a commit.
    else
      this.#fail(invocation, { type: 'timeout', detail: timeoutDetail(invocation, this.#options) });
  }

  #judge(invocation: Invocation, occasion: Occasion): Judgement {
    return judgeTimeout(invocation.time, timeFactsOf(invocation, occasion, this.#options));
  }

  #runInSequence(invocation: Owned, key: Key): void {
    if (isSequential(invocation.contention)) this.#fail(invocation, stillSideBySide(key));
    else {
      invocation.contention = afterSideBySide(invocation.contention, key);
      const reason = lostReason(causeOfSideBySide(key));
      this.#restart(invocation, { cause: 'interference', reason });
    }
  }

  /**
   * Restarts an attempt that lost its validation. The next attempt begins once the run holds the locks on its
   * keys.
   */
  #onRefused(invocation: Owned, conflict: Conflict, seen: Dependencies): void {
    if (invocation.request.trace) this.#ports.events.emit(refusedEvent(invocation, conflict, seen));
    const { contention, externalEffects } = invocation;
    // A merge that held its lock for a whole attempt would have the other merges refused, which would then
    // take the lock too, and runs that never conflict would keep running one at a time.
    const isUnreadMerge = !seen.has(conflict.key) && conflict.rangeLocks === undefined;
    const needsNoLocks =
      contention.lost === undefined && mayRestart(externalEffects) && !keepsLocks(externalEffects);
    const mayLoseAgain =
      (contention.refusedMerges ?? 0) < LOCK_FREE_RESTARTS_MAX &&
      hasTimeForTwoAttempts(invocation, this.#ports.clock.nowUs());
    if (isUnreadMerge && needsNoLocks && mayLoseAgain) {
      invocation.contention = afterRefusedMerge(contention, conflict.key);
      this.#restart(invocation, {
        cause: 'validation',
        reason: lostReason(causeOfConflict(conflict)),
      });
      return;
    }
    const keys = [...seen.keys(), ...(conflict.rangeLocks ?? [])];
    invocation.contention = afterLoss(invocation.contention, conflict.key, keys);
    const remedy = mayRestart(invocation.externalEffects)
      ? ''
      : ' If it polls or streams, call cloud.commit() after the loop, and then read what its write depends on.';
    this.#onLostValidation(
      invocation,
      causeOfConflict(conflict) + remedy,
      keepsLocks(invocation.externalEffects),
    );
  }

  /** Restarts an attempt that writes nothing with newer versions, at first without locks. */
  #onStale(
    invocation: Owned,
    { conflict, seen, newer }: Parameters<CommitsOptions['onStale']>[1],
  ): void {
    const { lost, staleAttempts = 0 } = invocation.contention;
    const isPatient =
      staleAttempts < LOCK_FREE_RESTARTS_MAX && (lost === undefined || lost.isPredicted === true);
    invocation.contention = afterStaleAttempt(invocation.contention);
    if (!isPatient) {
      this.#onRefused(invocation, conflict, seen);
      return;
    }
    if (invocation.request.trace) this.#ports.events.emit(refusedEvent(invocation, conflict, seen));
    this.#require(invocation, newer);
    this.#restart(invocation, {
      cause: 'interference',
      reason: lostReason(causeOfStaleRead(conflict)),
    });
  }

  #onPolled(invocation: Owned, conflict: Conflict): void {
    if (conflict.rangeLocks === undefined)
      this.#require(invocation, new Map([[conflict.key, conflict.found]]));
    this.#restart(invocation, {
      cause: 'interference',
      reason: lostReason(causeOfPolling(conflict)),
    });
  }

  #forgetLocks(invocation: Owned): void {
    invocation.contention = withoutLocks(invocation.contention);
    this.#parts.predictions.leave(invocation);
    this.#parts.convoys.leave(invocation);
  }

  #onLostAtGate(invocation: Owned, { before, keys, conflict }: Loss): void {
    const reason = reasonOfHeldEffect(conflict);
    if (!mayRestart(invocation.externalEffects)) {
      this.#fail(
        invocation,
        brokenBy(invocation.externalEffects, `It could not send ${before}: ${reason}.`),
      );
      return;
    }
    const key = conflict?.key ?? must(keys[0], 'a key was to be locked');
    const contention = afterLoss(invocation.contention, key, keys, true);
    invocation.contention = contention;
    const hasAll = [...contention.lost.keys].every((lostKey) =>
      this.locks.holds(invocation.id, lostKey),
    );
    const cause = `It restarted before it sent ${before}: ${reason}.`;
    this.#onLostValidation(invocation, cause, hasAll || keepsLocks(invocation.externalEffects));
  }

  /** @param isLocked whether the run keeps its locks across the restart */
  #onLostValidation(invocation: Owned, cause: string, isLocked: boolean): void {
    const lost = must(invocation.contention.lost, 'the run has lost');
    const { predictions, shared } = this.#parts;
    // Predict no locks for keys that are only read, or later readers would wait without need.
    const keys = new Set(lost.keys.values().filter((key) => !shared.has(invocation, key)));
    if (
      invocation.contention.staleAttempts === undefined &&
      keys.size > 0 &&
      !shared.has(invocation, lost.key)
    )
      predictions.onLost(invocation, { ...lost, keys });
    const failure = failureOfLosses(invocation, lost);
    const reason = lostReason(cause);
    if (failure !== undefined) this.#fail(invocation, failure);
    else this.#restart(invocation, { cause: 'validation', reason, keepsLocks: isLocked });
  }

  /**
   * Begins the next attempt. A run that has lost a validation and holds no locks first waits for them.
   * @param takesLocks request locks even if the run already holds some
   */
  #beginAgain(invocation: Owned, takesLocks = false): void {
    assert(
      mayRestart(invocation.externalEffects),
      'no attempt begins after a response or a commit',
    );
    const { lost } = invocation.contention;
    const hasLocks = !takesLocks && this.locks.has(invocation.id);
    if (lost === undefined || this.#isPausedFor(invocation) || hasLocks) this.#begin(invocation);
    else this.#beginWithLocks(invocation, lost);
  }

  #beginWithLocks(invocation: Owned, lost: LostValidations): void {
    invocation.attempt.state = { status: 'locking' };
    this.#parts.advice.factsOf(invocation).sinceUs = this.#ports.clock.nowUs();
    this.#parts.watch.begin(invocation);
    // Restarting an attempt with early values releases its locks. A run that has kept its locks must not lose
    // them, so it does not read early.
    const readsEarly =
      mayReadEarly(invocation) && !this.locks.has(invocation.id) && lost.isReleasedAtOnce !== true;
    const before = this.#parts.convoys.enter(invocation, lost.keys, readsEarly);
    this.locks.take(invocation, lost.keys, readsEarly, (versions, early) =>
      this.#onLocked(invocation, lost, versions, early),
    );
    if (before !== undefined) this.#startBehind(before);
  }

  #onLocked(
    invocation: Owned,
    lost: LostValidations,
    versions: Dependencies,
    values: EarlyValues,
  ): void {
    const { early, predictions, watch } = this.#parts;
    if (lost.isReleasedAtOnce === true) {
      this.locks.release(invocation.id);
      this.#forgetLocks(invocation);
      this.#beginAfterLocking(invocation);
      return;
    }
    const nowUs = this.#ports.clock.nowUs();
    predictions.onLocked(invocation, lost.keys);
    this.#require(invocation, versions);
    if (early.isAhead(invocation)) {
      if (!invocation.attempt.results.hasAllSinks) watch.begin(invocation, LOCK_PROBE_MS);
      early.onWaitEnded(invocation);
    } else if (isLateForLocks(invocation, nowUs))
      this.#fail(invocation, lateForLocks(lost, invocation.timeoutMs));
    else {
      early.begin(invocation, values);
      this.#beginAfterLocking(invocation);
    }
  }

  #beginAfterLocking(invocation: Owned): void {
    invocation.attempt.state = WAITING;
    invocation.time = afterQueued(invocation.time, this.#ports.clock.nowUs());
    this.#begin(invocation);
  }

  /** Requires the run's later attempts to read at least these versions, which are durable. */
  #require(invocation: Owned, versions: Dependencies): void {
    invocation.minimumVersions = joinDependencies(invocation.minimumVersions, versions);
  }

  /**
   * Call before an external effect. A run keeps its locks after such an effect, so predicted locks are given
   * up now unless the effect depends on them.
   */
  #settlePrediction(invocation: Owned, validated: Dependencies | undefined): void {
    const { lost } = invocation.contention;
    if (lost?.isPredicted !== true) return;
    if (lost.keys.values().some((key) => validated?.has(key) === true))
      invocation.contention = { ...invocation.contention, lost: { ...lost, isPredicted: false } };
    else this.#parts.predictions.giveUp(invocation);
  }

  #dropPrediction(invocation: Owned): void {
    invocation.contention = withoutLocks(invocation.contention);
    this.gate.unlock(invocation);
    if (invocation.attempt.state.status === 'locking') this.#beginAfterLocking(invocation);
    this.queue.dispatch();
  }

  /**
   * Restarts an attempt that `moves.ts` wants to place elsewhere. It does not count toward the attempt limit.
   */
  move(invocation: Owned, { reason, isCutOff, request }: Move): void {
    if (request !== undefined) invocation.attempt.stoppedBy = request.node;
    const participants = request?.participants;
    this.#restart(invocation, { cause: 'move', reason, participants, isCutOff });
  }

  /**
   * Stops all these attempts before beginning any replacement, so that new calls never run beside old calls.
   */
  moveTogether(invocations: Iterable<Owned>, reason: RestartReason): void {
    const begins = Array.from(invocations, (one) => this.#replace(one, { cause: 'move', reason }));
    for (const begin of begins) begin?.();
    this.queue.dispatch();
  }

  onWorkerLost({ worker, failedCall, isCrash }: MessageOf<'scheduler.worker'>): void {
    this.queue.noteWorkerLost();
    for (const invocation of [...this.#inFlight.values()]) {
      const { id, attempt } = invocation;
      const placement = placementInProgress(attempt);
      if (placement === undefined || !workersOf(placement.schedule).includes(worker)) continue;
      if (isCrash === true && failedCall === undefined)
        invocation.isolation = afterCrash(invocation.isolation);
      if (failedCall?.invocation === id && failedCall.attempt === attempt.number) {
        const { type, detail, node } = failedCall;
        this.#fail(invocation, { type, detail, node });
      } else this.#continueWithout(invocation, placement, worker);
    }
  }

  #continueWithout(invocation: Owned, placement: Placement, worker: WorkerId): void {
    const cause = `The worker ${worker} was lost.`;
    const remainder = remainderWithout(invocation, worker);
    if (remainder === undefined) {
      this.#restart(invocation, { cause: 'loss', reason: lostReason(cause) });
      return;
    }
    const { schedule } = remainder;
    invocation.attempt.state = { status: 'running', placement: { ...placement, schedule } };
    sendLost(invocation, remainder, { cause, ports: this.#ports });
    this.#commitIfComplete(invocation);
  }

  #restart(invocation: Owned, restart: Restart): void {
    this.#replace(invocation, restart)?.();
    this.queue.dispatch();
  }

  /**
   * Ends the attempt according to the rule for the restart's cause.
   * @returns a function that begins the next attempt, or `undefined` if there is no new attempt yet
   */
  #replace(invocation: Owned, restart: Restart): (() => void) | undefined {
    const rule: RestartRule = RESTART_RULES[restart.cause];
    const nowUs = this.#ports.clock.nowUs();
    const placedUs = placementInProgress(invocation.attempt)?.placedUs ?? nowUs;
    invocation.time = afterRestart(invocation, rule, nowUs);
    if (!rule.isCounted) invocation.isolation = afterMove(invocation.isolation, restart.isCutOff);
    if (rule.needsTimer) this.#parts.watch.begin(invocation);
    const keeps =
      rule.locks === 'kept' || (restart.keepsLocks === true && !this.#isPausedFor(invocation));
    // The locks came with early values that may be lost, so the run releases them and requests them again.
    const isEarly = this.#parts.early.has(invocation);
    if (isEarly) invocation.contention = afterEarlyRestart(invocation.contention);
    if (isEarly || !keeps) this.locks.release(invocation.id);
    if (!this.#replaceAttempt(invocation, isEarly ? withoutVersions(restart) : restart))
      return undefined;
    if (rule.time === 'paused') return () => this.#park(invocation, placedUs);
    return () => this.#beginAgain(invocation, rule.locks === 'taken');
  }

  /**
   * Returns whether there is a new attempt. The run fails if it has reached the attempt limit or cannot
   * restart.
   */
  #replaceAttempt(invocation: Owned, restart: Restart): boolean {
    const { reason, participants = [] } = restart;
    const { cause, conflicts, minimumVersions } = reason;
    const { attempt } = invocation;
    const restartLater = (): void => {
      if (!isInProgress(attempt)) return;
      if (this.#replaceAttempt(invocation, restart)) this.#beginAgain(invocation);
      this.queue.dispatch();
    };
    if (this.gate.defersEnd(invocation, restartLater)) return false;
    this.#stop(invocation, participants);
    if (!mayRestart(invocation.externalEffects)) {
      this.#answerFailure(invocation, brokenBy(invocation.externalEffects, cause));
      return false;
    }
    invocation.conflictKeys = new Set([...invocation.conflictKeys, ...conflicts]);
    invocation.minimumVersions = joinDependencies(invocation.minimumVersions, minimumVersions);
    const { plan, isolation, conflictKeys } = invocation;
    if (attempt.number >= lastAttemptOf(isolation, conflictKeys.size)) {
      this.#answerFailure(invocation, failureOfLastAttempt(invocation, cause));
      return false;
    }
    invocation.attempt = attemptAfter(attempt, plan, cause);
    const nowUs = this.#ports.clock.nowUs();
    invocation.time = afterQueued(invocation.time, nowUs, processPauseUsOf(attempt));
    return true;
  }

  /** Ends the attempt everywhere, without a commit. */
  #stop(invocation: Owned, participants: readonly CacheId[], isCancelled = false): void {
    const { attempt } = invocation;
    attempt.isUnconfirmed = this.#parts.early.has(invocation);
    attempt.results.cancelMerge();
    this.#parts.dispatcher.cancel(invocation, isCancelled);
    const placement = placementInProgress(attempt);
    if (placement?.sliceMs !== undefined)
      this.#fleet.noteSlicedStop(workersOf(placement.schedule), invocation.plan.versionIds);
    this.#parts.commits.notifyStopped(invocation, cachesOf(scheduleOf(attempt), participants));
    this.#endAttempt(invocation);
    this.#parts.commits.onStopped(invocation);
  }

  #endAttempt(invocation: Owned): void {
    const { state } = invocation.attempt;
    invocation.attempt.state = ENDED;
    this.gate.forget(invocation);
    this.#parts.early.forget(invocation);
    this.#parts.convoys.leave(invocation);
    this.queue.delete(invocation);
    if (!('placement' in state)) return;
    this.queue
      .functionQueueOf(invocation)
      .onEnded(invocation.attempt, this.#ports.clock.nowUs() / 1_000);
    this.#placer.release(invocation, state.placement);
  }

  // Ending an invocation.

  #succeed(
    invocation: Invocation,
    session: Session,
    committed: ReadonlyMap<Key, Capsule>,
    answer?: InvocationAnswer,
  ): void {
    const { number: attempt, state } = invocation.attempt;
    this.#placer.shares.onOutcome(invocation, undefined);
    this.#parts.dispatcher.releaseShares(invocation);
    const isUncertain = invocation.externalEffects.commit !== undefined;
    const notice = { caches: session.participants, committed, final: true, attempt, isUncertain };
    this.#parts.commits.notifyCaches(invocation, notice, () => {
      const computedUs =
        invocation.isolation.hasComputed && 'placement' in state
          ? this.#ports.clock.nowUs() - state.placement.placedUs
          : 0;
      this.#options.history.noteDone(invocation, computedUs);
      if (this.#fleet.isTaken) this.#fleet.noteDone(invocation.id);
      if (answer !== undefined) this.#close(invocation, answer);
      else
        this.#parts.answers.ofSuccess(invocation, session, (made) => this.#close(invocation, made));
    });
  }

  /** Ends the invocation with the answer of another try of the same request, which finished first. */
  #endAsEarlier(
    invocation: Invocation,
    participants: readonly CacheId[],
    earlier: InvocationAnswer,
  ): void {
    this.#stop(invocation, participants);
    this.#close(invocation, earlier);
  }

  /**
   * Drops the writes of a run that responded with a 4xx status. That response may result from a stale read,
   * so the reads are validated first, as for a failure.
   */
  #drop(invocation: Invocation, session: Session): void {
    const seen = mayRestart(invocation.externalEffects) ? versionsToValidate(session) : undefined;
    this.#parts.commits.whenCommitted(invocation, session, () =>
      this.#parts.commits.whenValid(invocation, seen, () => {
        warnOfDrop(this.#ports.events, invocation);
        // If there are no writes to drop, no record of a request is lost, so the session's receipts still
        // count.
        this.#endUncommitted(invocation, session, hasChanges(session) ? undefined : session);
      }),
    );
  }

  /**
   * Ends the run successfully without a commit. The caches drop its writes, as they do for a failed attempt.
   */
  #endUncommitted(invocation: Invocation, { participants }: Session, standing?: Session): void {
    const answer = this.#parts.answers.ofUncommitted(invocation, standing);
    this.#placer.shares.onOutcome(invocation, undefined);
    this.#stop(invocation, participants);
    this.#answerUncommitted(invocation, answer);
  }

  onFailed(message: MessageOf<'scheduler.failed'>): void {
    const invocation: Owned | undefined = this.current(message);
    if (invocation === undefined) return;
    if (this.#defersResult(invocation, () => this.onFailed(message))) return;
    this.#parts.predictions.onResult(invocation, () => message.validated);
    invocation.hasMadeCalls ||= invocation.plan.order.length === 1;
    invocation.attempt.stoppedBy = message.node;
    this.#noteResult(invocation, message);
    if (message.time !== undefined)
      this.queue.functionQueueOf(invocation).onResult(message.time, false);
    if (message.putSideBySide !== undefined) {
      this.#runInSequence(invocation, message.putSideBySide);
      return;
    }
    const failure = this.#parts.ownFaults.judge(invocation, message.node, message.failure);
    // The failure may stem from an uncommitted write. If that write is lost, the attempt restarts instead.
    this.#parts.commits.whenCommitted(invocation, message, () =>
      this.#failIfValid(invocation, message.validated, failure),
    );
  }

  /** A failure may stem from a stale read, so it is validated like a result. */
  #failIfValid(invocation: Owned, seen: Dependencies | undefined, failure: Failure): void {
    const { state } = invocation.attempt;
    const isFinal = isPlatformFault(failure) || invocation.externalEffects.commit !== undefined;
    if (seen === undefined || !('placement' in state) || isFinal) {
      this.#fail(invocation, failure);
      return;
    }
    invocation.attempt.state = { status: 'committing', placement: state.placement };
    this.#parts.dispatcher.cancel(invocation);
    this.#parts.commits.whenValid(invocation, seen, () => this.#fail(invocation, failure));
  }

  cancel(id: InvocationId): void {
    const invocation = this.#inFlight.get(id);
    if (invocation === undefined || isDecided(invocation.attempt)) return;
    if (!this.gate.defersCancellation(invocation)) this.#fail(invocation, CANCELLED);
  }

  /** Fails the invocation, unless its outcome is decided. */
  end(id: InvocationId, failure: Failure): void {
    const invocation = this.#inFlight.get(id);
    if (invocation !== undefined && !isDecided(invocation.attempt)) this.#fail(invocation, failure);
  }

  /**
   * Drops an invocation whose caller has disconnected, unless it has already begun. Its idempotency key stays
   * unused. If the invocation has not arrived yet, it never will, so the runs that were started together with
   * it stop waiting for it.
   */
  abandon(id: InvocationId): void {
    const invocation = this.#inFlight.get(id);
    if (invocation === undefined) this.#parts.rendezvous.onAbsent(id);
    if (invocation === undefined || hasBegun(invocation) || isDecided(invocation.attempt)) return;
    const cause = 'Its caller hung up while it waited for a worker.';
    this.#fail(invocation, overloaded(invocation.request, cause));
  }

  /**
   * Ends all of the space's invocations, even if shielded, starting with those that are waiting. The space is
   * forgotten before `then` runs.
   */
  cancelSpace(space: SpaceId, then: () => void): void {
    for (const { id } of this.#turns.invocationsOf(space).toReversed()) this.end(id, CANCELLED);
    this.#turns.whenEmpty(space, () => {
      this.#placer.shares.forget(space);
      this.#options.registries.dropIfEmpty(space);
      then();
    });
  }

  /** Call when a function version has been replaced or deleted. */
  onRetired(definition: FunctionDefinition): void {
    this.#parts.retired.onRetired(definition, this.inFlight());
  }

  #fail(invocation: Invocation, failure: Failure): void {
    if (this.gate.defersEnd(invocation, () => this.end(invocation.id, failure))) return;
    if (failure.type === 'key-deleted' && mayRepeat(invocation, this.#ports.clock.nowUs())) {
      this.#restart(invocation, { cause: 'interference', reason: lostReason(failure.detail) });
      return;
    }
    const judged =
      failure.type === 'timeout' ? this.#judge(invocation, { kind: 'failure' }) : undefined;
    const cause = failureAfter(
      invocation.externalEffects,
      this.#parts.advice.explain(
        judged?.type === 'fail' ? judged.failure : failure,
        invocation.plan,
        invocation,
      ),
    );
    if (this.#holdsFailure(invocation, cause)) return;
    this.#placer.shares.onOutcome(invocation, cause);
    this.#stop(invocation, [], cause.type === 'cancelled');
    this.#answerFailure(invocation, cause);
  }

  /**
   * Holds back a failure that may result from an early value. Returns true if the failure now waits for that
   * value to be confirmed, or if the attempt restarts instead.
   */
  #holdsFailure(invocation: Owned, failure: Failure): boolean {
    const { early, dispatcher } = this.#parts;
    const { state } = invocation.attempt;
    if (!early.has(invocation) || !('placement' in state)) return false;
    if (failure.type === 'cancelled' || isPlatformFault(failure)) return false;
    if (early.isAhead(invocation)) this.#restart(invocation, FAILED_AHEAD);
    else {
      invocation.attempt.results.cancelMerge();
      invocation.attempt.state = { status: 'committing', placement: state.placement };
      dispatcher.cancel(invocation);
      early.holds(invocation, () => this.#fail(invocation, failure));
    }
    return true;
  }

  #answerFailure(invocation: Invocation, failure: Failure): void {
    this.#answerUncommitted(invocation, this.#parts.answers.ofFailure(invocation, failure));
  }

  /**
   * With an idempotency key, the answer is made durable before the reply, unless the failure is transient and
   * a retry could succeed.
   */
  #answerUncommitted(invocation: Invocation, own: InvocationAnswer): void {
    const answer = afterShield(invocation, own);
    // Release the locks now. Saving the answer takes time, and a lock granted meanwhile would begin another
    // attempt.
    this.locks.release(invocation.id);
    const { identity } = invocation.request;
    const { failure } = answer;
    const mayPass = failure !== undefined && isTransient(failure);
    if (identity === undefined || mayPass || isUnrecorded(invocation, true))
      this.#close(invocation, answer);
    else
      this.#parts.commits.recordAnswer(invocation, answer, (first) =>
        this.#close(invocation, first),
      );
  }

  #close(invocation: Invocation, answer: InvocationAnswer): void {
    const { id } = invocation;
    this.#parts.watch.end(invocation);
    this.#parts.predictions.leave(invocation);
    this.locks.release(id);
    if (this.#inFlight.delete(id)) {
      this.#parts.retired.onEnded(invocation);
      this.queue.functionQueueOf(invocation).inProgress -= 1;
    }
    this.#ended.add(requestIdOf(invocation.request));
    this.#completed += 1;
    this.#endAttempt(invocation);
    const next = this.#turns.leave(invocation);
    this.gate.answer(invocation, answer);
    this.#parts.rendezvous.check();
    this.queue.dispatch();
    for (const granted of next)
      if (granted.attempt.state.status === 'waiting') this.#begin(granted);
  }
}

/** Whether no flush can have taken effect, and the deadline leaves time for an equally long attempt. */
function mayRepeat(invocation: Invocation, nowUs: number): boolean {
  const { state, commits } = invocation.attempt;
  if (!('placement' in state) || commits.mayHaveWritten) return false;
  return nowUs - state.placement.placedUs < deadlineUsOf(invocation) - nowUs;
}

/** Removes the minimum versions, so that no later attempt is required to read a version that was lost. */
const withoutVersions = (restart: Restart): Restart => ({
  ...restart,
  reason: { ...restart.reason, minimumVersions: new Map() },
});

/** Every cache that may hold state for the attempt. */
const cachesOf = (schedule: Schedule, participants: readonly CacheId[]): readonly CacheId[] => [
  ...new Set([...workersOf(schedule), ...participants]),
];
