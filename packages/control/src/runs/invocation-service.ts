/**
 * The entry point for runs. Admits a request, makes it a synchronous call or an accepted run, and can find
 * either until the history has it.
 */
import {
  type ConsistencyLevel,
  fail,
  type Failure,
  type InvocationId,
  type MachineId,
  type Result,
  segmentOfId,
  SPACE_LIMITS,
  spaceFull,
  succeed,
} from '@stormglass/core';
import {
  acceptedIdentity,
  identityAfterTimeOut,
  ignoreRefusal,
  type InvocationAnswer,
  type InvocationRequest,
  isOpenTimeOut,
  type RequestIdentity,
  type StoreEntry,
  StoreRefusal,
} from '@stormglass/runtime';
import type { WaitEnd } from '../protocol/accepted-records.ts';
import { invocationId } from '../protocol/invocation-id.ts';
import type { InvocationTarget, Limited } from '../protocol/program.ts';
import { boundsOf } from '../service/space-bounds.ts';
import { AcceptedRuns, type AcceptedRunsDependencies } from './accepted-runs.ts';
import { HERE } from './assigner.ts';
import {
  type BoundRequest,
  CHANGED_MEANWHILE,
  changeArguments,
  forClient,
  isStale,
  nameOf,
  recordOf,
  savedOf,
  withFreshSession,
} from './bound-request.ts';
import {
  acceptedBefore,
  type CallOptions,
  SynchronousCalls,
  type Submission,
  submissionOf,
} from './calls.ts';
import { HandedPlaces } from './carried-places.ts';
import {
  type Arrival,
  failedAnswer,
  type InvocationRecord,
  type RunOrigin,
} from './invocation-record.ts';
import { lineOf, NEW_SEGMENT, originOfRun, type Run, segmentOf } from './run.ts';
import type { OwnCall } from './run-limits.ts';
import { withRunName } from './run-names.ts';
import { RunRecords } from './run-records.ts';
import { unrecordedToSave } from './waiting-record.ts';
import { Waits } from './waits.ts';

export interface SubmitOptions extends CallOptions {
  /** From {@link InvocationService.newId}, for a caller that has to know it beforehand. */
  readonly id?: InvocationId | undefined;
  /** Entries of `ownStore` that become durable together with the request, if it is accepted under `id`. */
  readonly savedWith?: readonly StoreEntry[];
  /** For a retry: the resume values that arrived before their waits. */
  readonly kept?: WaitEnd['kept'];
}

/** Why a run could not take an idempotency key. */
export type TakenKey =
  | { readonly status: 'key-recorded'; readonly answer: InvocationAnswer }
  | { readonly status: 'key-locked'; readonly holder: InvocationId };

export type RefusalOf = (target: InvocationRequest['target']) => Failure | undefined;

/** @param draft the JSON text of the draft that the call brought */
export type OnRefused = (
  target: InvocationRequest['target'],
  draft: string | undefined,
  failure: Failure,
) => void;

interface ServiceDependencies extends AcceptedRunsDependencies {
  /**
   * Set if every machine has this service. Ordinals and the ids of synchronous runs then include the machine.
   */
  readonly machine?: MachineId | undefined;
  /** The refusal of a call above the rate of an SLA that is missed. Only `main` has SLAs. */
  readonly refusalBySla?: RefusalOf | undefined;
  /** Why the space may run no code at all. */
  readonly refusalOfCode?: (() => Failure | undefined) | undefined;
  /**
   * Refuses a call while the event loop lags or its queue is full. Only `main` has enough calls to need this.
   */
  readonly checkBeforeReading?: InvocationService['checkBeforeReading'] | undefined;
  /** Called for each call that found no room, or that a limit refused. */
  readonly onRefused?: OnRefused | undefined;
  readonly onRefusedByHold?: (() => void) | undefined;
}

const FOR_LACK_OF_ROOM = new Set<Failure['type']>([
  'overloaded',
  'too-many-runs',
  'space-full',
  'on-hold',
]);
const QUEUE_FULL: Failure = {
  type: 'overloaded',
  detail: 'The queue of accepted invocations is full. Try again later.',
};
const NOT_LEADING: Failure = {
  type: 'unavailable',
  detail:
    'Only the controller can accept a run that waits. Try again; send a draft with "Prefer: ' +
    'respond-async".',
};
const NOT_COUNTING: Failure = {
  type: 'unavailable',
  detail: 'Only the controller can accept a run that has limits. Try again.',
};
const IN_PROGRESS: Failure = {
  type: 'unavailable',
  detail: 'An identical request is in flight. Try again.',
};

const isKeptBack = (run: Run | undefined): boolean =>
  run?.state.status === 'held' || run?.state.status === 'on-hold';

export class InvocationService {
  /** `accepted` and `waits` are used only on the controller. */
  readonly accepted: AcceptedRuns;
  readonly waits: Waits;
  readonly handedPlaces: HandedPlaces;
  readonly #deps: ServiceDependencies;
  readonly #isLimited: boolean;
  readonly #records: RunRecords;
  readonly #calls: SynchronousCalls;
  /** The accepted runs whose callers wait for their answer. */
  readonly #awaited = new Set<InvocationId>();

  constructor(deps: ServiceDependencies) {
    this.#deps = deps;
    this.#isLimited = boundsOf(deps.cluster) !== undefined;
    this.#records = new RunRecords(deps, (id) => {
      if (this.accepted.table.isBusy(id)) void this.accepted.removeEnded(id);
    });
    this.accepted = new AcceptedRuns(deps, this.#records);
    this.waits = new Waits(deps, this.accepted);
    this.handedPlaces = new HandedPlaces(deps.cluster);
    this.#calls = new SynchronousCalls(deps, this.#records, this.accepted);
  }

  get scope(): ServiceDependencies['scope'] {
    return this.#deps.scope;
  }

  get scopeOfCalls(): ServiceDependencies['scope'] {
    return this.#deps.scopeOfCalls;
  }

  get masking(): ServiceDependencies['masking'] {
    return this.#deps.masking;
  }

  get inherited(): ServiceDependencies['inherited'] {
    return this.#deps.inherited;
  }

  /** The run of a segment or a call that is in progress. */
  originOf(segment: InvocationId): RunOrigin | undefined {
    const run = this.accepted.table.get(segmentOfId(segment).run);
    if (run !== undefined) return this.accepted.isDurable(segment) ? originOfRun(run) : undefined;
    return this.#calls.isUnanswered(segment) ? this.#records.find(segment) : undefined;
  }

  /** The synchronous calls in progress on this machine. */
  get calls(): readonly InvocationId[] {
    return this.#calls.ids;
  }

  /** The runs whose callers need this controller until they are answered. Other calls outlast its term. */
  runsThatNeedTerm(): readonly InvocationId[] {
    const { table, limits } = this.accepted;
    const joined = this.calls.filter((id) => table.isBusy(id));
    return [...this.#awaited, ...joined, ...limits.callsWithKeptSlots()];
  }

  /** The accepted runs that wait for a scheduler or a limit, and the requests that limits have refused. */
  get load(): Readonly<Record<'queued' | 'held' | 'refused', number>> {
    const { dispatch, limits } = this.accepted;
    return { queued: dispatch.waiting, held: dispatch.held, refused: limits.refused };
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
    options: SubmitOptions = {},
  ): Promise<Result<Submission>> {
    const { cluster } = this.#deps;
    const id = options.id ?? this.newId(!isAsync && !(bound.ok && this.#mayWait(bound.value)));
    if (identity === undefined) return this.#run(bound, id, undefined, isAsync, options);
    return cluster.gateway.idempotency.runOnce<Submission>(identity, id, {
      run: () => this.#run(bound, id, identity, isAsync, options),
      replay: (answer) =>
        isAsync && isOpenTimeOut(answer)
          ? this.#replayAfter(answer, identity)
          : this.#replay(answer),
      join:
        isAsync && bound.ok ? (running) => this.#join(running, bound.value, identity) : undefined,
    });
  }

  /**
   * Like {@link submit}, for a run that is not a duplicate of the key's first request, and so never joins it.
   */
  submitIfKeyIsFree(
    bound: BoundRequest,
    identity: RequestIdentity,
    isAsync: boolean,
    options: SubmitOptions & { readonly id: InvocationId },
  ): Promise<Result<Submission | TakenKey>> {
    const { id } = options;
    return this.#deps.cluster.gateway.idempotency.runOnce<Submission | TakenKey>(identity, id, {
      run: () => this.#run(succeed(bound), id, identity, isAsync, options),
      replay: (answer) => ({ status: 'key-recorded', answer }),
      join: async (holder) => ({ status: 'key-locked', holder }),
    });
  }

  /**
   * Call once for each synchronous call, before its body is read.
   * @param joinsLine false if it may become an accepted run or be a duplicate, neither of which needs room in
   * the scheduler's queue
   */
  checkBeforeReading(target: InvocationRequest['target'], joinsLine: boolean): Failure | undefined {
    const failure = this.#deps.checkBeforeReading?.(target, joinsLine);
    if (failure !== undefined) this.#deps.onRefused?.(target, undefined, failure);
    return failure;
  }

  /** @param isSynchronous the run stays on this machine, so its id may name it */
  newId(isSynchronous = false): InvocationId {
    const { cluster, nowMs } = this.#deps;
    const machine = isSynchronous ? this.#deps.machine : undefined;
    const id = invocationId(Math.floor(nowMs()), cluster.ports.random.next(), machine);
    return this.#isInMemory(id) ? this.newId(isSynchronous) : id;
  }

  /** Records a failed run for a request that cannot start and has no caller to return the error to. */
  recordRefused(
    target: InvocationTarget,
    { trigger, consistency: asked }: { trigger: string; consistency: ConsistencyLevel | undefined },
    failure: Failure,
  ): void {
    const consistency = this.#deps.catalog.levelOf(target, asked);
    const origin = { target, consistency, trigger };
    const showInMemory = (): void => {
      const request = { ...origin, arguments: new Map(), trace: true };
      const record = this.#records.track(request, this.#records.arrive(this.newId(), request));
      const ended = this.#records.end(record, failedAnswer(record, failure));
      this.#deps.onSettled({ ...ended, wasAwaited: false }, false);
    };
    // The failure needs to be durable only if it starts a handler.
    if (this.#deps.catalog.onFailureOf(target) === undefined) showInMemory();
    else
      this.recordFailed(this.newId(), origin, failure)
        .catch((error: unknown) => ignoreRefusal(error) ?? showInMemory())
        .catch(this.#deps.onBug);
  }

  /**
   * Like {@link recordRefused}, under an id that somebody may already know. Resolves when the record and the
   * run of its `onFailure` are durable. A run that was refused for lack of room starts no handler.
   * @param known the arguments and depth that the run would have had, for its handler
   */
  async recordFailed(
    id: InvocationId,
    origin: Pick<BoundRequest, 'target' | 'consistency' | 'trigger' | 'note'>,
    failure: Failure,
    known?: Partial<Pick<BoundRequest, 'arguments' | 'depth'>>,
  ): Promise<void> {
    const { table, handlers } = this.accepted;
    const { program, firstBlock, seed: _seed, ...arrival } = this.#records.arrive(id, origin);
    const answer = failedAnswer({ id, ...origin }, failure);
    const saved = { ...origin, ...arrival, program: program.text, arguments: new Map(), answer };
    const request = { ...origin, trace: true, arguments: new Map(), ...known };
    await table.accept({ saved, program, firstBlock, state: { status: 'ended' } }, () => ({
      type: 'accepted',
      entries: [],
      handler: FOR_LACK_OF_ROOM.has(failure.type)
        ? undefined
        : handlers.ofUnqueued(request, answer),
    }));
  }

  /**
   * Keeps a request as a failed run that a person can retry, without running it. Does nothing if the id is in
   * use. Resolves when the run is durable.
   */
  async keepUnrun(
    id: InvocationId,
    request: BoundRequest,
    failure: Failure,
    unrecorded: CallOptions['unrecorded'],
  ): Promise<void> {
    const { masking } = this.#deps;
    const { table } = this.accepted;
    if ((await this.known([id])).size > 0 || table.isBusy(id)) return;
    const { target, consistency, trigger } = request;
    const { program, firstBlock, seed: _seed, ...arrival } = this.#records.arrive(id, request);
    if (unrecorded !== undefined) masking.beginRun(id, unrecorded);
    masking.noteArguments(id, request.arguments);
    const args = masking.inArguments(id, masking.withPlaceholders(request.arguments));
    const answer = masking.inAnswer(failedAnswer({ id, consistency }, failure));
    masking.endRun(id);
    const origin = { target, consistency, trigger, program: program.text };
    const saved = { ...origin, ...arrival, arguments: args, answer };
    await table.accept({ saved, program, firstBlock, state: { status: 'ended' } }, () => ({
      type: 'accepted',
      entries: [],
    }));
  }

  /** The ids that belong to runs which have ended, or are in the queue. */
  async known(ids: readonly InvocationId[]): Promise<ReadonlySet<InvocationId>> {
    // Check memory first, because a run moves from memory to the history.
    const inMemory = ids.filter((id) => this.#isInMemory(id));
    const recorded = await this.#deps.history.reader()?.known(ids).catch(ignoreRefusal);
    return new Set([...inMemory, ...(recorded ?? [])]);
  }

  /** Whether this is an accepted run that has not ended. It may be suspended. */
  isUnfinished(id: InvocationId): Promise<boolean> {
    return this.accepted.table.withRun(
      id,
      async (run) => (run?.state.status ?? 'ended') !== 'ended',
    );
  }

  /**
   * Ends the invocation with the failure `cancelled`. Does nothing if it has ended, is suspended or unknown.
   */
  cancel(id: InvocationId): void {
    const { table } = this.accepted;
    // Cancel only this space's calls, because the scheduler knows the invocations of all spaces.
    if (this.#calls.whenSettled(id) !== undefined) this.#deps.cluster.gateway.cancel(id);
    if (table.isBusy(id)) void table.send(id, { type: 'cancelled', isDurable: false });
  }

  /**
   * Like {@link cancel}, but also cancels a suspended run. Resolves when no further segment can ever start.
   */
  async cancelDurably(id: InvocationId, caller?: InvocationId): Promise<void> {
    const { run } = await this.accepted.table.withRun(id, (_run, take) =>
      take({ type: 'cancelled', isDurable: true, caller }),
    );
    if (run === undefined) this.cancel(id);
  }

  /**
   * Like {@link cancelDurably}, in one step, so that a place freed by one run does not start any of the
   * others.
   */
  async cancelTogether(ids: readonly InvocationId[]): Promise<void> {
    const event = { type: 'cancelled', isDurable: true } as const;
    for (const id of await this.accepted.table.sendToAll(ids, event)) this.cancel(id);
  }

  /** Resolves when every invocation has ended, or is suspended. From now on no `onFailure` starts. */
  async cancelAll(): Promise<void> {
    this.accepted.handlers.stop();
    const ids = this.all().map(({ id }) => id);
    const settled = ids.flatMap((id) => this.whenSettled(id) ?? []);
    for (const id of ids) this.cancel(id);
    await Promise.all(settled);
  }

  find(id: InvocationId): InvocationRecord | undefined {
    const run = this.accepted.table.get(id);
    return run && segmentOf(run) ? this.#recordOf(run) : this.#records.find(id);
  }

  /**
   * Newest first.
   * @param select chooses among the accepted runs in progress, whose records are expensive to build
   */
  all(select = (runs: readonly Run[]) => runs): readonly InvocationRecord[] {
    const accepted = select(this.#inProgress()).map((run) => this.#recordOf(run));
    return [...accepted, ...this.#records.all()].toSorted((a, b) => b.ordinal - a.ordinal);
  }

  /**
   * Resolves when the invocation ends or is suspended, or without an answer when it is left to the next
   * controller; `undefined` if it does not run.
   */
  readonly whenSettled = (id: InvocationId): Promise<InvocationAnswer | undefined> | undefined =>
    this.accepted.table.whenSettled(id) ?? this.#calls.whenSettled(id);

  /** Whether the accepted run is on hold, held or queued, or has met a fault of the platform. */
  isHeldUp(id: InvocationId): boolean {
    const run = this.accepted.table.get(id);
    const status = run?.state.status;
    return isKeptBack(run) || status === 'queued' || segmentOf(run)?.retry !== undefined;
  }

  /** Drops ended invocations that the history has taken over. */
  release(ids: readonly InvocationId[]): void {
    for (const id of ids) this.#records.drop(id);
  }

  async #run(
    sent: Result<BoundRequest>,
    id: InvocationId,
    identity: RequestIdentity | undefined,
    isAsync: boolean,
    options: SubmitOptions,
  ): Promise<Result<Submission>> {
    const { masking, cluster, holds, catalog, inherited } = this.#deps;
    // From its start on, the run holds the lock of the idempotency key.
    let holdsLock = identity !== undefined;
    try {
      // A delayed start has no answer yet that a duplicate request could find, so check for the run itself.
      if (holdsLock && options.id !== undefined && (await this.#exists(id)))
        return succeed(acceptedBefore(id));
      const late = masking.isReady ? undefined : await masking.whenReady();
      if (late !== undefined) return fail(late);
      if (!sent.ok) return sent;
      const programIdOf = () => catalog.programOf(sent.value.target, sent.value.definitions).id;
      const inheriting = inherited?.inherit(sent.value, programIdOf);
      const bound = inheriting === undefined ? sent : await inheriting;
      if (!bound.ok) return bound;
      if (!isAsync && options.savedWith === undefined) {
        const knowing = holds.whenKnown();
        const { target, definitions } = bound.value;
        const onHold =
          (knowing && (await knowing)) ??
          holds.refusalOf(() => catalog.programOf(target, definitions));
        if (onHold?.type === 'on-hold') this.#deps.onRefusedByHold?.();
        if (onHold !== undefined) return this.#counted(bound.value, options, fail(onHold));
      }
      const limited = this.#limitedOf(bound.value);
      if (limited !== undefined) {
        if (!this.accepted.isLeading) return fail(NOT_COUNTING);
        const count = () => this.accepted.limits.whenCounted(limited);
        for (let counting = count(); counting !== undefined; counting = count()) {
          if (isAsync) break;
          await counting;
        }
      }
      const mayWait = this.#mayWait(bound.value);
      // A retry is saved even if its caller waits, so that a crash cannot lead to a second one.
      const isAccepted = isAsync || mayWait || bound.value.related?.retryOf !== undefined;
      const refusal = this.#refusalOf(bound.value, { isAccepted, mayWait }, options);
      if (refusal !== undefined) return this.#counted(bound.value, options, fail(refusal));
      const request = withRunName(catalog, changeArguments(bound.value, masking.withPlaceholders));
      const sealed = limited && masking.sealArguments(request.arguments);
      // A run with `savedWith` has no caller who could retry, so it waits instead of being refused.
      const tooMany =
        sealed &&
        options.savedWith === undefined &&
        this.accepted.limits.refusalOf(limited.id, sealed, isAsync);
      if (tooMany) return this.#counted(request, options, fail(tooMany));
      if (isStale(catalog, request)) return fail(CHANGED_MEANWHILE);
      const arrival = this.#records.arrive(id, request);
      if (!isAccepted) {
        holdsLock = false;
        const call = (one: BoundRequest) => this.#calls.run(one, arrival, identity, options);
        const submitted = await (sealed !== undefined && limited !== undefined
          ? this.#callInPlace(limited, { id, arguments: sealed }, request, call)
          : call(request));
        return submitted.ok ? submitted : this.#counted(request, options, submitted);
      }
      // The identity keeps a restart from running the invocation a second time.
      const run = this.#newRun(
        request,
        arrival,
        identity ?? acceptedIdentity(id),
        mayWait,
        options,
      );
      if (!isAsync && options.failureOf !== undefined)
        this.accepted.failuresOfCalls.set(id, options.failureOf);
      const answered = await this.#accept(run, isAsync, options);
      holdsLock &&= run.state.status === 'suspended';
      return succeed(submissionOf(id, await answered.answer));
    } finally {
      this.accepted.failuresOfCalls.delete(id);
      this.accepted.withWaitingCaller.delete(id);
      if (holdsLock && identity !== undefined) cluster.gateway.idempotency.release(identity.key);
    }
  }

  /**
   * Reports a refused call. A request with `savedWith` is not reported, because it has no caller and is
   * retried.
   */
  #counted(
    { target, draft, isDryRun }: BoundRequest,
    { savedWith }: SubmitOptions,
    refused: Result<Submission>,
  ): Result<Submission> {
    if (refused.ok || isDryRun === true || savedWith !== undefined) return refused;
    if (FOR_LACK_OF_ROOM.has(refused.failure.type))
      this.#deps.onRefused?.(nameOf(target), draft?.sent, refused.failure);
    return refused;
  }

  #limitedOf({ target, isDryRun }: BoundRequest): Limited | undefined {
    return isDryRun === true ? undefined : this.#deps.catalog.limitedOf(target);
  }

  /** Runs a call, which holds its place under the run limits until it ends, however it ends. */
  async #callInPlace(
    { id, limits }: Limited,
    call: OwnCall,
    request: BoundRequest,
    run: (request: BoundRequest) => Promise<Result<Submission>>,
  ): Promise<Result<Submission>> {
    const leave = this.accepted.limits.takePlace(id, call);
    let submitted: Result<Submission> | undefined;
    try {
      submitted = await run(
        limits.some((limit) => limit.concurrent) ? withFreshSession(request) : request,
      );
      if (request.trace && submitted.ok && submitted.value.status === 'ended')
        this.accepted.warnOfMissingKeys(id, call.arguments, submitted.value.answer);
      return submitted;
    } finally {
      leave(submitted?.ok !== false);
      const freeing = this.handedPlaces.free(call.id);
      if (freeing !== undefined) await freeing;
    }
  }

  /** The run's record. A limit's key comes from an argument, so it is masked like the arguments. */
  #recordOf(run: Run): InvocationRecord {
    const { masking } = this.#deps;
    const isOnHold = this.accepted.isWaitingOnHold(run) || undefined;
    const record = { ...recordOf(masking, run), isOnHold };
    const heldBy = this.accepted.limits.heldBy(run);
    if (heldBy === undefined) return record;
    const isShown = heldBy.key !== undefined && run.saved.waiting?.unrecorded?.bodies !== true;
    const key = isShown
      ? String(JSON.parse(masking.inJson(record.id, masking.unseal(JSON.stringify(heldBy.key)))))
      : undefined;
    return { ...record, heldBy: { limit: heldBy.limit, key } };
  }

  #mayWait({ target, definitions, isDryRun, startAtMs }: BoundRequest): boolean {
    return (
      startAtMs !== undefined ||
      (isDryRun !== true && this.#deps.catalog.mayWait(target, definitions))
    );
  }

  #refusalOf(
    { target, definitions, draft, sessionToken, startAtMs }: BoundRequest,
    { isAccepted, mayWait }: Readonly<Record<'isAccepted' | 'mayWait', boolean>>,
    { savedWith }: SubmitOptions,
  ): Failure | undefined {
    const { cluster, catalog, refusalBySla, refusalOfCode } = this.#deps;
    const ofCode = refusalOfCode?.();
    if (ofCode !== undefined) return ofCode;
    const { accepted } = this;
    // A schedule, whose mark is saved with the request, has no caller who could try again.
    const bySla = savedWith === undefined && draft === undefined && refusalBySla?.(nameOf(target));
    if (bySla) return bySla;
    if (this.#isLimited && this.#countInProgress() > SPACE_LIMITS.waitingRuns)
      return spaceFull('runs');
    if (!isAccepted) return undefined;
    if (mayWait && !accepted.isLeading) return NOT_LEADING;
    if (mayWait && this.#isLimited && accepted.withWaits >= SPACE_LIMITS.suspendedRuns)
      return spaceFull('suspended');
    // Check the token now. The scheduler would refuse it only after the 202, and the caller may never notice.
    const byToken = sessionToken && cluster.signer.refusalOf(sessionToken);
    if (byToken) return byToken;
    if (startAtMs !== undefined) return undefined;
    return accepted.dispatch.admits(lineOf(catalog.programOf(target, definitions)))
      ? undefined
      : QUEUE_FULL;
  }

  #newRun(
    request: BoundRequest,
    arrival: Arrival,
    identity: RequestIdentity,
    mayWait: boolean,
    { unrecorded, kept = new Map() }: SubmitOptions = {},
  ): Run {
    const { program, firstBlock, startedAtMs: segmentAtMs } = arrival;
    const { startAtMs, arguments: args, given } = request;
    const saved = savedOf(this.#deps.masking, request, arrival, identity);
    const segment = { ...NEW_SEGMENT, values: { arguments: args, given } };
    // `unrecorded` must survive a restart, and only `waiting` stores it.
    if (!mayWait && unrecorded === undefined)
      return { saved, program, firstBlock, state: { status: 'queued', segment } };
    const waiting = {
      ...{ segment: 1, segmentAtMs, firstBlock, kept, startAtMs },
      unrecorded: unrecorded && unrecordedToSave(unrecorded, args, this.#deps.masking),
    };
    const state: Run['state'] =
      startAtMs === undefined ? { status: 'queued', segment } : { status: 'suspended' };
    return { saved: { ...saved, waiting }, program, firstBlock, state };
  }

  /**
   * A run that can be suspended is accepted even if its caller waits. That caller gets the run's id at the
   * first checkpoint or fault, or if a limit holds the run. Otherwise it gets the run's `answer`.
   */
  async #accept(run: Run, isAsync: boolean, { savedWith, unrecorded, onRun }: SubmitOptions) {
    const { masking } = this.#deps;
    const { id, waiting } = run.saved;
    const isMasked = waiting !== undefined && unrecorded !== undefined;
    if (isMasked) masking.beginRun(id, unrecorded);
    await this.accepted.accept(run, savedWith).catch((error: unknown) => {
      if (isMasked) masking.endRun(id);
      throw error;
    });
    if (isAsync || this.scope.signal.aborted) return {};
    onRun?.(id);
    if (isKeptBack(this.accepted.table.get(id))) return {};
    this.#awaited.add(id);
    this.accepted.withWaitingCaller.add(id);
    const answer = new Promise<InvocationAnswer | undefined>((resolve) => {
      const stop = this.accepted.table.watch(id, (update) => {
        stop();
        this.#awaited.delete(id);
        resolve(update.answer);
      });
    });
    return { answer };
  }

  #replay(answer: InvocationAnswer): Submission {
    return answer.checkpoint === undefined
      ? { status: 'replayed', answer: forClient(this.#deps.cluster, answer) }
      : acceptedBefore(answer.invocation);
  }

  /**
   * Replays for an asynchronous duplicate. If an accepted run continued after the call timed out, returns
   * that run.
   */
  async #replayAfter(timeOut: InvocationAnswer, first: RequestIdentity): Promise<Submission> {
    const { key } = identityAfterTimeOut(first);
    const run = this.#inProgress().find(({ saved }) =>
      [first.key, key].includes(saved.request?.identity.key ?? ''),
    );
    if (run !== undefined) return acceptedBefore(run.saved.id);
    return this.#replay((await this.#deps.cluster.gateway.recall(key))?.answer ?? timeOut);
  }

  /**
   * Answers an asynchronous duplicate once the first request is durable. A synchronous first request is made
   * durable.
   */
  async #join(
    id: InvocationId,
    bound: BoundRequest,
    identity: RequestIdentity,
  ): Promise<Submission> {
    const call = this.#calls.isUnanswered(id) ? this.#records.find(id) : undefined;
    if (call !== undefined) {
      const { catalog, masking } = this.#deps;
      const joined = this.#calls.withInherited(id, bound);
      const request = withRunName(catalog, changeArguments(joined, masking.withPlaceholders));
      const run = this.#newRun(request, call, identity, false);
      const segment = { ...NEW_SEGMENT, ...segmentOf(run), machine: HERE };
      await this.accepted.accept({ ...run, state: { status: 'running', segment } });
      if (this.#records.find(id) === call) this.#records.delete(id);
    } else if (!(await this.#exists(id))) throw new StoreRefusal(IN_PROGRESS);
    return acceptedBefore(id);
  }

  async #exists(id: InvocationId): Promise<boolean> {
    const isAccepted = await this.accepted.table.withRun(id, async (run) => run !== undefined);
    return isAccepted || this.#records.find(id)?.answer !== undefined;
  }

  #isInMemory(id: InvocationId): boolean {
    return this.#records.has(id) || this.accepted.table.get(id) !== undefined;
  }

  /** @param withUnsaved adds the runs that are being accepted */
  #inProgress(withUnsaved = false): readonly Run[] {
    return [...this.accepted.table.all(withUnsaved)].filter((run) => segmentOf(run) !== undefined);
  }

  #countInProgress(): number {
    return this.#calls.size + new Set(this.#inProgress(true).map(({ saved }) => saved.id)).size;
  }
}
