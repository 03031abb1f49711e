/**
 * The life cycle of invocations: place and start an attempt, collect the results of its sinks, restart
 * after a loss or conflict, commit, reply. Messages are fenced by (invocation, attempt).
 */
import {
  type AttemptId,
  attemptIdOf,
  type CacheId,
  type Capsule,
  decodeSessionToken,
  emptySession,
  encodeSessionToken,
  type ExecutorId,
  type Failure,
  type FunctionDefinition,
  functionVersionId,
  InFlightMap,
  type InvocationId,
  invocationOf,
  joinDependencies,
  type Key,
  localFailure,
  type MergedSessions,
  must,
  NO_DEPENDENCIES,
  type NodeId,
  type ProblemType,
  type ProtocolStrategies,
  qualify,
  type Schedule,
  type Session,
  sessionTokenSteps,
  SPACE_LIMITS,
  type SpaceId,
  startSession,
  type WorkerId,
} from '@stormglass/core';
import {
  ATTEMPTS_MAX,
  CONFLICTS_MAX,
  ENDED_ATTEMPTS_MAX,
  KEYS_PER_TURN_MAX,
  RESULTS_LENGTH_MAX,
  TOKEN_LENGTH_PER_TURN_MAX,
} from '../../limits.ts';
import { RecentSet } from '../../messaging/recent-set.ts';
import type { Requests } from '../../messaging/requests.ts';
import type { Ownership } from '../../ports/ownership.ts';
import type { Ports } from '../../ports/ports.ts';
import { cacheAddress, executorAddress, SCHEDULER } from '../../protocol/address.ts';
import type { StorageReply } from '../../protocol/from-storage.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import type { ArgumentMap } from '../../protocol/to-executor.ts';
import type { InvocationAnswer } from '../../protocol/values/request-identity.ts';
import { lostReason, reasonOf, type RestartReason } from '../../protocol/values/restart-reason.ts';
import { Pieces } from '../../turns/pieces.ts';
import { remainderWithout, sendLost } from './after-loss.ts';
import { AttemptWatch } from './attempt-watch.ts';
import { BulkCalls } from '../placement/bulk-calls.ts';
import { Commits } from '../commit/commits.ts';
import type { ComputeHistory } from '../placement/compute-history.ts';
import type { Fleet } from '../workers/fleet.ts';
import {
  executorsOf,
  type Invocation,
  type InvocationTerms,
  isUnderWay,
  workersOf,
} from '../state/invocation.ts';
import { LongCalls } from './long-calls.ts';
import { type Expectation, type PlaceAttempt, type Placed, Placer } from '../placement/placer.ts';
import type { Registries } from '../registry/registry.ts';
import { RetiredVersions } from './retired-versions.ts';
import { SessionMerger, turnsToMerge, withoutKeys } from '../state/session-merger.ts';
import { SpaceDefinitions } from './space-definitions.ts';
import { SpacePlacer } from '../placement/space-placer.ts';
import { SpaceTurns } from './space-turns.ts';

/** Failures that get no idempotency record, because a retry may succeed. */
const transientFailures: ReadonlySet<ProblemType> = new Set([
  'unavailable',
  'overloaded',
  'storage-full',
  'space-full',
  'damaged-record',
]);

export interface InvocationsOptions {
  readonly ports: Ports;
  readonly fleet: Fleet;
  readonly registries: Registries;
  readonly ring: Ownership;
  readonly requests: Requests<StorageReply>;
  readonly strategies: ProtocolStrategies;
  readonly clusterStart?: number | undefined;
  /** Milliseconds without a sign of progress after which an attempt is given up. */
  readonly attemptTimeoutMs: number;
  readonly writesPerPartMax: number | undefined;
  readonly place: PlaceAttempt | undefined;
  readonly computeHistory: ComputeHistory;
  /** How many workers there may be at a time. */
  readonly workersMax: number;
  /** An executor of the worker has no placed nodes left. */
  readonly onIdle: (worker: WorkerId) => void;
  /** An invocation waits for a worker. */
  readonly onWaiting: () => void;
}

export class Invocations {
  readonly longCalls: LongCalls;
  readonly #ports: Ports;
  readonly #fleet: Fleet;
  readonly #strategies: ProtocolStrategies;
  readonly #clusterStart: number | undefined;
  readonly #placer: Placer;
  /** Absent if the pool cannot have a second worker; spaces are then placed like `main`. */
  readonly #spacePlacer: SpacePlacer | undefined;
  readonly #spaceDefinitions: SpaceDefinitions;
  readonly #retired: RetiredVersions;
  readonly #turns = new SpaceTurns();
  readonly #place: PlaceAttempt | undefined;
  readonly #pieces: Pieces;
  readonly #bulk: BulkCalls;
  readonly #onIdle: (worker: WorkerId) => void;
  readonly #onWaiting: () => void;
  readonly #computeHistory: ComputeHistory;
  /** Invocations that wait for a worker, oldest first. */
  readonly #waiting = new Set<Invocation>();
  readonly #inFlight = new InFlightMap<InvocationId, Invocation>();
  readonly #watch: AttemptWatch;
  readonly #commits: Commits;
  /** Recently ended invocations, to ignore duplicate requests. */
  readonly #ended = new RecentSet(ENDED_ATTEMPTS_MAX);
  #completed = 0;

  constructor(options: InvocationsOptions) {
    this.#ports = options.ports;
    this.#fleet = options.fleet;
    this.#strategies = options.strategies;
    const { fleet, ports, computeHistory, workersMax } = options;
    this.#clusterStart = options.clusterStart;
    this.#pieces = new Pieces(ports.timers);
    this.#bulk = new BulkCalls(fleet, ports.clock);
    this.#placer = new Placer(fleet, ports.clock, workersMax, () => this.#workersWithEffects());
    this.longCalls = new LongCalls({
      ports,
      fleet,
      placer: this.#placer,
      computeHistory,
      inFlight: this.#inFlight,
      restart: (...restart) => this.#restart(...restart),
      onRoom: () => this.beginWaiting(),
    });
    this.#spacePlacer =
      workersMax > 1 ? new SpacePlacer(fleet, ports.clock, workersMax) : undefined;
    this.#spaceDefinitions = new SpaceDefinitions(options);
    this.#retired = new RetiredVersions(options);
    this.#place = options.place;
    this.#computeHistory = computeHistory;
    this.#onIdle = options.onIdle;
    this.#onWaiting = options.onWaiting;
    this.#commits = new Commits({
      ports,
      ring: options.ring,
      requests: options.requests,
      pieces: this.#pieces,
      writesPerPartMax: options.writesPerPartMax,
      isAlive: (attempt) => this.#isAttemptAlive(attempt),
      makeAnswer: (...made) => this.#makeAnswer(...made),
      onCommitted: (...committed) => this.#succeed(...committed),
      onFailed: (invocation, failure) => this.#fail(invocation, failure),
      onEarlier: (invocation, session, earlier) => {
        this.#stop(invocation, session.participants);
        this.#close(invocation, earlier);
      },
      onLost: (invocation) =>
        this.#repeat(invocation, 'It had read a value that was not committed in the end.'),
    });
    this.#watch = new AttemptWatch({
      ports: options.ports,
      fleet: options.fleet,
      timeoutMs: options.attemptTimeoutMs,
      onDeadline: (invocation) => this.#onDeadline(invocation),
      onStuck: (invocation, cause) => this.#restart(invocation, lostReason(cause), []),
    });
  }

  close(): void {
    for (const { cancelTimer, cancelClaimTimer } of this.#inFlight.values()) {
      cancelTimer();
      cancelClaimTimer?.();
    }
    this.#watch.close();
    this.#pieces.close();
  }

  /** The number of invocations in progress, including waiting ones. */
  get running(): number {
    return this.#inFlight.size;
  }

  get completed(): number {
    return this.#completed;
  }

  /** The number of invocations that wait for a worker. */
  get waiting(): number {
    return this.#waiting.size;
  }

  get waitingInMain(): number {
    return [...this.#waiting].filter(({ plan }) => plan.space === undefined).length;
  }

  /** Whether one more worker would let an invocation of a limited space begin. */
  get isIdleWorkerWanted(): boolean {
    return [...this.#waiting].some(
      (one) => one.plan.space !== undefined && this.#spacePlacer?.wantsWorker(one) === true,
    );
  }

  isQueueFull(space: SpaceId): boolean {
    return this.#turns.isFull(space);
  }

  /** Cancels the space's invocations, the waiting ones first. Forgets the space before `then` runs. */
  cancelSpace(space: SpaceId, then: () => void): void {
    for (const { id } of this.#turns.invocationsOf(space).toReversed()) {
      this.onCancel({ type: 'scheduler.cancel', invocation: id });
    }
    this.#turns.whenEmpty(space, () => {
      this.#spacePlacer?.forget(space);
      this.#spaceDefinitions.forget(space);
      then();
    });
  }

  /** Call when a function version of `main` has been replaced or deleted. */
  onRetired(definition: FunctionDefinition): void {
    this.#retired.onRetired(definition, this.#inFlight.values());
  }

  /** Returns a check for whether the current attempts of invocations that have used the worker have ended. */
  completionCheck(worker: WorkerId): () => boolean {
    const running = [...this.#inFlight.values()]
      .filter(({ workers }) => workers.includes(worker))
      .map(({ id, attempt }) => ({ id, attempt }));
    return () => running.every(({ id, attempt }) => !this.isAlive(id, attempt));
  }

  /** Whether the invocation is in progress or has recently ended. */
  knows(id: InvocationId): boolean {
    return this.#inFlight.has(id) || this.#ended.has(id);
  }

  take(request: MessageOf<'scheduler.invoke'>, terms: InvocationTerms): void {
    const invocation = openInvocation(request, terms, this.#ports.clock.nowUs());
    this.#inFlight.set(invocation.id, invocation);
    this.#watch.begin(invocation);
    const { space } = request;
    if (space === undefined || this.#turns.enter(space, invocation)) this.#beginTurn(invocation);
  }

  #beginTurn(invocation: Invocation): void {
    this.#spaceDefinitions.onTurn(invocation.plan);
    this.#begin(invocation);
  }

  #placementOf(invocation: Invocation, expected: Expectation): Placed | undefined {
    const { plan, request } = invocation;
    if (this.#place !== undefined) return this.#place(invocation.id, invocation.attempt);
    return plan.space === undefined || this.#spacePlacer === undefined
      ? this.#placer.place(plan, refsOf(request), expected)
      : this.#spacePlacer.place(invocation, refsOf(request), expected.isLong);
  }

  /** The running time of a limited space counts from the placement of each attempt. */
  #limitRunningTime(invocation: Invocation, isPlaced: boolean): void {
    invocation.deadlineUs = requestedDeadlineUs(invocation);
    if (!isPlaced) return;
    const limitUs = this.#ports.clock.nowUs() + SPACE_LIMITS.timeoutMs * 1_000;
    invocation.deadlineUs = Math.min(invocation.deadlineUs, limitUs);
    invocation.cancelTimer();
    this.#watch.begin(invocation);
  }

  /** The workers with an attempt that cannot move, or may soon be unable to, if a long call joins it. */
  #workersWithEffects(): ReadonlySet<WorkerId> {
    const withEffects = [...this.#inFlight.values()].filter(
      (one) => isUnderWay(one) && !this.#placer.isSliceable(one.plan),
    );
    return new Set(withEffects.flatMap(({ schedule }) => workersOf(schedule)));
  }

  /** Places the attempt and starts it; without a worker it waits for one to join. */
  #begin(invocation: Invocation): void {
    const { plan, request } = invocation;
    const isLong = this.longCalls.isExpected(invocation, this.#waiting.has(invocation));
    const isBulk = this.#bulk.isExpected(invocation);
    const isUntried = this.#computeHistory.isUntried(plan);
    invocation.isUntried = isUntried;
    // An untried function may well use the keys of the last bulk call.
    const expected = { isLong, isUntried, isBulk: isBulk || isUntried };
    const placement = this.#placementOf(invocation, expected);
    if (plan.space !== undefined) this.#limitRunningTime(invocation, placement !== undefined);
    if (placement === undefined) {
      invocation.status = 'waiting';
      if (this.#waiting.has(invocation)) return;
      this.#waiting.add(invocation);
      this.#onWaiting();
      return;
    }
    this.#waiting.delete(invocation);
    const { schedule, sliceMs } = placement;
    invocation.schedule = schedule;
    const workers = workersOf(schedule);
    invocation.workers =
      invocation.attempt === 1 ? workers : cachesOf(schedule, invocation.workers);
    invocation.sliceMs = sliceMs;
    invocation.isLong = isLong;
    invocation.placedUs = this.#ports.clock.nowUs();
    for (const { executor } of schedule.values()) this.#addLoad(executor, 1);
    if (isBulk) this.#bulk.onPlaced(invocation);
    if (sliceMs === undefined) this.longCalls.hold(invocation, workers);
    if (request.trace) {
      this.#ports.events.emit({
        kind: 'invocation.started',
        space: plan.space,
        invocation: invocation.id,
        attempt: invocation.attempt,
        dag: plan.label,
        dagVersion: plan.dag.version,
        consistency: invocation.level,
        schedule: Object.fromEntries(schedule),
        cause: invocation.restart?.cause,
        heardFrom: invocation.restart?.heardFrom,
      });
    }
    const { id, attempt, level, minimumVersions } = invocation;
    const { sessionToken } = request;
    if (invocation.conflictKeys === undefined && minimumVersions.size === 0) {
      this.#start(invocation, emptySession(id, attempt, level), sessionToken);
      return;
    }
    const token =
      sessionToken === undefined || longTokenOf(invocation) !== undefined
        ? undefined
        : decodeSessionToken(sessionToken, this.#clusterStart);
    const session = startSession({ invocation: id, attempt, level, token, minimumVersions });
    if (invocation.conflictKeys === undefined) this.#start(invocation, session);
    else {
      invocation.status = 'pinning';
      sendPin(invocation, session, this.#ports);
    }
  }

  /** @param sessionToken the token to continue, unless `session` already includes it */
  #start(invocation: Invocation, session: Session, sessionToken = longTokenOf(invocation)): void {
    invocation.status = 'running';
    sendStart(
      invocation,
      { session, sessionToken },
      {
        fleet: this.#fleet,
        ports: this.#ports,
        clusterStart: this.#clusterStart,
      },
    );
  }

  /** Starts the attempt once its conflicting keys are pinned. */
  onPinned({ session, failure, restart }: MessageOf<'cache.get-result'>): void {
    const invocation = this.#current(session);
    if (invocation?.status !== 'pinning') return;
    if (failure !== undefined) this.#fail(invocation, failure);
    else if (restart !== undefined) this.#restart(invocation, restart, session.participants);
    else this.#start(invocation, session);
  }

  onSink(message: MessageOf<'scheduler.sink'>): void {
    const invocation = this.#current(message);
    if (invocation === undefined || invocation.results.has(message.node)) return;
    invocation.results.set(message.node, message.value);
    invocation.resultsLength += message.value?.length ?? 0;
    if (invocation.resultsLength > RESULTS_LENGTH_MAX) {
      // Otherwise the values would be saved with the answer.
      for (const sink of invocation.results.keys()) invocation.results.set(sink, undefined);
      this.#fail(invocation, resultsTooLarge(message.node));
      return;
    }
    const { session } = message;
    const isAlone = invocation.plan.sinks.length === 1 && session.reportedBy === undefined;
    invocation.sinkSessions.push(isAlone ? session : this.#mergeIfLarge(invocation, session));
    invocation.sinkToken = message.sessionToken;
    this.#endIfComplete(invocation);
  }

  onSession({ node, session, ...attempt }: MessageOf<'scheduler.session'>): void {
    const invocation = this.#current(attempt);
    if (invocation === undefined) return;
    (invocation.reportedBy ??= new Map()).set(node, this.#mergeIfLarge(invocation, session));
    this.#endIfComplete(invocation);
  }

  /** Hands the session to the merger once the attempt's sessions are large. Returns what is left to merge. */
  #mergeIfLarge(invocation: Invocation, session: Session): Session {
    invocation.mergeTurns += turnsToMerge(session);
    if (invocation.mergeTurns <= 1) return session;
    const { id, attempt, level } = invocation;
    invocation.merger ??= new SessionMerger(
      emptySession(id, attempt, level),
      this.#strategies.mergeSessions,
      this.#pieces,
    );
    invocation.merger.add(session);
    return withoutKeys(session);
  }

  #endIfComplete(invocation: Invocation): void {
    const { plan, results, schedule, sinkSessions, reportedBy, merger } = invocation;
    if (results.size < plan.sinks.length) return;
    const awaited = nodesAwaited(invocation);
    const lost = awaited.find((node) => !schedule.has(node));
    if (lost !== undefined) {
      this.#restart(invocation, lostReason(`What ${lost} had seen was lost with its worker.`), []);
    }
    if (awaited.length > 0) return;
    const sessions = [...sinkSessions, ...(reportedBy?.values() ?? [])];
    if (merger === undefined) {
      this.#onMerged(invocation, this.#strategies.mergeSessions(sessions));
      return;
    }
    invocation.status = 'merging';
    for (const session of sessions) merger.add(session);
    merger.end((merged) => this.#onMerged(invocation, merged));
  }

  #onMerged(invocation: Invocation, merged: MergedSessions): void {
    const { session, conflicts, mismatches } = merged;
    const [conflict] = conflicts;
    const [mismatched] = mismatches;
    if (conflict !== undefined) {
      const cause = `Two sinks read ${conflict} in versions that do not go together.`;
      this.#restart(invocation, reasonOf(merged, cause), session.participants);
    } else if (mismatched !== undefined) {
      this.#fail(invocation, {
        type: 'lattice-mismatch',
        key: mismatched,
        detail: `Two branches wrote ${mismatched} as lattices of different kinds.`,
      });
    } else this.#commits.take(invocation, session);
  }

  #succeed(
    invocation: Invocation,
    session: Session,
    committed: ReadonlyMap<Key, Capsule> = session.writes,
    answer?: InvocationAnswer,
  ): void {
    this.#spacePlacer?.onOutcome(invocation, undefined);
    // From here on, neither a cancel nor the deadline applies.
    invocation.status = 'committing';
    const notice = {
      caches: session.participants,
      committed,
      final: true,
      attempt: invocation.attempt,
    };
    this.#commits.notifyCaches(invocation, notice, () => {
      const durationUs = this.#ports.clock.nowUs() - invocation.placedUs;
      this.#computeHistory.noteDone(invocation, invocation.hasComputed ? durationUs : 0);
      if (this.#fleet.isTaken) this.#fleet.noteDone(invocation.id);
      if (answer !== undefined) this.#close(invocation, answer);
      else this.#makeAnswer(invocation, session, (made) => this.#close(invocation, made));
    });
  }

  #makeAnswer(
    invocation: Invocation,
    session: Session,
    then: (answer: InvocationAnswer) => void,
  ): void {
    const withToken = (sessionToken: string): void =>
      then(answerOf(invocation, { sessionToken }, this.#ports));
    if (invocation.sinkToken === undefined) this.#makeToken(session, withToken);
    else withToken(invocation.sinkToken);
  }

  /** Encodes the session token: synchronously, or over several turns for a very large session. */
  #makeToken(session: Session, then: (token: string) => void): void {
    if (session.causalContext.size + session.readRequirements.size <= KEYS_PER_TURN_MAX) {
      then(encodeSessionToken(session, this.#clusterStart));
      return;
    }
    // Begins later: this turn has already handled the session's writes.
    this.#pieces.later(() =>
      this.#pieces.run(sessionTokenSteps(session, this.#clusterStart), then),
    );
  }

  onFailed(message: MessageOf<'scheduler.failed'>): void {
    const invocation = this.#current(message);
    if (invocation === undefined) return;
    invocation.stoppedBy = message.node;
    // The failure may stem from an uncommitted write. If that write is lost, the attempt restarts instead.
    this.#commits.whenCommitted(invocation, message, () => this.#fail(invocation, message.failure));
  }

  #fail(invocation: Invocation, failure: Failure): void {
    if (failure.type === 'key-deleted' && mayRepeat(invocation, this.#ports.clock.nowUs())) {
      this.#repeat(invocation, failure.detail);
      return;
    }
    this.#spacePlacer?.onOutcome(invocation, failure);
    this.#stop(invocation, []);
    this.#endFailed(invocation, failure);
  }

  onRestart(message: MessageOf<'scheduler.restart'>): void {
    if (message.unknownTo !== undefined) this.#fleet.forgetDefinitions(message.unknownTo);
    const invocation = this.#current(message);
    if (invocation === undefined) return;
    invocation.stoppedBy = message.node;
    if (message.isCutOff === true) this.longCalls.onCutOff(invocation, message);
    else this.#restart(invocation, message.reason, message.participants);
  }

  #restart(invocation: Invocation, reason: RestartReason, participants: readonly string[]): void {
    const { cause, conflicts, minimumVersions } = reason;
    this.#stop(invocation, participants);
    for (const key of conflicts) (invocation.conflictKeys ??= new Set()).add(key);
    invocation.minimumVersions = joinDependencies(invocation.minimumVersions, minimumVersions);
    const conflictKeys = invocation.conflictKeys?.size ?? 0;
    const attemptsMax = ATTEMPTS_MAX + invocation.moves + Math.min(conflictKeys, CONFLICTS_MAX);
    if (invocation.attempt >= attemptsMax) {
      this.#endFailed(invocation, {
        type: 'unavailable',
        detail: `${invocation.attempt} attempts did not complete; the last one stopped because: ${cause}`,
      });
      return;
    }
    invocation.restart = { cause, heardFrom: reportingNodes(invocation) };
    invocation.stoppedBy = undefined;
    invocation.attempt += 1;
    invocation.isStopped = false;
    invocation.results.clear();
    invocation.resultsLength = 0;
    invocation.sinkSessions = [];
    invocation.mergeTurns = 0;
    invocation.merger = undefined;
    invocation.reportedBy = undefined;
    invocation.flushes = undefined;
    invocation.flushed = undefined;
    this.#begin(invocation);
  }

  /** Ends the running attempt everywhere. */
  #stop(invocation: Invocation, participants: readonly string[]): void {
    invocation.isStopped = true;
    this.#waiting.delete(invocation);
    invocation.merger?.cancel();
    sendCancel(invocation, this.#ports);
    this.#commits.notifyStopped(invocation, cachesOf(invocation.schedule, participants));
    this.#unload(invocation);
    this.#commits.onStopped(invocation);
  }

  /** Restarts an attempt that other invocations kept from committing. The attempt limit does not count it. */
  #repeat(invocation: Invocation, cause: string): void {
    invocation.moves += 1;
    invocation.cancelTimer();
    this.#watch.begin(invocation);
    this.#restart(invocation, lostReason(cause), []);
  }

  /** With an idempotency key, a permanent failure becomes durable before the reply. */
  #endFailed(invocation: Invocation, failure: Failure): void {
    const answer = answerOf(invocation, { failure }, this.#ports);
    if (invocation.request.identity === undefined || transientFailures.has(failure.type)) {
      this.#close(invocation, answer);
      return;
    }
    invocation.status = 'committing';
    this.#commits.recordFailure(invocation, answer, (first) => this.#close(invocation, first));
  }

  #close(invocation: Invocation, answer: InvocationAnswer): void {
    invocation.cancelTimer();
    if (this.#inFlight.delete(invocation.id)) this.#retired.onEnded(invocation.plan);
    this.#waiting.delete(invocation);
    this.#ended.add(invocation.id);
    this.#completed += 1;
    this.#unload(invocation);
    const { space } = invocation.plan;
    const next = space === undefined ? undefined : this.#turns.leave(space, invocation);
    reply(invocation, answer, this.#ports);
    if (this.#waiting.size > 0) this.beginWaiting();
    if (next?.status === 'waiting') this.#beginTurn(next);
  }

  onFlush(message: MessageOf<'scheduler.flush'>): void {
    const invocation = this.#current(message);
    if (invocation === undefined) return;
    this.#commits.whenCommitted(invocation, message.session, () =>
      this.#commits.flush(invocation, message),
    );
  }

  isInFlight(invocation: InvocationId): boolean {
    return this.#inFlight.has(invocation);
  }

  /** Whether the attempt runs, or is being committed. */
  isAlive(invocation: InvocationId, attempt: number): boolean {
    return this.#inFlight.get(invocation)?.attempt === attempt;
  }

  #isAttemptAlive(attempt: AttemptId): boolean {
    const invocation = this.#inFlight.get(invocationOf(attempt));
    return (
      invocation?.isStopped === false &&
      attemptIdOf({ invocation: invocation.id, attempt: invocation.attempt }) === attempt
    );
  }

  onBulk(message: MessageOf<'scheduler.bulk'>): void {
    const invocation = this.#current(message);
    if (invocation === undefined) return;
    const { worker } = message;
    this.#bulk.onReported(invocation, worker);
    for (const other of [...this.#inFlight.values()]) {
      if (!this.#bulk.isHeldUp(other, worker) || !this.#placer.isSliceable(other.plan)) continue;
      other.moves += 1;
      const name =
        other.plan.space === invocation.plan.space ? invocation.plan.label : 'A function';
      this.#restart(other, lostReason(`${name} moves much data on ${worker}.`), []);
    }
  }

  onStarted(message: MessageOf<'scheduler.started'>): void {
    const invocation = this.#inFlight.get(message.invocation);
    if (invocation?.attempt === message.attempt)
      this.#spacePlacer?.onStarted(invocation, message.executor);
    // Also for an attempt that has been replaced meanwhile, which has made room too.
    this.beginWaiting();
  }

  onProgress(message: MessageOf<'scheduler.progress'>): void {
    const invocation = this.#current(message);
    if (invocation !== undefined) this.#watch.onProgress(invocation, message);
  }

  onCancel(message: MessageOf<'scheduler.cancel'>): void {
    const invocation = this.#inFlight.get(message.invocation);
    if (invocation === undefined || invocation.status === 'committing') return;
    this.#fail(invocation, { type: 'cancelled', detail: 'The invocation was cancelled.' });
  }

  #onDeadline(invocation: Invocation): void {
    this.#fail(invocation, { type: 'timeout', detail: timeoutDetail(invocation) });
  }

  /** Places waiting invocations. Call when a worker has joined or become free. */
  beginWaiting(): void {
    const rankOf = (one: Invocation): number => this.#spacePlacer?.rankOf(one) ?? 0;
    for (const invocation of [...this.#waiting].toSorted((a, b) => rankOf(a) - rankOf(b))) {
      if (this.#fleet.freeWorkers().length === 0) return;
      if (this.#waiting.has(invocation)) this.#begin(invocation);
    }
  }

  onWorkerLost(message: MessageOf<'scheduler.worker'>): void {
    const { worker, failedCall } = message;
    for (const invocation of [...this.#inFlight.values()]) {
      const isHit = workersOf(invocation.schedule).includes(worker);
      if (!isHit || !isUnderWay(invocation)) continue;
      if (failedCall?.invocation === invocation.id && failedCall.attempt === invocation.attempt) {
        const { type, detail, node } = failedCall;
        this.#fail(invocation, { type, detail, node });
      } else this.#continueWithout(invocation, worker);
    }
  }

  #continueWithout(invocation: Invocation, worker: WorkerId): void {
    const cause = `The worker ${worker} was lost.`;
    const remainder = remainderWithout(invocation, worker);
    if (remainder === undefined) {
      this.#restart(invocation, lostReason(cause), []);
      return;
    }
    invocation.schedule = remainder.schedule;
    sendLost(invocation, remainder, { cause, ports: this.#ports });
    this.#endIfComplete(invocation);
  }

  #current(message: {
    readonly invocation: string;
    readonly attempt: number;
  }): Invocation | undefined {
    const invocation = this.#inFlight.get(message.invocation);
    return invocation !== undefined &&
      isUnderWay(invocation) &&
      invocation.attempt === message.attempt
      ? invocation
      : undefined;
  }

  #addLoad(executor: ExecutorId, nodes: number): void {
    const state = this.#fleet.executor(executor);
    if (state === undefined) return;
    this.#fleet.addLoad(state, nodes);
    if (state.load === 0) this.#onIdle(state.worker);
  }

  #unload(invocation: Invocation): void {
    const { schedule, holds } = invocation;
    invocation.cancelClaimTimer?.();
    this.#bulk.onEnded(invocation);
    if (invocation.plan.space !== undefined) this.#spacePlacer?.release(invocation);
    invocation.schedule = NOT_PLACED;
    invocation.holds = NO_WORKERS;
    for (const { executor } of schedule.values()) this.#addLoad(executor, -1);
    for (const worker of holds) this.#fleet.release(worker, invocation.id);
  }
}

const requestedDeadlineUs = ({ startedUs, timeoutMs }: Invocation): number =>
  startedUs + timeoutMs * 1_000;

function timeoutDetail(invocation: Invocation): string {
  const { status, timeoutMs, deadlineUs } = invocation;
  if (status === 'waiting') return `No worker was free for it within ${timeoutMs} ms.`;
  const awaited =
    status === 'merging' ? 'Merging what its sinks had seen' : nodesAwaited(invocation).join(', ');
  const late = `${awaited} did not finish within`;
  return deadlineUs < requestedDeadlineUs(invocation)
    ? `${late} ${SPACE_LIMITS.timeoutMs} ms, the limit in this space. Look for a loop that does not end.`
    : `${late} ${timeoutMs} ms. Raise "timeoutMs", or look for a function that waits.`;
}

/**
 * The request's token, if it is too long for the scheduler to decode. A restarted attempt then pins without
 * it, and its sources merge the two sessions like branches. That takes one more attempt if a pinned version
 * is older than the token requires.
 */
const longTokenOf = ({ request: { sessionToken } }: Invocation): string | undefined =>
  (sessionToken?.length ?? 0) > TOKEN_LENGTH_PER_TURN_MAX ? sessionToken : undefined;

const resultsTooLarge = (node: NodeId): Failure => ({
  type: 'value-too-large',
  node,
  detail:
    `With the result of ${node}, the results of all sinks take more than ` +
    `${RESULTS_LENGTH_MAX / 1024 / 1024} MB as JSON. Return less, or split the DAG.`,
});

const NO_REFS: ReadonlyMap<string, readonly string[]> = new Map();

/** Node → the keys that its arguments name. */
const refsOf = (request: MessageOf<'scheduler.invoke'>): ReadonlyMap<string, readonly string[]> => {
  let refs: Map<string, string[]> | undefined;
  for (const [node, parameters] of request.arguments) {
    for (const argument of parameters.values()) {
      if (!('ref' in argument)) continue;
      refs ??= new Map();
      refs.set(node, [...(refs.get(node) ?? []), argument.ref]);
    }
  }
  return refs ?? NO_REFS;
};

const NOT_PLACED: Schedule = new Map();

const NO_WORKERS: readonly WorkerId[] = [];

/** Most invocations need one attempt, so collections for restarts and flushes are allocated lazily. */
const openInvocation = (
  request: MessageOf<'scheduler.invoke'>,
  terms: InvocationTerms,
  startedUs: number,
): Invocation => ({
  // Not spread: V8 would copy the small object and then grow it field by field.
  plan: terms.plan,
  level: terms.level,
  timeoutMs: terms.timeoutMs,
  id: request.invocation,
  request,
  startedUs,
  deadlineUs: startedUs + terms.timeoutMs * 1_000,
  cancelTimer: () => undefined,
  status: 'waiting',
  attempt: 1,
  moves: 0,
  stoppedBy: undefined,
  restart: undefined,
  schedule: NOT_PLACED,
  placedUs: startedUs,
  sliceMs: undefined,
  wasCutOff: false,
  hasComputed: false,
  cancelClaimTimer: undefined,
  holds: NO_WORKERS,
  isLong: false,
  isUntried: false,
  results: new Map(),
  resultsLength: 0,
  sinkSessions: [],
  mergeTurns: 0,
  merger: undefined,
  sinkToken: undefined,
  workers: NO_WORKERS,
  reportedBy: undefined,
  conflictKeys: undefined,
  minimumVersions: NO_DEPENDENCIES,
  commits: 0,
  flushes: undefined,
  flushed: undefined,
  isStopped: false,
  progress: undefined,
  probedAttempt: 0,
  previousProgress: undefined,
});

const NO_NODES: readonly NodeId[] = [];

/** The unfinished sinks or, once there are none, the nodes whose full session has not arrived. */
const nodesAwaited = ({
  plan,
  results,
  sinkSessions,
  reportedBy,
}: Invocation): readonly NodeId[] => {
  const sinks = plan.sinks.filter((sink) => !results.has(sink));
  if (sinks.length > 0) return sinks;
  if (sinkSessions.every((session) => session.reportedBy === undefined)) return NO_NODES;
  const named = new Set(sinkSessions.flatMap((session) => session.reportedBy ?? []));
  return [...named].filter((node) => reportedBy?.has(node) !== true);
};

/** Whether no flush can have taken effect, and the deadline leaves time for an equally long attempt. */
const mayRepeat = ({ flushes, placedUs, deadlineUs }: Invocation, nowUs: number): boolean =>
  nowUs - placedUs < deadlineUs - nowUs &&
  (flushes?.values().every((flush) => flush.status === 'done' && flush.failure !== undefined) ??
    true);

/** Every cache that may hold state for the attempt. */
const cachesOf = (schedule: Schedule, participants: readonly CacheId[]): readonly CacheId[] => [
  ...new Set([...workersOf(schedule), ...participants]),
];

/** Sends the schedule to every executor that takes part; sources start when it arrives. */
const sendStart = (
  invocation: Invocation,
  { session, sessionToken }: Pick<MessageOf<'executor.start'>, 'session' | 'sessionToken'>,
  {
    fleet,
    ports,
    clusterStart,
  }: { readonly fleet: Fleet; readonly ports: Ports; readonly clusterStart: number | undefined },
): void => {
  const { plan, request, schedule } = invocation;
  const { dag, nodes, edges, withoutCloud, versions } = plan.start;
  const timeoutMs = Math.max(0, (invocation.deadlineUs - ports.clock.nowUs()) / 1_000);
  const executors = executorsOf(schedule);
  const messages = executors.map((executor) => {
    const message: MessageOf<'executor.start'> = {
      type: 'executor.start',
      space: plan.space,
      dag,
      nodes,
      edges,
      withoutCloud,
      versions,
      clusterStart,
      schedule,
      arguments: executors.length === 1 ? request.arguments : argumentsFor(invocation, executor),
      definitions: [...unsentDefinitions(invocation, executor, fleet)],
      session,
      sessionToken,
      timeoutMs,
      sliceMs: invocation.sliceMs,
      isUntried: invocation.isUntried ? true : undefined,
      store: request.store,
      trace: request.trace,
    };
    return [executorAddress(executor), message] as const;
  });
  for (const [address, message] of messages) ports.transport.send(address, message);
};

/**
 * The arguments that an executor needs: those of its own nodes, and of other nodes only the references,
 * which decide what its triggers carry. Values may be large, and are encoded once for each executor.
 */
function argumentsFor({ request, schedule }: Invocation, executor: ExecutorId): ArgumentMap {
  const needed: ArgumentMap = new Map();
  for (const [node, parameters] of request.arguments) {
    const own =
      schedule.get(node)?.executor === executor
        ? parameters
        : new Map([...parameters].filter(([, argument]) => 'ref' in argument));
    if (own.size > 0) needed.set(node, own);
  }
  return needed;
}

/**
 * After a conflict, pins one version of each conflicting key on one cache. All sources of the next attempt
 * start with the resulting session (docs/protocol.md#sessions).
 */
const sendPin = (
  { schedule, conflictKeys, request }: Invocation,
  session: Session,
  ports: Ports,
): void => {
  const [worker] = workersOf(schedule);
  ports.transport.send(cacheAddress(must(worker, 'a DAG has a node')), {
    type: 'cache.pin',
    // The reply is matched by its session, not by number.
    request: 0,
    from: SCHEDULER,
    session,
    keys: [...(conflictKeys ?? [])].toSorted(),
    trace: request.trace,
  });
};

const unsentDefinitions = (
  { plan, schedule }: Invocation,
  executor: ExecutorId,
  fleet: Fleet,
): readonly FunctionDefinition[] => {
  const state = must(fleet.executor(executor), `${executor} was just chosen`);
  const unsent: FunctionDefinition[] = [];
  for (const { id, function: name } of plan.dag.nodes) {
    if (schedule.get(id)?.executor !== executor) continue;
    const definition = must(plan.definitions.get(name), `${name} is part of the plan`);
    fleet.warm(state, qualify(plan.space, name));
    const version = functionVersionId(definition);
    if (state.definitions.has(version)) continue;
    state.definitions.add(version);
    unsent.push(definition);
  }
  return unsent;
};

const sendCancel = (invocation: Invocation, ports: Ports): void => {
  for (const executor of executorsOf(invocation.schedule)) {
    ports.transport.send(executorAddress(executor), {
      type: 'executor.cancel',
      invocation: invocation.id,
      attempt: invocation.attempt,
    });
  }
};

/** The results so far, in the order of the plan's sinks. */
function resultsOf({ plan, results }: Invocation): InvocationAnswer['results'] {
  const ordered: InvocationAnswer['results'] = new Map();
  for (const sink of plan.sinks) if (results.has(sink)) ordered.set(sink, results.get(sink));
  return ordered;
}

/** The invocation's answer if it ends now. */
const answerOf = (
  invocation: Invocation,
  end: { readonly sessionToken?: string | undefined; readonly failure?: Failure | undefined },
  ports: Ports,
): InvocationAnswer => ({
  invocation: invocation.id,
  consistency: invocation.level,
  attempts: invocation.attempt,
  durationUs: ports.clock.nowUs() - invocation.startedUs,
  results: resultsOf(invocation),
  sessionToken: end.sessionToken ?? '',
  failure: end.failure && localFailure(invocation.plan.space, end.failure),
  workers: invocation.workers,
});

const reportingNodes = ({ results, stoppedBy }: Invocation): string[] =>
  stoppedBy === undefined ? [...results.keys()] : [...results.keys(), stoppedBy];

/**
 * Emits `invocation.finished` and answers the gateway.
 * @param answer this invocation's, or the earlier answer for the same idempotency key
 */
const reply = (invocation: Invocation, answer: InvocationAnswer, ports: Ports): void => {
  const { request } = invocation;
  const { failure } = answer;
  // A stored answer's duration excludes the commit. A request that the client can retry has digests and
  // must get the same answer each time; all other durations include the commit.
  const isRepeatable = (request.identity?.digests.size ?? 0) > 0;
  const durationUs = isRepeatable ? answer.durationUs : ports.clock.nowUs() - invocation.startedUs;
  if (request.trace) {
    ports.events.emit({
      kind: 'invocation.finished',
      space: request.space,
      invocation: invocation.id,
      status: statusOf(failure),
      durationUs,
      attempts: invocation.attempt,
      heardFrom: failure === undefined ? undefined : reportingNodes(invocation),
      error:
        failure === undefined
          ? undefined
          : { type: failure.type, detail: failure.detail, node: failure.node },
    });
  }
  ports.transport.send(request.from, {
    type: 'invoked',
    request: request.request,
    ...answer,
    durationUs,
  });
};

const statusOf = (failure: Failure | undefined): 'succeeded' | 'failed' | 'cancelled' => {
  if (failure === undefined) return 'succeeded';
  return failure.type === 'cancelled' ? 'cancelled' : 'failed';
};
