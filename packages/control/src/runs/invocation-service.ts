/**
 * Takes an invocation from the route to the gateway, and tracks it until the history has it.
 */
import type { ControlCluster } from '../ports/cluster.ts';
import type { Endpoints } from '../ports/endpoints.ts';
import type { RunMasking, Unrecorded } from '../ports/masking.ts';
import type { RunRecorder } from '../ports/run-history.ts';
import type { WaitingRun } from '../protocol/accepted-records.ts';
import { type InvocationTarget, parseProgram, type Program } from '../protocol/program.ts';
import { boundsOf } from '../service/space-bounds.ts';
import { refusalOfLevel } from '../service/upgrade.ts';
import {
  type ConsistencyLevel,
  copyOfText,
  fail,
  type Failure,
  InFlightMap,
  type InvocationId,
  invocationLevel,
  type MachineId,
  type Result,
  segmentOfId,
  SPACE_LIMITS,
  spaceFull,
  succeed,
} from '@stormglass/core';
import {
  acceptedIdentity,
  type ArgumentMap,
  type EarlierAttempts,
  ignoreRefusal,
  type InvocationAnswer,
  type InvocationRequest,
  isNoteId,
  isPlatformFault,
  keptGiven,
  type RequestIdentity,
  type StoreEntry,
  StoreRefusal,
} from '@stormglass/runtime';
import { AcceptedRun } from './accepted-run.ts';
import {
  acceptedOf,
  boundOf,
  type BoundRequest,
  changeArguments,
  nameOf,
  requestOf,
} from './bound-request.ts';
import type { DurableQueue, Schedulers } from './durable-queue.ts';
import { invocationId, startedAtMsOf } from '../protocol/invocation-id.ts';
import {
  type Arrival,
  failedAnswer,
  finishedEvent,
  type InvocationRecord,
} from './invocation-record.ts';
import { QueueRecovery } from './queue-recovery.ts';
import { RunRecords } from './run-records.ts';
import { unrecordedToSave } from './waiting-record.ts';
import { type WaitingCatalog, WaitingRuns } from './waiting-runs.ts';

interface SubmitOptions {
  /** From {@link InvocationService.newId}, for a caller that has to know it beforehand. */
  readonly id?: InvocationId;
  /** Entries of `ownStore` that become durable together with the request, if it is accepted under `id`. */
  readonly savedWith?: readonly StoreEntry[];
  /** A synchronous call whose caller hangs up before it has begun is dropped. */
  readonly onClose?: (listener: () => void) => () => void;
  /** A synchronous call has begun. */
  readonly onRun?: (id: InvocationId) => void;
  /** Only for a synchronous call. */
  readonly unrecorded?: Unrecorded | undefined;
}

/** The state of a request when its caller is answered. A run that has been suspended counts as accepted. */
export type Submission =
  | { readonly status: 'accepted'; readonly invocation: InvocationId }
  | { readonly status: 'ended' | 'replayed'; readonly answer: InvocationAnswer };

/** An invocation that is tracked, and has not ended. */
interface Run {
  readonly record: InvocationRecord;
  readonly request: BoundRequest;
  readonly identity: RequestIdentity | undefined;
}

export type RefusalOf = (target: InvocationRequest['target']) => Failure | undefined;

interface RunCatalog extends WaitingCatalog {
  readonly programOf: (target: InvocationTarget, brought?: BoundRequest['definitions']) => Program;
  readonly targetOf: (program: Program) => InvocationTarget | undefined;
  readonly archiveUnversioned: (target: InvocationTarget) => Promise<Program>;
}

interface ServiceDependencies {
  readonly cluster: ControlCluster;
  readonly queue: DurableQueue;
  /** Runs the accepted invocations. */
  readonly assigner: Schedulers;
  /** Set where every machine has this service: ordinals and the ids of synchronous runs name the machine. */
  readonly machine?: MachineId | undefined;
  readonly catalog: RunCatalog;
  readonly history: RunRecorder;
  readonly masking: RunMasking;
  /** Milliseconds since 1970. */
  readonly nowMs: () => number;
  readonly onBug: (error: unknown) => void;
  /** The refusal of a call above the rate of an SLA that is missed. Only `main` has SLAs. */
  readonly refusalBySla?: RefusalOf | undefined;
  /** The refusal of a call while the event loop lags. Only the calls of `main` can be so many. */
  readonly refusalByLag?: RefusalOf | undefined;
  /** Opened for the links of runs that wait. */
  readonly endpoints?: Pick<Endpoints, 'reopen'> | undefined;
  /** A segment of a run that waits has ended, under this id. */
  readonly onSegmentEnded?: ((segment: InvocationId) => void) | undefined;
  /** `isAccepted`: the invocation was answered with 202. */
  readonly onSettled: (record: InvocationRecord, isAccepted: boolean) => void;
}

const QUEUE_FULL: Failure = {
  type: 'overloaded',
  detail: 'As many accepted invocations wait for their turn as there is room for. Try again later.',
};
const BUG: Failure = {
  type: 'internal',
  detail: 'The server made a mistake with this invocation; its log says which. Please report it.',
};

/** The scheduler had no room for the call. Nine calls in ten may end so, and none of them leaves a run. */
const isRefusal = (answer: InvocationAnswer): answer is InvocationAnswer & { failure: Failure } =>
  answer.attempts === 0 && answer.failure?.type === 'overloaded';

export class InvocationService {
  /** Only for the controller. */
  readonly waits: WaitingRuns;
  readonly #deps: ServiceDependencies;
  readonly #queue: DurableQueue;
  readonly #bounds: ReturnType<typeof boundsOf>;
  readonly #records: RunRecords;
  readonly #pending = new InFlightMap<InvocationId, Promise<InvocationAnswer>>();
  /** The accepted ones among those that have not ended. */
  readonly #acceptedRuns = new InFlightMap<InvocationId, AcceptedRun>();
  /** The callers that wait for an accepted run, and get its id at its first fault. */
  readonly #onFault = new Map<InvocationId, () => void>();
  /** Asynchronous invocations whose request is being made durable. */
  #accepting = 0;

  constructor(deps: ServiceDependencies) {
    this.#deps = deps;
    this.#queue = deps.queue;
    this.#bounds = boundsOf(deps.cluster);
    this.#records = new RunRecords(deps);
    this.waits = new WaitingRuns({
      ...deps,
      runSegment: (run, answer) => this.#runSegment(run, answer),
      onCheckpoint: (id, segment) => {
        this.#records.delete(id);
        this.#pending.delete(id);
        this.#acceptedRuns.delete(id);
        deps.masking.endRun(id);
        deps.onSegmentEnded?.(segment);
      },
    });
  }

  get scope(): DurableQueue['scope'] {
    return this.#queue.scope;
  }

  /** How many accepted invocations wait for the scheduler. */
  get queued(): number {
    return this.#queue.waiting;
  }

  /**
   * Resolves when the invocation has ended or, with `isAsync`, when it is durably queued. A failure means
   * that this request started nothing.
   * @param bound may be a failure, because a retry gets the recorded answer even if its target has changed
   */
  submit(
    bound: Result<BoundRequest>,
    identity: RequestIdentity | undefined,
    isAsync: boolean,
    options?: SubmitOptions,
  ): Promise<Result<Submission>> {
    const id = options?.id ?? this.newId(!isAsync && !(bound.ok && this.#mayWait(bound.value)));
    if (identity === undefined) return this.#run(bound, id, undefined, isAsync, options);
    return this.#deps.cluster.gateway.idempotency.runOnce<Submission>(identity, id, {
      run: () => this.#run(bound, id, identity, isAsync, options),
      replay: (answer) =>
        answer.checkpoint === undefined
          ? { status: 'replayed', answer: this.#forClient(answer.invocation, answer) }
          : { status: 'accepted', invocation: answer.invocation },
      join:
        isAsync && bound.ok
          ? async (running) =>
              this.#mayWait(bound.value)
                ? this.#whenAccepted(running)
                : this.#accept(
                    bound.value,
                    this.find(running) ?? this.#records.arrive(running, bound.value),
                    identity,
                  )
          : undefined,
    });
  }

  /** Ask once for each synchronous call, before its body is read. */
  refusalOfUnread(target: InvocationRequest['target']): Failure | undefined {
    return this.#deps.refusalByLag?.(target);
  }

  /** @param isSynchronous the run stays on this machine, so its id may name it */
  newId(isSynchronous = false): InvocationId {
    const { cluster, nowMs } = this.#deps;
    const machine = isSynchronous ? this.#deps.machine : undefined;
    const id = invocationId(Math.floor(nowMs()), cluster.ports.random.next(), machine);
    return this.#records.has(id) ? this.newId(isSynchronous) : id;
  }

  /** Records a failed run for a request that cannot start, and has no caller who could be told. */
  recordRefused(
    target: InvocationTarget,
    { trigger, consistency: asked }: { trigger: string; consistency: ConsistencyLevel | undefined },
    failure: Failure,
  ): void {
    const consistency = invocationLevel(asked, target.kind === 'dag' ? target.dag : undefined);
    const request = { target, consistency, trigger, arguments: new Map(), trace: true };
    const record = this.#records.track(request, this.#records.arrive(this.newId(), request));
    this.#deps.onSettled(this.#records.end(record, failedAnswer(record, failure)), false);
  }

  /** Like {@link recordRefused}, under an id that someone may have. Resolves when the record is durable. */
  async recordFailed(
    id: InvocationId,
    origin: Pick<BoundRequest, 'target' | 'consistency' | 'trigger' | 'note'>,
    failure: Failure,
  ): Promise<void> {
    const request = { ...origin, arguments: new Map(), trace: true };
    const arrival = this.#records.arrive(id, request);
    const answer = failedAnswer({ id, ...origin }, failure);
    await this.#queue.accept({ ...origin, ...arrival, program: arrival.program.text, answer });
    this.#deps.onSettled(this.#records.end(this.#records.track(request, arrival), answer), true);
  }

  /** Those of the ids that belong to runs which have ended, or are in the queue. */
  async known(ids: readonly InvocationId[]): Promise<ReadonlySet<InvocationId>> {
    // Taken first, because a run leaves the memory for the history.
    const inMemory = ids.filter((id) => this.#records.has(id));
    const recorded = await this.#deps.history.reader()?.known(ids).catch(ignoreRefusal);
    return new Set([...inMemory, ...(recorded ?? [])]);
  }

  /** Ends the invocation with the failure `cancelled`. Does nothing if it has ended or is unknown. */
  cancel(id: InvocationId): void {
    const segment = this.waits.segmentIdOf(id);
    this.#acceptedRuns.get(id)?.noteCancelled();
    // The scheduler knows the invocations of all spaces.
    if (!this.#pending.has(id) || this.#deps.assigner.cancel(segment)) return;
    if (!this.#queue.withdraw(id)) this.#deps.cluster.gateway.cancel(segment);
  }

  /** Resolves when every invocation has ended. */
  async cancelAll(): Promise<void> {
    for (const { id } of this.all()) this.cancel(id);
    await Promise.all(this.#pending.values());
  }

  find(id: InvocationId): InvocationRecord | undefined {
    return this.#records.find(id);
  }

  /** Resolves when the invocation ends or is suspended; `undefined` if it does not run. */
  readonly whenSettled = (id: InvocationId): Promise<InvocationAnswer> | undefined =>
    this.#pending.get(id);

  /** Whether this is an accepted invocation that has not ended, or the current segment of one. */
  isDurable(segment: InvocationId): boolean {
    const { run } = segmentOfId(segment);
    return (
      this.#queue.has(run) && this.#pending.has(run) && this.waits.segmentIdOf(run) === segment
    );
  }

  /** Whether the accepted invocation waits in the queue, or has met a fault of the platform. */
  isHeldUp(id: InvocationId): boolean {
    return this.#queue.isWaiting(id) || this.#acceptedRuns.get(id)?.retry !== undefined;
  }

  /** Newest first. */
  all(): readonly InvocationRecord[] {
    return this.#records.all();
  }

  /** Drops ended invocations that the history has taken over. */
  release(ids: readonly InvocationId[]): void {
    for (const id of ids) this.#records.drop(id);
  }

  /**
   * Recovers the invocations accepted before a restart, and queues the unfinished ones again. Resolves when
   * all can be looked up.
   */
  resume(): Promise<void> {
    const recovery = new QueueRecovery({
      ...this.#deps,
      records: this.#records,
      waits: this.waits,
      start: (request, arrival, identity) => void this.#start(request, arrival, identity),
      runSegment: (run, recorded) => this.#runSegment(run, recorded),
      forClient: (id, answer, accepted) => this.#forClient(id, answer, accepted),
      saveAnswer: (answer, args, program) => this.#saveAnswer(answer, args, program),
    });
    return this.waits.start(() => recovery.resumeAll());
  }

  async #run(
    bound: Result<BoundRequest>,
    id: InvocationId,
    identity: RequestIdentity | undefined,
    isAsync: boolean,
    options: SubmitOptions = {},
  ): Promise<Result<Submission>> {
    const { savedWith, onClose, onRun, unrecorded } = options;
    const { masking } = this.#deps;
    // A run that is suspended until its start has no answer that a repeated request would find.
    if (identity !== undefined && options.id !== undefined && (await this.#isKnown(id, identity)))
      return succeed({ status: 'accepted', invocation: id });
    const mayWait = bound.ok && this.#mayWait(bound.value);
    const late = masking.isReady ? undefined : await masking.whenReady();
    // A schedule, whose mark is saved with the request, has no caller who could try again.
    const refusal =
      bound.ok && savedWith === undefined && bound.value.draft === undefined
        ? this.#deps.refusalBySla?.(nameOf(bound.value.target))
        : undefined;
    const failure = late ?? refusal;
    const admitted = failure === undefined ? this.#admit(bound, isAsync, mayWait) : fail(failure);
    if (!admitted.ok) {
      this.#unlock(identity);
      return admitted;
    }
    const request = changeArguments(admitted.value, masking.withPlaceholders);
    const arrival = this.#records.arrive(id, request);
    if (mayWait) return this.#runWaiting(request, arrival, identity, isAsync, options);
    if (!isAsync) {
      if (unrecorded !== undefined) masking.beginRun(id, unrecorded);
      const started = this.#start(request, arrival, identity);
      onRun?.(id);
      const stopListening = onClose?.(() => {
        // A duplicate of the request may have been answered with 202.
        if (!this.#queue.has(id)) this.#deps.cluster.gateway.abandon(id);
      });
      const answer = await started;
      masking.endRun(id);
      stopListening?.();
      if (isRefusal(answer)) return fail(answer.failure);
      return succeed({ status: answer.invocation === id ? 'ended' : 'replayed', answer });
    }
    // The identity keeps a restart from running the invocation a second time.
    const durableIdentity = identity ?? acceptedIdentity(id);
    this.#accepting += 1;
    try {
      const accepted = await this.#accept(request, arrival, durableIdentity, savedWith);
      void this.#start(request, arrival, durableIdentity);
      return succeed(accepted);
    } catch (error) {
      this.#unlock(identity);
      throw error;
    } finally {
      this.#accepting -= 1;
    }
  }

  #mayWait({ target, definitions, isDryRun, startAtMs }: BoundRequest): boolean {
    return (
      startAtMs !== undefined ||
      (isDryRun !== true && this.#deps.catalog.mayWait(target, definitions))
    );
  }

  /** Releases the lock of the idempotency key, unless the run is new. */
  async #isKnown(id: InvocationId, identity: RequestIdentity): Promise<boolean> {
    let isKnown = true;
    try {
      isKnown = (await this.waits.has(id)) || this.#records.has(id);
      return isKnown;
    } finally {
      if (isKnown) this.#unlock(identity);
    }
  }

  /** Answers a duplicate of a request that may wait, once the first is durable. */
  async #whenAccepted(id: InvocationId): Promise<Submission> {
    if ((await this.waits.has(id)) || this.#records.has(id))
      return { status: 'accepted', invocation: id };
    throw new StoreRefusal({
      type: 'unavailable',
      detail: 'An equal request is under way. Try again.',
    });
  }

  /** A run that can be suspended is accepted even if its caller waits, who gets its id at a checkpoint. */
  async #runWaiting(
    { usesUpKey: _usesUpKey, startAtMs, ...request }: BoundRequest,
    { id, ...arrived }: Arrival,
    given: RequestIdentity | undefined,
    isAsync: boolean,
    { savedWith, unrecorded, onRun }: SubmitOptions,
  ): Promise<Result<Submission>> {
    const { history, masking } = this.#deps;
    const identity = given ?? acceptedIdentity(id);
    const firstBlock = history.addStart(id, arrived.ordinal);
    const arrival = { id, ...arrived, firstBlock };
    const accepted = succeed({ status: 'accepted', invocation: id } as const);
    this.#accepting += 1;
    try {
      const state = {
        firstBlock,
        startAtMs,
        unrecorded: unrecorded && unrecordedToSave(unrecorded, request.arguments),
      };
      await this.waits.accept(
        acceptedOf(this.#deps.masking, request, arrival, identity),
        arrival.program,
        state,
        savedWith,
      );
    } catch (error) {
      this.#unlock(given);
      throw error;
    } finally {
      this.#accepting -= 1;
    }
    if (startAtMs !== undefined) {
      this.#unlock(given);
      return accepted;
    }
    if (unrecorded !== undefined) masking.beginRun(id, unrecorded);
    const started = this.#start(request, arrival, identity);
    if (isAsync) return accepted;
    onRun?.(id);
    const faulted = new Promise<void>((resolve) => this.#onFault.set(id, resolve));
    const answer = await Promise.race([started, faulted]);
    this.#onFault.delete(id);
    if (answer === undefined || answer.checkpoint !== undefined) return accepted;
    return succeed({ status: answer.invocation === id ? 'ended' : 'replayed', answer });
  }

  /** @param recorded the answer that the segment already has, as in storage */
  #runSegment(run: WaitingRun, recorded?: InvocationAnswer): void {
    const { id, startedAtMs, ordinal, request, waiting } = run;
    const { firstBlock, unrecorded } = waiting;
    if (unrecorded !== undefined) this.#deps.masking.beginRun(id, unrecorded);
    const arrival = { id, startedAtMs, ordinal, firstBlock, program: parseProgram(run.program) };
    void this.#start(
      boundOf(this.#deps.masking, run, request),
      arrival,
      request.identity,
      recorded,
    );
    if (waiting.isCancelled === true) this.cancel(id);
  }

  #admit(bound: Result<BoundRequest>, isAsync: boolean, mayWait: boolean): Result<BoundRequest> {
    if (!bound.ok) return bound;
    if (
      this.#bounds !== undefined &&
      this.#pending.size + this.#accepting > SPACE_LIMITS.waitingRuns
    )
      return fail(spaceFull('runs'));
    const tooEarly = refusalOfLevel(this.#deps.cluster, bound.value.consistency);
    if (tooEarly !== undefined) return fail(tooEarly);
    const noRoom = mayWait ? this.waits.refusal() : undefined;
    if (noRoom !== undefined) return fail(noRoom);
    if (!isAsync && !mayWait) return bound;
    // The scheduler would refuse the token only after the 202, which its caller may never look behind.
    const { sessionToken } = bound.value;
    const refusal = sessionToken && this.#deps.cluster.signer.refusalOf(sessionToken);
    if (refusal) return fail(refusal);
    return this.#queue.isFull ? fail(QUEUE_FULL) : bound;
  }

  async #accept(
    request: BoundRequest,
    arrival: Arrival,
    identity: RequestIdentity,
    savedWith?: SubmitOptions['savedWith'],
  ): Promise<Submission> {
    await this.#queue.accept(acceptedOf(this.#deps.masking, request, arrival, identity), savedWith);
    return { status: 'accepted', invocation: arrival.id };
  }

  /** Resolves when the invocation has ended. A bug on the way becomes the failure `internal`. */
  #start(
    request: BoundRequest,
    arrival: Arrival,
    identity: RequestIdentity | undefined,
    recorded?: InvocationAnswer,
  ): Promise<InvocationAnswer> {
    const record = this.#records.track(request, arrival);
    const pending = this.#execute({ record, request, identity }, recorded);
    this.#pending.set(record.id, pending);
    return pending;
  }

  async #execute(run: Run, recorded: InvocationAnswer | undefined): Promise<InvocationAnswer> {
    const { record, request } = run;
    const { id } = record;
    const queue = this.#queue;
    let answer: InvocationAnswer;
    let first: InvocationAnswer | undefined;
    try {
      let reply = await (queue.has(id)
        ? this.#runAccepted(run, recorded)
        : this.#runForCaller(run));
      queue.dispatch();
      if (this.waits.isActive(id)) {
        reply = await this.waits.onAnswer(id, reply);
        if (reply.checkpoint !== undefined) return reply;
      }
      if (reply.invocation !== id) first = this.#forClient(reply.invocation, reply);
      answer = this.#forClient(id, reply, record);
      // A synchronous invocation is in the queue too if a duplicate was answered with 202 meanwhile.
      if (queue.has(id))
        await this.#saveAnswer(answer, request.arguments, this.#records.tracked(id).program);
    } catch (error) {
      this.#deps.onBug(error);
      queue.dispatch();
      answer = failedAnswer(record, BUG);
    }
    if (isRefusal(answer) && !queue.has(id)) {
      this.#records.delete(id);
      this.#pending.delete(id);
      return answer;
    }
    const ended = this.#records.end(this.#records.tracked(id), answer, first !== undefined);
    this.#pending.delete(id);
    this.#acceptedRuns.delete(id);
    if (this.waits.isActive(id)) {
      this.#deps.onSegmentEnded?.(this.waits.segmentIdOf(id));
      this.#deps.masking.endRun(id);
      this.waits.onEnded(id);
    }
    try {
      this.#deps.onSettled(ended, queue.has(id));
    } catch (error) {
      // The invocation has taken effect, so its answer stands. Nobody awaits an accepted invocation, and
      // an unhandled rejection would end the server.
      this.#deps.onBug(error);
    }
    return first ?? answer;
  }

  #saveAnswer(answer: InvocationAnswer, args: ArgumentMap, program: Program): Promise<void> {
    const { masking } = this.#deps;
    const masked = masking.inArguments(answer.invocation, args);
    return this.#queue.saveAnswer(masking.inAnswer(answer), masked, program);
  }

  /** Releases the lock of the idempotency key. */
  #runForCaller(run: Run): Promise<InvocationAnswer> {
    const { record, request, identity } = run;
    const { gateway } = this.#deps.cluster;
    const invoked = gateway.invokeUnlocked(requestOf(this.#deps, record.id, request, identity));
    if (identity === undefined) return invoked;
    return invoked.then(async ({ type: _type, request: _request, isUnrecorded, ...answer }) => {
      if (this.#queue.has(record.id) && isPlatformFault(answer.failure))
        return this.#runAccepted(run, answer);
      const isKeyFree = isUnrecorded === true && request.usesUpKey?.(answer) === false;
      if (isUnrecorded === true && !isKeyFree) await gateway.recordAnswer(identity, answer);
      this.#unlock(identity, isKeyFree ? undefined : answer);
      return answer;
    });
  }

  /** Holds the lock of the idempotency key over all faults, and releases it at the end. */
  async #runAccepted(
    { record, request, identity }: Run,
    fault?: InvocationAnswer,
  ): Promise<InvocationAnswer> {
    const { id } = record;
    const { assigner, cluster, nowMs } = this.#deps;
    const segment = this.waits.segmentIdOf(id);
    const send = (earlier: EarlierAttempts | undefined): Promise<InvocationAnswer> => {
      const requestNow = (): InvocationRequest => ({
        ...requestOf(this.#deps, id, this.#retarget(id, request), identity),
        ...this.waits.segmentOf(id),
        isAccepted: true,
        earlier,
      });
      return assigner.run(segment, requestNow);
    };
    const run: AcceptedRun = new AcceptedRun({
      send: (earlier, pauseMs) => {
        if (pauseMs > 0) this.#records.update({ ...this.#records.tracked(id), retry: run.retry });
        if (pauseMs > 0) this.#onFault.get(id)?.();
        const enqueue = () => this.#queue.enqueue(id, request, () => send(earlier), pauseMs);
        // A cancellation finds the run neither in the queue nor at a scheduler while it is being pinned.
        const pinned = this.#pinIfWaits(id, request);
        return pinned?.then(() => (run.isCancelled ? undefined : enqueue())) ?? enqueue();
      },
      recall: async () => {
        const found =
          identity && (await cluster.gateway.recall(identity.key, segment).catch(ignoreRefusal));
        return found?.answer.invocation === segment ? found.answer : undefined;
      },
      failedAnswer: (failure) => failedAnswer(record, failure),
      onEndedHere: (answer) => {
        if (!request.trace || answer.checkpoint !== undefined) return;
        const given = answer.failure && keptGiven(request.given);
        cluster.emit({ ...finishedEvent(segment, cluster.space, answer), ...given });
      },
      nowMs,
      random: () => cluster.ports.random.next(),
    });
    this.#acceptedRuns.set(id, run);
    const { answer, isWithdrawn } = await run.untilEnd(fault);
    this.#unlock(identity, isWithdrawn ? undefined : answer);
    return answer;
  }

  /** A queued run follows the changes of its DAG, and one of them may have brought a wait. */
  #pinIfWaits(
    id: InvocationId,
    { definitions, isDryRun }: BoundRequest,
  ): Promise<void> | undefined {
    const { catalog } = this.#deps;
    const record = this.#records.tracked(id);
    if (record.target.kind !== 'dag' || isDryRun === true || this.waits.isPinned(id))
      return undefined;
    const target = catalog.targetOf(record.program);
    if (target === undefined || !catalog.mayWait(target, definitions)) return undefined;
    if (definitions !== undefined && record.program.version === 0) return undefined;
    const now = { ...record, target, program: catalog.programOf(target, definitions) };
    this.#records.update(now);
    // Without the pin the scheduler refuses the run, which then comes here again.
    return this.waits.pinLate(id, now).catch(ignoreRefusal);
  }

  /**
   * Signs the session token, and copies the results so that they do not retain the frame they came in.
   * @param record is needed for the run of a note, whose id holds no time
   */
  #forClient(
    invocation: InvocationId,
    answer: InvocationAnswer & { readonly isReadOnly?: boolean | undefined },
    record?: Pick<InvocationRecord, 'startedAtMs'>,
  ): InvocationAnswer {
    const { consistency, attempts, durationUs, failure, workers } = answer;
    const startedAtMs = isNoteId(invocation)
      ? (record?.startedAtMs ?? Infinity)
      : startedAtMsOf(invocation);
    const results: InvocationAnswer['results'] = new Map();
    let sessionToken = '';
    if (failure === undefined) {
      for (const [sink, value] of answer.results)
        results.set(sink, value === undefined ? value : copyOfText(value));
      sessionToken = this.#deps.cluster.signer.sign(
        answer.sessionToken,
        this.waits.segmentAtMsOf(invocation) ?? startedAtMs,
        answer.isReadOnly,
      );
    }
    return {
      invocation,
      consistency,
      attempts,
      durationUs,
      results,
      ...(answer.hasOtherSinks === true && { hasOtherSinks: true }),
      sessionToken,
      failure,
      workers,
    };
  }

  /** Follows a change or rename of the target that happened while the invocation was queued. */
  #retarget(id: InvocationId, request: BoundRequest): BoundRequest {
    const { catalog, history } = this.#deps;
    const record = this.#records.tracked(id);
    if (this.waits.isPinned(id)) return { ...request, target: record.target };
    const { definitions } = request;
    // A draft names its parts as they were called when it was sent.
    const isBrought = definitions !== undefined && record.program.version === 0;
    const target = isBrought ? request.target : catalog.targetOf(record.program);
    if (target === undefined) return request;
    // After a fault the trace goes on from its earlier attempts.
    const hasBegun = (record.retry?.attempts ?? 0) > 0 || this.waits.isActive(id);
    const firstBlock = hasBegun ? record.firstBlock : history.addStart(id, record.ordinal);
    const program = catalog.programOf(target, definitions);
    this.#records.update({ ...record, target, program, firstBlock });
    if (target.kind === 'dag') return { ...request, target };
    // A function runs as a single node that has the function's name.
    const args: ArgumentMap = new Map(
      Array.from(request.arguments.values(), (parameters) => [target.name, parameters]),
    );
    return { ...request, target, arguments: args };
  }

  /** Waiting duplicates get the answer. Without one, the first of them runs. */
  #unlock(identity: RequestIdentity | undefined, answer?: InvocationAnswer): void {
    if (identity !== undefined)
      this.#deps.cluster.gateway.idempotency.release(identity.key, answer);
  }
}
