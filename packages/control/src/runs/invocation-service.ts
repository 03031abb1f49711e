/**
 * Takes an invocation from the route to the gateway, and tracks it until the history has it.
 *
 * Without a history, ended invocations are retained up to a number and a size; those that ended first are
 * evicted first. A running invocation is never evicted.
 */
import type { ControlCluster } from '../ports/cluster.ts';
import type { RunMasking, Unrecorded } from '../ports/masking.ts';
import type { RunRecorder } from '../ports/run-history.ts';
import type { AcceptedInvocation } from '../protocol/accepted-records.ts';
import { type InvocationTarget, parseProgram, type Program } from '../protocol/program.ts';
import { startOfYearMs } from '../service/calendar.ts';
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
  must,
  numberOfMachine,
  type Result,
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
  isPlatformFault,
  type RequestIdentity,
  type StoreEntry,
} from '@stormglass/runtime';
import { AcceptedRun } from './accepted-run.ts';
import type { DurableQueue, Schedulers } from './durable-queue.ts';
import { invocationId, startedAtMsOf } from './invocation-id.ts';
import {
  failedAnswer,
  finishedEvent,
  type InvocationRecord,
  INVOCATIONS_RETAINED_MAX,
  lengthOfArguments,
  mapArguments,
  RESULT_CHARACTERS_RETAINED_MAX,
  runOf,
} from './invocation-record.ts';

/** A request whose target exists and whose arguments fit the target. */
export interface BoundRequest extends Omit<
  InvocationRequest,
  'invocation' | 'target' | 'identity' | 'earlier' | 'recordsOnlyWrites' | 'secrets'
> {
  readonly target: InvocationTarget;
  readonly consistency: ConsistencyLevel;
  /** The name of the trigger that starts the run. */
  readonly trigger?: string | undefined;
  /** The draft that `definitions` were made from. */
  readonly draft?: InvocationRecord['draft'];
  /** Whether a run that has written nothing uses up its idempotency key. By default each one does. */
  readonly usesUpKey?: ((answer: InvocationAnswer) => boolean) | undefined;
}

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

/** The state of a request when its caller is answered. */
export type Submission =
  | { readonly status: 'accepted'; readonly invocation: InvocationId }
  | { readonly status: 'ended' | 'replayed'; readonly answer: InvocationAnswer };

/** Assigned when an invocation arrives. An accepted invocation keeps it over a restart. */
type Arrival = Pick<InvocationRecord, 'id' | 'startedAtMs' | 'ordinal' | 'program'>;

/** An invocation that is tracked, and has not ended. */
interface Run {
  readonly record: InvocationRecord;
  readonly request: BoundRequest;
  readonly identity: RequestIdentity | undefined;
}

export type RefusalOf = (target: InvocationRequest['target']) => Failure | undefined;

interface RunCatalog {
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

const nameOf = (target: InvocationTarget): InvocationRequest['target'] =>
  target.kind === 'dag' ? { dag: target.dag.name } : { function: target.name };

function changeArguments(
  request: BoundRequest,
  change: (args: ArgumentMap) => ArgumentMap,
): BoundRequest {
  const args = change(request.arguments);
  return args === request.arguments ? request : { ...request, arguments: args };
}

const RESUMED_AT_ONCE_MAX = 200;

/** The scheduler had no room for the call. Nine calls in ten may end so, and none of them leaves a run. */
const isRefusal = (answer: InvocationAnswer): answer is InvocationAnswer & { failure: Failure } =>
  answer.attempts === 0 && answer.failure?.type === 'overloaded';

const ORDINAL_EPOCH_MS = startOfYearMs(2020);
/** In a cluster, an ordinal modulo this is its machine's number, so none repeats. */
const ORDINAL_STEP = 40;

function weightOf({ failure, sessionToken, results }: InvocationAnswer): number {
  if (failure !== undefined) return failure.detail.length + (failure.error?.stack.length ?? 0);
  let weight = sessionToken.length;
  for (const value of results.values()) weight += value?.length ?? 0;
  return weight;
}

export class InvocationService {
  readonly #deps: ServiceDependencies;
  readonly #queue: DurableQueue;
  readonly #bounds: ReturnType<typeof boundsOf>;
  readonly #records = new InFlightMap<InvocationId, InvocationRecord>();
  readonly #pending = new InFlightMap<InvocationId, Promise<InvocationAnswer>>();
  /** The accepted ones among those that have not ended. */
  readonly #acceptedRuns = new InFlightMap<InvocationId, AcceptedRun>();
  /** In order of completion, so a long invocation can still be looked up after it ends. */
  #ended: InvocationId[] = [];
  /** How many entries at the front of `#ended` are evicted already. */
  #evicted = 0;
  #lastOrdinal = 0;
  #weight = 0;
  /** Asynchronous invocations whose request is being made durable. */
  #accepting = 0;

  constructor(deps: ServiceDependencies) {
    this.#deps = deps;
    this.#queue = deps.queue;
    this.#bounds = boundsOf(deps.cluster);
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
    const id = options?.id ?? this.newId(!isAsync);
    if (identity === undefined) return this.#run(bound, id, undefined, isAsync, options);
    return this.#deps.cluster.gateway.idempotency.runOnce<Submission>(identity, id, {
      run: () => this.#run(bound, id, identity, isAsync, options),
      replay: (answer) => ({
        status: 'replayed',
        answer: this.#forClient(answer.invocation, answer),
      }),
      join:
        isAsync && bound.ok
          ? (running) =>
              this.#accept(
                bound.value,
                this.find(running) ?? this.#arrive(running, bound.value),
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
    const record = this.#track(request, this.#arrive(this.newId(), request));
    this.#deps.onSettled(this.#end(record, failedAnswer(record, failure)), false);
  }

  /** Ends the invocation with the failure `cancelled`. Does nothing if it has ended or is unknown. */
  cancel(id: InvocationId): void {
    this.#acceptedRuns.get(id)?.noteCancelled();
    // The scheduler knows the invocations of all spaces.
    if (!this.#pending.has(id) || this.#deps.assigner.cancel(id)) return;
    if (!this.#queue.withdraw(id)) this.#deps.cluster.gateway.cancel(id);
  }

  /** Resolves when every invocation has ended. */
  async cancelAll(): Promise<void> {
    for (const { id } of this.all()) this.cancel(id);
    await Promise.all(this.#pending.values());
  }

  find(id: InvocationId): InvocationRecord | undefined {
    return this.#records.get(id);
  }

  /** Resolves when the invocation ends; `undefined` if it has ended or is unknown. */
  readonly whenSettled = (id: InvocationId): Promise<InvocationAnswer> | undefined =>
    this.#pending.get(id);

  /** Whether the accepted invocation waits in the queue, or has met a fault of the platform. */
  isHeldUp(id: InvocationId): boolean {
    return this.#queue.isWaiting(id) || this.#acceptedRuns.get(id)?.retry !== undefined;
  }

  /** Newest first. */
  all(): readonly InvocationRecord[] {
    return [...this.#records.values()].toSorted((a, b) => b.ordinal - a.ordinal);
  }

  /** Drops ended invocations that the history has taken over. */
  release(ids: readonly InvocationId[]): void {
    for (const id of ids) this.#drop(id);
  }

  /**
   * Recovers the invocations accepted before a restart, and queues the unfinished ones again. Resolves when
   * all can be looked up.
   */
  async resume(): Promise<void> {
    const all = await this.#queue.load();
    if (all.length === 0) return;
    await this.#deps.assigner.findRunning();
    const ids = all.map(({ id }) => id);
    const recorded = new Set(await this.#deps.history.reader()?.known(ids).catch(ignoreRefusal));
    await Promise.all(Array.from(recorded, (id) => this.#queue.forget(id)));
    const unrecorded = all.filter(({ id }) => !recorded.has(id));
    // Their answers are looked up together, and they enter the queue in their order.
    let last: Promise<unknown> = Promise.resolve();
    for (const [index, accepted] of unrecorded.entries()) {
      // One record that cannot be resumed must not fail this start, and every later one.
      const resumed = this.#resume(accepted, last).catch(ignoreRefusal).catch(this.#deps.onBug);
      last = Promise.all([last, resumed]);
      if ((index + 1) % RESUMED_AT_ONCE_MAX === 0) await last;
    }
    await last;
  }

  async #run(
    bound: Result<BoundRequest>,
    id: InvocationId,
    identity: RequestIdentity | undefined,
    isAsync: boolean,
    { savedWith, onClose, onRun, unrecorded }: SubmitOptions = {},
  ): Promise<Result<Submission>> {
    const { masking } = this.#deps;
    const late = masking.isReady ? undefined : await masking.whenReady();
    // A schedule, whose mark is saved with the request, has no caller who could try again.
    const refusal =
      bound.ok && savedWith === undefined && bound.value.draft === undefined
        ? this.#deps.refusalBySla?.(nameOf(bound.value.target))
        : undefined;
    const failure = late ?? refusal;
    const admitted = failure === undefined ? this.#admit(bound, isAsync) : fail(failure);
    if (!admitted.ok) {
      this.#unlock(identity);
      return admitted;
    }
    const request = changeArguments(admitted.value, masking.withPlaceholders);
    const arrival = this.#arrive(id, request);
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

  #admit(bound: Result<BoundRequest>, isAsync: boolean): Result<BoundRequest> {
    if (!bound.ok) return bound;
    if (
      this.#bounds !== undefined &&
      this.#pending.size + this.#accepting > SPACE_LIMITS.waitingRuns
    )
      return fail(spaceFull('runs'));
    const tooEarly = refusalOfLevel(this.#deps.cluster, bound.value.consistency);
    if (tooEarly !== undefined) return fail(tooEarly);
    if (!isAsync) return bound;
    // The scheduler would refuse the token only after the 202, which its caller may never look behind.
    const { sessionToken } = bound.value;
    const refusal = sessionToken && this.#deps.cluster.signer.refusalOf(sessionToken);
    if (refusal) return fail(refusal);
    return this.#queue.isFull ? fail(QUEUE_FULL) : bound;
  }

  async #accept(
    { target, consistency, trigger, draft, ...options }: BoundRequest,
    { id, startedAtMs, ordinal, program }: Arrival,
    identity: RequestIdentity,
    savedWith?: SubmitOptions['savedWith'],
  ): Promise<Submission> {
    const { withPlaceholders, seal } = this.#deps.masking;
    const sealed = mapArguments(withPlaceholders(options.arguments), seal);
    const request = { ...options, arguments: sealed, identity };
    const accepted = {
      id,
      ordinal,
      target,
      program: program.text,
      startedAtMs,
      consistency,
      trigger,
      draft,
      isDryRun: options.isDryRun,
      request,
    };
    await this.#queue.accept(accepted, savedWith);
    return { status: 'accepted', invocation: id };
  }

  /** Resolves when the invocation has ended. A bug on the way becomes the failure `internal`. */
  #start(
    request: BoundRequest,
    arrival: Arrival,
    identity: RequestIdentity | undefined,
  ): Promise<InvocationAnswer> {
    const record = this.#track(request, arrival);
    const pending = this.#execute({ record, request, identity });
    this.#pending.set(record.id, pending);
    return pending;
  }

  async #execute(run: Run): Promise<InvocationAnswer> {
    const { record, request } = run;
    const { id } = record;
    const queue = this.#queue;
    let answer: InvocationAnswer;
    let first: InvocationAnswer | undefined;
    try {
      const reply = await (queue.has(id) ? this.#runAccepted(run) : this.#runForCaller(run));
      queue.dispatch();
      if (reply.invocation !== id) first = this.#forClient(reply.invocation, reply);
      answer = this.#forClient(id, reply);
      // A synchronous invocation is in the queue too if a duplicate was answered with 202 meanwhile.
      if (queue.has(id))
        await this.#saveAnswer(answer, request.arguments, this.#tracked(id).program);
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
    const ended = this.#end(this.#tracked(id), answer, first !== undefined);
    this.#pending.delete(id);
    this.#acceptedRuns.delete(id);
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
    const invoked = gateway.invokeUnlocked(this.#requestOf(record.id, request, identity));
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
    const send = (earlier: EarlierAttempts | undefined): Promise<InvocationAnswer> => {
      const requestNow = (): InvocationRequest => ({
        ...this.#requestOf(id, this.#retarget(id, request), identity),
        isAccepted: true,
        earlier,
      });
      return assigner.run(id, requestNow);
    };
    const run: AcceptedRun = new AcceptedRun({
      send: (earlier, pauseMs) => {
        if (pauseMs > 0) this.#records.set(id, { ...this.#tracked(id), retry: run.retry });
        return this.#queue.enqueue(id, request.arguments, () => send(earlier), pauseMs);
      },
      recall: async () => {
        const found =
          identity && (await cluster.gateway.recall(identity.key, id).catch(ignoreRefusal));
        return found?.answer.invocation === id ? found.answer : undefined;
      },
      failedAnswer: (failure) => failedAnswer(record, failure),
      onEndedHere: (answer) => {
        if (request.trace) cluster.emit(finishedEvent(id, cluster.space, answer));
      },
      nowMs,
      random: () => cluster.ports.random.next(),
    });
    this.#acceptedRuns.set(id, run);
    const { answer, isWithdrawn } = await run.untilEnd(fault);
    this.#unlock(identity, isWithdrawn ? undefined : answer);
    return answer;
  }

  #requestOf(
    invocation: InvocationId,
    request: BoundRequest,
    identity: RequestIdentity | undefined,
  ): InvocationRequest {
    const { signer } = this.#deps.cluster;
    const { sessionToken } = request;
    return {
      invocation,
      identity,
      recordsOnlyWrites: request.usesUpKey && identity && true,
      target: nameOf(request.target),
      arguments: request.arguments,
      consistency: request.consistency,
      sessionToken: sessionToken === undefined ? undefined : signer.verify(sessionToken),
      store: request.store,
      timeoutMs: request.timeoutMs,
      trace: request.trace,
      traceparent: request.traceparent,
      definitions: request.definitions,
      isDryRun: request.isDryRun,
      keepsResults: request.keepsResults,
      secrets: this.#deps.masking.readable,
    };
  }

  /** Signs the session token, and copies the results so that they do not retain the frame they came in. */
  #forClient(
    invocation: InvocationId,
    answer: InvocationAnswer & { readonly isReadOnly?: boolean | undefined },
  ): InvocationAnswer {
    const { consistency, attempts, durationUs, failure, workers } = answer;
    const results: InvocationAnswer['results'] = new Map();
    let sessionToken = '';
    if (failure === undefined) {
      for (const [sink, value] of answer.results)
        results.set(sink, value === undefined ? value : copyOfText(value));
      sessionToken = this.#deps.cluster.signer.sign(
        answer.sessionToken,
        startedAtMsOf(invocation),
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
    const record = this.#tracked(id);
    const { definitions } = request;
    // A draft names its parts as they were called when it was sent.
    const isBrought = definitions !== undefined && record.program.version === 0;
    const target = isBrought ? request.target : catalog.targetOf(record.program);
    if (target === undefined) return request;
    // After a fault the trace goes on from its earlier attempts.
    const hasBegun = (record.retry?.attempts ?? 0) > 0;
    const firstBlock = hasBegun ? record.firstBlock : history.addStart(id, record.ordinal);
    const program = catalog.programOf(target, definitions);
    this.#records.set(id, { ...record, target, program, firstBlock });
    if (target.kind === 'dag') return { ...request, target };
    // A function runs as a single node that has the function's name.
    const args: ArgumentMap = new Map(
      Array.from(request.arguments.values(), (parameters) => [target.name, parameters]),
    );
    return { ...request, target, arguments: args };
  }

  /** @param turn the invocation is queued when this has resolved */
  async #resume(accepted: AcceptedInvocation, turn?: Promise<unknown>): Promise<void> {
    const { catalog, cluster, history } = this.#deps;
    const { id, target, startedAtMs, consistency, trigger, draft, isDryRun, request } = accepted;
    const program =
      accepted.program === undefined
        ? await catalog.archiveUnversioned(target)
        : parseProgram(accepted.program);
    const arrival = {
      id,
      startedAtMs,
      program,
      ordinal: accepted.ordinal ?? this.#nextOrdinal(startedAtMs),
    };
    const restore = (answer: InvocationAnswer, args: ArgumentMap | undefined): void => {
      // Marked as traced, so that its trace reports the events as lost.
      const record = this.#end(
        this.#track(
          { target, consistency, trigger, draft, isDryRun, arguments: args, trace: true },
          arrival,
        ),
        answer,
      );
      if (history.isRecording) history.addRun(runOf(record, true));
    };
    if (accepted.answer !== undefined) restore(accepted.answer, accepted.arguments);
    if (request === undefined) return;
    // The invocation may have committed just before the crash. Then storage has its answer.
    const { identity } = request;
    const args = mapArguments(request.arguments, this.#deps.masking.unseal);
    const bound = { ...request, arguments: args, target, consistency, trigger, draft };
    const start = async (): Promise<void> => {
      await turn;
      void this.#start(bound, arrival, identity);
    };
    const end = async (recorded: InvocationAnswer): Promise<void> => {
      const answer = this.#forClient(id, recorded);
      await this.#saveAnswer(answer, bound.arguments, program);
      restore(answer, bound.arguments);
    };
    const resumed = await cluster.gateway.idempotency.runOnce<void>(identity, id, {
      run: () => start().then(succeed),
      replay: end,
      // A repeated request may have come before the queue was loaded. Storage lets only one take effect.
      join: async (running) => {
        if (running !== id) await start();
      },
    });
    if (!resumed.ok) await end(failedAnswer(accepted, resumed.failure));
  }

  /** Waiting duplicates get the answer. Without one, the first of them runs. */
  #unlock(identity: RequestIdentity | undefined, answer?: InvocationAnswer): void {
    if (identity !== undefined)
      this.#deps.cluster.gateway.idempotency.release(identity.key, answer);
  }

  #arrive(id: InvocationId, { target, definitions }: BoundRequest): Arrival {
    const startedAtMs = Math.floor(this.#deps.nowMs());
    return {
      id,
      startedAtMs,
      ordinal: this.#nextOrdinal(startedAtMs),
      program: this.#deps.catalog.programOf(target, definitions),
    };
  }

  /** Microseconds since 2020, raised where needed to grow strictly, also over restarts. */
  #nextOrdinal(startedAtMs: number): number {
    const { history, machine } = this.#deps;
    const least = Math.max(
      this.#lastOrdinal + 1,
      history.lastOrdinal + 1,
      (startedAtMs - ORDINAL_EPOCH_MS) * 1_000,
    );
    const own = machine === undefined ? 0 : numberOfMachine(machine);
    this.#lastOrdinal =
      machine === undefined ? least : Math.ceil((least - own) / ORDINAL_STEP) * ORDINAL_STEP + own;
    return this.#lastOrdinal;
  }

  #track(
    request: Pick<
      InvocationRecord,
      'target' | 'arguments' | 'consistency' | 'draft' | 'isDryRun'
    > & {
      readonly trace: boolean;
      readonly trigger?: string | undefined;
    },
    { id, startedAtMs, ordinal, program }: Arrival,
  ): InvocationRecord {
    const record: InvocationRecord = {
      id,
      ordinal,
      firstBlock: this.#deps.history.addStart(id, ordinal),
      program,
      arguments: request.arguments && this.#deps.masking.inArguments(id, request.arguments),
      target: request.target,
      trigger: request.trigger,
      draft: request.draft,
      isDryRun: request.isDryRun,
      consistency: request.consistency,
      startedAtMs,
      traced: request.trace,
      answer: undefined,
      isDuplicate: false,
      weight: 0,
    };
    this.#records.set(id, record);
    return record;
  }

  #tracked(id: InvocationId): InvocationRecord {
    return must(this.#records.get(id), 'a running invocation is never evicted');
  }

  #end(started: InvocationRecord, answer: InvocationAnswer, isDuplicate = false): InvocationRecord {
    const { draft } = started;
    const lengthOfDraft = draft === undefined ? 0 : draft.sent.length + draft.details.length;
    const record = {
      ...started,
      answer: this.#deps.masking.inAnswer(answer),
      isDuplicate,
      weight: weightOf(answer) + lengthOfArguments(started.arguments) + lengthOfDraft,
    };
    this.#records.set(record.id, record);
    this.#ended.push(record.id);
    this.#weight += record.weight;
    this.#evict();
    return record;
  }

  #drop(id: InvocationId): void {
    this.#weight -= this.#records.get(id)?.weight ?? 0;
    this.#records.delete(id);
    if (this.#queue.has(id)) this.#queue.forget(id).catch(this.#deps.onBug);
  }

  #evict(): void {
    for (let id = this.#ended[this.#evicted]; id !== undefined; id = this.#ended[this.#evicted]) {
      if (this.#records.has(id) && this.#isWithinLimits()) break;
      this.#evicted += 1;
      this.#drop(id);
    }
    if (this.#evicted < INVOCATIONS_RETAINED_MAX) return;
    this.#ended = this.#ended.slice(this.#evicted);
    this.#evicted = 0;
  }

  #isWithinLimits(): boolean {
    return (
      this.#records.size <= (this.#bounds?.retainedRuns ?? INVOCATIONS_RETAINED_MAX) &&
      this.#weight <= (this.#bounds?.retainedLength ?? RESULT_CHARACTERS_RETAINED_MAX)
    );
  }
}
