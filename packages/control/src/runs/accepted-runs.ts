/**
 * Connects the table of accepted runs to the rest of the system. Sends segments to schedulers, carries out
 * the effects of each step, and refills the table after a restart.
 */
import { logEntry } from '@stormglass/contract';
import {
  assert,
  type InvocationId,
  MAIN_SPACE,
  must,
  segmentOfId,
  succeed,
} from '@stormglass/core';
import {
  acceptedIdentity,
  type ArgumentMap,
  type GivenOutcomes,
  ignoreRefusal,
  type InvocationAnswer,
  isFact,
  isPlatformFault,
  keptFamily,
  keptGiven,
  keptRequestLog,
  type LoadedParts,
  type MachinePeer,
  NO_KEYED_REQUESTS,
  PARTS_UNAVAILABLE,
  type StoreEntry,
  withRemedyOfEnd,
} from '@stormglass/runtime';
import type { ControlCluster } from '../ports/cluster.ts';
import type { Endpoints } from '../ports/endpoints.ts';
import type { RunMasking } from '../ports/masking.ts';
import type { RunRecorder } from '../ports/run-history.ts';
import type { SegmentFacts } from '../ports/segment-facts.ts';
import type { AcceptedInvocation } from '../protocol/accepted-records.ts';
import { parseProgram } from '../protocol/program.ts';
import type { InheritedRequests } from './inherited-requests.ts';
import { repeat, type Scope } from '../service/repeat.ts';
import { boundsOf } from '../service/space-bounds.ts';
import type { Schedulers } from './assigner.ts';
import {
  forClient,
  recordOf,
  type RequestContext,
  sealedResultOf,
  segmentRequestOf,
  valuesOf,
  withFreshSession,
} from './bound-request.ts';
import { carryPlaces } from './carried-places.ts';
import { Concerns, isMarked, type Marked } from './concerns.ts';
import { Dispatch, type QueueBudgets } from './dispatch.ts';
import { DueTimer } from './due-timer.ts';
import { type BindHandler, FailureHandlers } from './failure-handlers.ts';
import { FailureNotices } from './failure-notices.ts';
import {
  BUG,
  failedAnswer,
  type FailureOfCall,
  finishedEvent,
  type InvocationRecord,
  runOf,
  type RunOrigin,
  withFailureOfCall,
} from './invocation-record.ts';
import type { Holds } from './holds.ts';
import { missingKeyText } from './limit-keys.ts';
import { type Followed, follow, hasKeysInUse } from './follow-target.ts';
import { KeptPrograms, type RunCatalog } from './kept-programs.ts';
import { type End, KeyedAccount, lineOfMark, logLines } from './keyed-account.ts';
import { OwnAnswers } from './own-answers.ts';
import {
  hasSavedCancellation,
  idOfLine,
  isPinned,
  lineOfRun,
  NEW_SEGMENT,
  originOfRun,
  type Run,
  segmentIdOfRun,
  segmentOf,
} from './run.ts';
import { RunLimits } from './run-limits.ts';
import { nameUnder } from './run-names.ts';
import type { RunRecords } from './run-records.ts';
import { RunStore } from './run-store.ts';
import { RunTable, type Take } from './run-table.ts';
import type { Binding, StepContext, Effect, RunEvent } from './step.ts';
import { countSuspended } from './suspended-store.ts';
import { lostSecretIn, lostSecretOf, mapGiven, openWaitsOf, withState } from './waiting-record.ts';

export interface AcceptedRunsDependencies {
  readonly cluster: ControlCluster;
  /** No run starts after this scope has ended. Its timers end backoffs and waits. */
  readonly scope: Scope;
  /** The lifetime of the machine's synchronous calls, which may outlast its term. */
  readonly scopeOfCalls: Scope;
  readonly schedulers: Schedulers;
  /** How many invocations a scheduler takes at a time. */
  readonly capacity?: number | undefined;
  readonly budgets?: QueueBudgets | undefined;
  readonly catalog: RunCatalog;
  readonly holds: Holds;
  readonly bindHandler: BindHandler;
  readonly history: RunRecorder;
  readonly masking: RunMasking;
  readonly allTriggers?: RequestContext['allTriggers'];
  /** Opened for the links of runs that wait. */
  readonly endpoints?: Pick<Endpoints, 'reopen'> | undefined;
  /** Milliseconds since 1970. */
  readonly nowMs: () => number;
  readonly onBug: (error: unknown) => void;
  readonly facts?: SegmentFacts | undefined;
  readonly inherited?: InheritedRequests | undefined;
  /** Called with the answer that a scheduler or storage gives for a call or a segment. */
  readonly onAnswered?: (run: RunOrigin, answer: InvocationAnswer, isAccepted: boolean) => void;
  /** Called with a segment's id when it has ended. */
  readonly onSegmentEnded?: ((segment: InvocationId) => void) | undefined;
  /** `isAccepted`: the invocation was answered with 202. */
  readonly onSettled: (record: InvocationRecord, isAccepted: boolean) => void;
}

const RECOVERED_AT_ONCE_MAX = 200;

const mayWait = (run: Run | undefined): boolean =>
  run?.saved.waiting !== undefined && run.state.status !== 'ended';

export class AcceptedRuns {
  readonly store: RunStore;
  readonly table: RunTable;
  readonly dispatch: Dispatch;
  readonly limits: RunLimits;
  readonly programs: KeptPrograms;
  readonly handlers: FailureHandlers;
  readonly notices: FailureNotices;
  readonly concerns: Concerns;
  readonly timer: DueTimer;
  readonly answers: OwnAnswers;
  /** An entry lasts only while the caller waits, because after a 202 no caller receives the failure. */
  readonly failuresOfCalls = new Map<InvocationId, FailureOfCall>();
  /** The runs whose caller is waiting for the result, and has not been answered with 202. */
  readonly withWaitingCaller = new Set<InvocationId>();
  readonly #deps: AcceptedRunsDependencies;
  readonly #records: RunRecords;
  #withWaits = 0;
  #isLeading = false;

  constructor(deps: AcceptedRunsDependencies, records: RunRecords) {
    const { cluster, scope, masking, nowMs, onBug } = deps;
    this.#deps = deps;
    this.#records = records;
    this.answers = new OwnAnswers(cluster);
    this.store = new RunStore(cluster, masking, nowMs);
    this.dispatch = new Dispatch({ ...deps, space: cluster.space }, (id) => this.#carry(id));
    const { hasRoom } = this.dispatch;
    const random = (): number => cluster.ports.random.next();
    const handlerOf: StepContext['handlerOf'] = (...end) => this.handlers.ofAccepted(...end);
    const isHeld = (run: Run): boolean => this.limits.isHeld(run);
    const isShielded = (run: Run): boolean =>
      !this.handlers.isStopped && deps.facts?.shieldOf(segmentIdOfRun(run)) !== undefined;
    const requestLogOf: StepContext['requestLogOf'] = (run, answer) => {
      const log = this.handlers.requestLogAfter(run, answer);
      return log && masking.seal(log);
    };
    const keyedRequestsOf: StepContext['keyedRequestsOf'] = (run, answer) => {
      const text = this.#accountOf(run, answer)?.text();
      return text && masking.seal(text);
    };
    this.notices = new FailureNotices(cluster);
    const noticeOf: StepContext['noticeOf'] = (run, last) =>
      this.notices.ofAccepted(run, () => ({
        ...recordOf(masking, run),
        answer: masking.inAnswer(last),
      }));
    this.concerns = new Concerns(deps, this);
    const { isOnHold } = this;
    const asked = {
      random,
      hasRoom,
      isOnHold,
      isHeld,
      isShielded,
      handlerOf,
      requestLogOf,
      keyedRequestsOf,
      noticeOf,
      openMarksOf: this.#openMarksOf,
      forRetryOf: this.#forRetryOf,
    };
    this.table = new RunTable({
      ...{ store: this.store, scope, onBug },
      stepContext: () => ({ nowMs: nowMs(), ...asked }),
      onStep: (before, after, effects) => this.#onStep(before, after, effects),
    });
    this.limits = new RunLimits({
      ...{ scope, nowMs, onBug, table: this.table, allLimited: () => deps.catalog.allLimited() },
      heldMax: this.dispatch.budgets.heldMax,
      suspendedOf: (dag) => this.store.suspended.idsOf(dag),
    });
    this.handlers = new FailureHandlers(deps, records, this);
    this.programs = new KeptPrograms(
      deps,
      () => new Set(this.table.all(true).map(({ saved }) => saved.waiting?.programKey)),
    );
    const wake = (id: InvocationId) =>
      this.table.withRun(id, async (run, take) => {
        if (run?.state.status !== 'suspended') return undefined;
        return (await take({ type: 'due' })).run === run ? lineOfRun(run) : undefined;
      });
    this.timer = new DueTimer({
      ...{ store: this.store.suspended, scope, nowMs, onBug, hasRoom, wake },
      isOnHold: (line) => deps.holds.has(idOfLine(line)),
    });
  }

  /** Whether this machine is the controller, and so has the runs. */
  get isLeading(): boolean {
    return this.#isLeading && !this.#deps.scope.signal.aborted;
  }

  /**
   * The number of unfinished runs that can be suspended. Only a limited space counts those from before a
   * restart.
   */
  get withWaits(): number {
    return this.#withWaits;
  }

  readonly isOnHold = ({ program }: Pick<Run, 'program'>): boolean =>
    this.#deps.holds.isOn(program);

  /** Whether a hold keeps the run's segment from starting. A segment that a machine already has continues. */
  isWaitingOnHold(run: Run): boolean {
    const { state } = run;
    const isUnsent = 'segment' in state && state.segment.machine === undefined;
    return isUnsent && state.status !== 'saving' && this.isOnHold(run);
  }

  /** Loads the runs of earlier controllers. Resolves when all can be looked up, and overdue waits can end. */
  async start(): Promise<void> {
    const { cluster, catalog, endpoints, holds, scope } = this.#deps;
    if (boundsOf(cluster) !== undefined) this.#withWaits += await countSuspended(cluster.ownStore);
    catalog.onChanged(() => {
      this.limits.review();
      // A hold on a deleted definition applies to its name, so a rename can release runs.
      if (holds.all().length > 0) this.#release();
    });
    holds.onChange(() => this.#release());
    this.limits.review();
    const hasLimits = cluster.space === MAIN_SPACE && catalog.allLimited().length > 0;
    await Promise.all([this.#recoverAll(), hasLimits && carryPlaces(cluster, this.limits, scope)]);
    this.limits.open();
    this.#isLeading = true;
    const [hasPrograms, hasRuns] = await Promise.all([this.programs.open(), this.timer.start()]);
    await this.store.suspended.index.open(hasRuns, {
      scope,
      withRun: (id, work) => this.table.withRun(id, work),
    });
    if (hasPrograms || catalog.hasWaitNodes()) await endpoints?.reopen();
  }

  /**
   * Call when the term has ended. Duplicate requests waiting for a run here then proceed as on any other
   * machine.
   */
  releaseKeys(): void {
    for (const { saved } of this.table.all(true))
      if (saved.request !== undefined)
        this.#deps.cluster.gateway.idempotency.release(saved.request.identity.key);
  }

  /** Resolves when the run is durable, in one write with `entries`. Only then may its 202 be sent. */
  async accept(run: Run, entries: readonly StoreEntry[] = []): Promise<void> {
    const { saved, state } = run;
    const counted = Number(mayWait(run));
    const isPinnedNow =
      mayWait(run) &&
      state.status === 'queued' &&
      this.#deps.catalog.mayWait(saved.target, saved.request?.definitions);
    this.#withWaits += counted;
    const isNew = !this.table.isBusy(saved.id);
    if (isNew) this.limits.expect(run);
    this.answers.onAccepted(saved.id);
    try {
      await this.table.accept(run, () => ({
        type: 'accepted',
        entries,
        ...(isPinnedNow && {
          pin: this.programs.pinOf(saved.target, saved.request?.definitions),
        }),
      }));
    } catch (error) {
      if (isNew) this.limits.withdraw(run);
      throw error;
    } finally {
      this.#withWaits -= counted;
    }
  }

  /** Whether any try of the run's segment has sent an unsafe request, even under an earlier controller. */
  hasSent(run: Run): boolean {
    return this.sendersOf(run).length > 0;
  }

  /** The paths of the segment's calls that have sent an unsafe request. */
  sendersOf(run: Run): readonly string[] {
    return this.#deps.facts?.sentBy(segmentIdOfRun(run))?.senders ?? [];
  }

  /** Whether this is the id of a segment that is in progress. */
  isDurable(segment: InvocationId): boolean {
    const run = this.table.get(segmentOfId(segment).run);
    return run !== undefined && segmentOf(run) !== undefined && segmentIdOfRun(run) === segment;
  }

  /** Loads the parts in which the segment's run has saved item results. */
  async loadParts(segment: InvocationId, parts: readonly string[]): Promise<LoadedParts> {
    const { unseal } = this.#deps.masking;
    const { run } = segmentOfId(segment);
    const loads = parts.map((part) => this.store.loadPart(run, part).catch(ignoreRefusal));
    const texts = (await Promise.all(loads)).flatMap((text) => (text ? unseal(text) : []));
    if (texts.length < parts.length) return { failure: PARTS_UNAVAILABLE };
    const failure = lostSecretIn(texts);
    return failure === undefined ? { texts } : { failure };
  }

  /** Handles the answer to the run's segment, from a scheduler or from storage. */
  answer(
    run: Run,
    answer: InvocationAnswer,
    type: Extract<RunEvent, { answer: unknown }>['type'] = 'answered',
  ) {
    const { cluster, masking } = this.#deps;
    const { id, startedAtMs, waiting } = run.saved;
    // The stub of an answer that was not kept may have an empty checkpoint, from which no segment can
    // continue.
    const checkpoint = isFact(answer) ? undefined : answer.checkpoint;
    const isLater = waiting !== undefined && (waiting.segment > 1 || checkpoint !== undefined);
    const signed = forClient(
      cluster,
      withFailureOfCall(answer, this.failuresOfCalls.get(id)),
      isLater ? waiting.segmentAtMs : undefined,
      startedAtMs,
    );
    const isRecalled = type === 'recalled' || type === 'recalled-by-machine';
    const marked = isRecalled ? this.#markRecalled(run, answer) : answer;
    const sealed = checkpoint && mapGiven(checkpoint, (json) => masking.sealIn(id, json));
    const { receipts, openMarks } = answer;
    if (answer.invocation === segmentIdOfRun(run)) {
      this.#deps.onAnswered?.(originOfRun(run), { ...answer, ...marked }, true);
      if (run.saved.isDryRun !== true)
        void this.concerns.noteLostWork(id, answer, { isAccepted: true, ...run.saved.request });
    }
    const taken = {
      ...signed,
      ...(answer.checkpoint && { checkpoint: sealed }),
      ...(receipts && { receipts }),
      ...(openMarks && { openMarks }),
    };
    if (!isMarked(marked)) return this.table.send(id, { type, answer: taken });
    // Save the marks in the run's record too, because the store may refuse the concerns.
    const masked = this.concerns.maskedMarks(id, marked);
    return this.concerns
      .noteMarks(id, masked, true)
      .then(() => this.table.send(id, { type, answer: { ...taken, ...masked } }));
  }

  /**
   * Removes the record of an ended run once its marks are durable. Until then, the next controller would need
   * it.
   */
  removeEnded(id: InvocationId): Promise<unknown> {
    return this.concerns.afterMarks(id, () => this.table.send(id, { type: 'forgotten' }));
  }

  /** Adds a warning to a run's log if its arguments have no value at a limit's key. */
  warnOfMissingKeys(program: string, sealed: ArgumentMap, answer: InvocationAnswer): void {
    this.warnInLog(this.limits.missingKeysOf(program, sealed).map(missingKeyText), answer);
  }

  /** @param answer the answer of the run's first segment. The warnings are attributed to its worker */
  warnInLog(texts: readonly string[], answer: InvocationAnswer): void {
    const { cluster } = this.#deps;
    const { invocation, attempts: attempt, workers: [worker] = [], failure } = answer;
    if (worker === undefined || isPlatformFault(failure)) return;
    const space = boundsOf(cluster) && cluster.space;
    for (const text of texts)
      cluster.emit({ kind: 'log', space, invocation, attempt, worker, level: 'warn', text });
  }

  /**
   * Releases the runs that are on hold, in the order in which they were accepted, unless a hold still
   * applies.
   */
  #release(): void {
    const onHold = this.table.all(true).filter(({ state }) => state.status === 'on-hold');
    for (const { saved } of [...onHold].toSorted((a, b) => a.saved.ordinal - b.saved.ordinal))
      void this.table.send(saved.id, { type: 'released' });
    this.timer.lookAgain();
  }

  /** Sends a queued run to a scheduler, and to another if that scheduler is full or its machine is gone. */
  async #carry(id: InvocationId): Promise<void> {
    const { scope, onBug } = this.#deps;
    const attempt = async (): Promise<true | undefined> => {
      const sent = await this.table.withRun(id, (run, take) => this.#send(run, take));
      if (sent === 'gone') return true;
      if (sent === 'no machine') return undefined;
      const reply = await sent.reply;
      if (reply === null || reply === undefined) {
        await this.table.send(id, { type: 'unanswered', mayRun: reply === undefined });
        return undefined;
      }
      const { request, isDryRun } = sent.run.saved;
      if (request?.trace === true && isDryRun !== true && reply.invocation === id) {
        this.warnOfMissingKeys(sent.run.program.id, request.arguments, reply);
        this.warnInLog(request.warnings ?? [], reply);
      }
      // Not awaited, so that the run's place is freed before its answer is saved.
      void this.answer(sent.run, reply, reply.isRecalled ? 'recalled-by-machine' : 'answered');
      return true;
    };
    // A store refusal means that a record is temporarily unreadable, so retry.
    await repeat(scope, () => attempt().catch(ignoreRefusal)).catch((error: unknown) => {
      onBug(error);
      void this.table.send(id, { type: 'unsendable', failure: BUG });
    });
  }

  /** Sends the segment under the run's lock, so that a later cancellation finds it at its scheduler. */
  async #send(before: Run | undefined, take: Take) {
    const { catalog, schedulers, masking } = this.#deps;
    const status = before?.state.status;
    const last = segmentOf(before);
    if (before === undefined || last === undefined) return 'gone';
    if (status !== 'queued' && status !== 'running') return 'gone';
    const kept = isPinned(before) ? await this.programs.definitionsOf(before) : undefined;
    const senders = this.sendersOf(before);
    const following = isPinned(before) ? undefined : follow(catalog, before, { senders });
    const followed = following instanceof Promise ? await following : following;
    const machine = schedulers.place(last.machine);
    if (machine === undefined) return 'no machine';
    const isNew = machine !== last.machine;
    const next = isNew || status === 'queued' ? followed : undefined;
    const lostSecret = isNew && last.values === undefined && lostSecretOf(before.saved, masking);
    const failure = next?.ok === false ? next.failure : lostSecret;
    // Fail only on a new machine. A machine that already has the segment may still complete it.
    if (failure && isNew) return take({ type: 'unsendable', failure }).then(() => 'gone' as const);
    const binding = next?.ok === true ? this.#bindingOf(before, next.value) : undefined;
    const release = schedulers.reserve(machine);
    try {
      const { run = before } = await take({
        type: 'dispatched',
        machine,
        ...(binding && { binding }),
      });
      if (run.state.status !== 'running') return 'gone';
      const segment = must(segmentOf(run), 'a dispatched run has a segment');
      const program = kept ?? (isPinned(run) ? await this.programs.definitionsOf(run) : undefined);
      const newest = followed?.ok === true && !isPinned(run) ? followed.value : undefined;
      // A run that may already be on its machine is not rebound. It must come back before it can start again.
      const isUnbound = newest?.program.text !== run.program.text || newest.earlier !== undefined;
      const mustNotStart = !isNew && !isPinned(run) && isUnbound && hasKeysInUse(run, senders);
      const checked = isUnbound ? undefined : newest.checked;
      const request = {
        ...segmentRequestOf(this.#deps, run, program),
        ...(checked && { program: { ...this.programs.renumbered(checked), isOnlyForNodes: true } }),
        requestLog: this.handlers.requestLogBefore(run),
        shield: this.#deps.facts?.shieldOf(segmentIdOfRun(run)),
        clocks: this.#deps.facts?.clocksOf(segmentIdOfRun(run)),
        tryNumber: this.#deps.facts?.keyedOf(segmentIdOfRun(run))?.nextTry,
        ...(this.answers.isOnlyForRecovery(run) && { savesCheckpoint: true }),
      };
      const sent = this.limits.takesTurns(run) ? withFreshSession(request) : request;
      return { run, reply: schedulers.send(machine, sent, { ...segment, mustNotStart }) };
    } finally {
      release();
    }
  }

  /** Binds the run to the chosen versions. The target may have gained a wait since the run was accepted. */
  #bindingOf(run: Run, { earlier, checked: _checked, ...followed }: Followed): Binding {
    const { catalog, history } = this.#deps;
    const { id, ordinal, request, waiting, isDryRun } = run.saved;
    const drafts = request?.definitions;
    // After a fault the trace continues from its earlier attempts.
    const hasBegun = (segmentOf(run)?.retry?.attempts ?? 0) > 0 || waiting !== undefined;
    const firstBlock = hasBegun ? run.firstBlock : history.addStart(id, ordinal);
    if (earlier !== undefined) {
      // Keep a function with `onFailure` in the run's own record, because the catalog may no longer have it.
      const isOwn =
        followed.target.kind === 'function' && earlier.functions[0]?.onFailure !== undefined;
      const pin = this.programs.pinOfVersions(earlier, isOwn);
      return { ...followed, firstBlock, pin, isEarlier: true };
    }
    const hasWait = isDryRun !== true && catalog.mayWait(followed.target, drafts);
    const pin = hasWait ? this.programs.pinOf(followed.target, drafts) : undefined;
    const args = followed.arguments ?? request?.arguments;
    const name = pin && args && nameUnder(catalog, followed.target, args);
    return { ...followed, firstBlock, pin, name };
  }

  #onStep(before: Run | undefined, after: Run | undefined, effects: readonly Effect[]): void {
    this.#withWaits += Number(mayWait(after)) - Number(mayWait(before));
    this.dispatch.follow(before, after);
    const { waiting } = after?.saved ?? {};
    const isMoved = before !== undefined && after?.saved.moves !== before.saved.moves;
    if (after !== undefined && isPinned(after) && (isMoved || !(before && isPinned(before))))
      this.programs.onSaved(waiting?.programKey);
    if (isMoved) this.programs.sweepLater();
    if (after?.state.status === 'suspended') this.timer.note(waiting?.dueMs ?? 0, lineOfRun(after));
    for (const effect of effects)
      if (effect.type === 'handle') this.limits.followSlot(effect.handler);
    this.limits.follow(before, after);
    const run = must(before ?? after, 'a step has a run');
    this.notices.follow(run);
    for (const effect of effects) this.#act(effect, run, after ?? run);
    if (after?.state.status === 'queued') this.dispatch.startQueued();
  }

  #act(effect: Effect, before: Run, after: Run): void {
    const { cluster, schedulers, masking } = this.#deps;
    const { id, request, waiting } = before.saved;
    const segment = segmentIdOfRun(before);
    const space = boundsOf(cluster) && cluster.space;
    const emit: typeof cluster.emit = (event) => void (request?.trace && cluster.emit(event));
    switch (effect.type) {
      case 'cancel':
        return schedulers.cancel(effect.machine, segment);
      case 'recall':
        return void this.#recall(after).catch(this.#deps.onBug);
      case 'unlock':
        return request && cluster.gateway.idempotency.release(request.identity.key);
      case 'handle':
        return void this.handlers.enter(effect.handler, true).catch(this.#deps.onBug);
      case 'tell':
        return this.notices.onSaved(effect.notice);
      case 'checkpoint': {
        const waits = openWaitsOf(withState(effect.after, { kept: new Map() }), masking, true);
        emit({ kind: 'invocation.suspended', space, invocation: segment, waits });
        this.answers.discard(segment);
        return this.#leaveSegment(before);
      }
      case 'begin':
        if (waiting?.unrecorded !== undefined) masking.beginRun(id, waiting.unrecorded);
        for (const [node, { by, caller, actor }] of effect.resumed)
          emit({
            kind: 'invocation.resumed',
            space,
            invocation: segmentIdOfRun(after),
            node,
            by,
            caller,
            actor,
          });
        return undefined;
      case 'end': {
        const { answer, first, isUnreported, committed, openMarks: marks } = effect;
        if (marks !== undefined) {
          if (request?.trace === true) logLines(cluster, segment, answer, marks.map(lineOfMark));
          void this.concerns.noteMarks(id, { marks: [...marks] }, true);
        }
        this.concerns.noteLeftValues(after.saved);
        if (isUnreported) emit(this.#lastEventOf(before, answer, committed));
        const { related, times } = after.saved;
        if (
          related?.handledBy !== undefined &&
          this.handlers.requestLogBefore(before) !== undefined
        )
          this.#deps.inherited?.clear(related.deliveryKey);
        const wasAwaited = request?.isOfEndpoint ? this.withWaitingCaller.has(id) : undefined;
        const sealedResult = sealedResultOf(masking, before.saved, answer);
        const started = { ...recordOf(masking, before), related, times, wasAwaited, sealedResult };
        const record = this.#records.end(started, answer, first !== undefined);
        this.#leaveSegment(before);
        if (waiting !== undefined) this.programs.sweepLater();
        return this.#deps.onSettled(record, true);
      }
      case 'discard':
        return this.answers.discard(segment);
      case 'wake':
        return undefined;
    }
  }

  /**
   * Releases the segment's idempotency key. Duplicates waiting for that lock then find its answer in storage.
   */
  #leaveSegment(run: Run): void {
    const { cluster, masking, onSegmentEnded } = this.#deps;
    const { id, request } = run.saved;
    const segment = segmentIdOfRun(run);
    if (request !== undefined) {
      const { key } = request.identity;
      cluster.gateway.idempotency.release(key);
      const isDiscarded = cluster.machines.isAlone && key === acceptedIdentity(segment).key;
      if (!isDiscarded) cluster.gateway.releaseAnswer(key, segment);
    }
    masking.endRun(id);
    onSegmentEnded?.(segment);
  }

  /** `undefined` if neither this segment nor an earlier one has recorded a keyed request. */
  #accountOf(run: Run, answer: InvocationAnswer, more?: Partial<End>): KeyedAccount | undefined {
    const { cluster, masking, facts } = this.#deps;
    const { keyedRequests: earlier } = run.saved.request ?? {};
    const records = facts?.keyedOf(segmentIdOfRun(run))?.all ?? [];
    if (earlier === undefined && records.length === 0) return undefined;
    const hasFailed = answer.failure !== undefined;
    const receipts = answer.receipts ?? (hasFailed ? [] : undefined);
    const end = { ...answer, hasFailed, receipts, ...more };
    return new KeyedAccount(cluster, earlier && masking.unseal(earlier), records, end);
  }

  /**
   * Recomputes the marks of a recalled answer, because the scheduler that committed it may have died before
   * reporting them.
   */
  #markRecalled(run: Run, answer: InvocationAnswer): Marked {
    const { request, isDryRun } = run.saved;
    if (isDryRun === true || answer.invocation !== segmentIdOfRun(run)) return {};
    const { marked = {}, lines = [] } = this.#accountOf(run, answer)?.marks() ?? {};
    if (request?.trace === true) logLines(this.#deps.cluster, answer.invocation, answer, lines);
    return marked;
  }

  readonly #openMarksOf: StepContext['openMarksOf'] = (run, answer, end) => {
    const { id, request, target, related, isDryRun } = run.saved;
    if (request === undefined || isDryRun === true) return [];
    if (!this.handlers.leavesRequests({ ...request, target, related }, end, true)) return [];
    // If the run ends at a checkpoint, it was cancelled.
    const asCancelled = { hasFailed: true, checkpoint: undefined };
    const marks = answer.openMarks ?? this.#accountOf(run, answer, asCancelled)?.openMarks();
    return (
      this.concerns.maskedMarks(id, { marks: marks && withRemedyOfEnd(marks, end) }).marks ?? []
    );
  };

  /** @param committed the answer of a cancelled segment that has committed a checkpoint */
  #lastEventOf(run: Run, answer: InvocationAnswer, committed?: InvocationAnswer) {
    const { cluster, facts } = this.#deps;
    const segment = segmentIdOfRun(run);
    const event = finishedEvent(segment, cluster.space, answer);
    if (answer.failure === undefined) return event;
    const { checkpoint } = committed ?? {};
    const { isTakenOver, isRepeated } = segmentOf(run) ?? NEW_SEGMENT;
    return {
      ...event,
      ...((isTakenOver === true || isRepeated) && this.hasSent(run) && { mayLackRequests: true }),
      ...this.#givenForRetry(run, checkpoint),
      ...keptFamily(run.saved.request?.family, facts?.sentBy(segment)),
      ...this.#keyedForRetry(run, committed ?? answer),
      ...keptRequestLog(this.handlers.requestLogAfter(run, { ...answer, checkpoint })),
    };
  }

  /** Masks the retry data now, because the next controller does not know the caller's credentials. */
  readonly #forRetryOf: StepContext['forRetryOf'] = (run, last, committed) => {
    const { masking } = this.#deps;
    const { id, request, waiting, isDryRun } = run.saved;
    if (request?.trace !== true || isDryRun === true) return undefined;
    if (waiting?.unrecorded !== undefined) masking.beginRun(id, waiting.unrecorded);
    const event = masking.inEvent(logEntry(0, this.#lastEventOf(run, last, committed))).event();
    assert(event.kind === 'invocation.finished', 'masking keeps the kind of an event');
    const { given, family, requestLog, keyedRequests } = event;
    return { given, family, requestLog, keyedRequests };
  };

  /** The field `keyedRequests` for the end of a failed run. */
  #keyedForRetry(run: Run, end: InvocationAnswer) {
    const text = this.#accountOf(run, end)?.text();
    return (
      (text !== undefined || this.hasSent(run)) && { keyedRequests: text ?? NO_KEYED_REQUESTS }
    );
  }

  /**
   * The outcomes for a retry. Drops them if a secret was lost, so that a retry never uses a placeholder as
   * its value.
   */
  #givenForRetry(run: Run, checkpoint: GivenOutcomes | undefined): ReturnType<typeof keptGiven> {
    const { masking } = this.#deps;
    const { request } = run.saved;
    const given = checkpoint ?? request?.given;
    if (request === undefined || given === undefined) return {};
    if (lostSecretOf({ ...run.saved, request: { ...request, given } }, masking))
      return { given: '' };
    return keptGiven(
      checkpoint ? mapGiven(checkpoint, masking.unseal) : valuesOf(masking, run).given,
    );
  }

  async #recall(run: Run): Promise<unknown> {
    const { id, request } = run.saved;
    const segment = segmentIdOfRun(run);
    const { key } = must(request, 'a segment has a request').identity;
    const found = await this.#deps.cluster.gateway.recall(key, segment).catch(ignoreRefusal);
    return found?.answer.invocation === segment
      ? this.answer(run, found.answer, 'recalled')
      : this.table.send(id, { type: 'recalled', answer: undefined });
  }

  async #recoverAll(): Promise<void> {
    const { schedulers, history, onBug } = this.#deps;
    const all = await this.store.loadAll();
    if (all.length === 0) return;
    const running = await schedulers.findRunning();
    const ids = all.map(({ id }) => id);
    const recorded = new Set(await history.reader()?.known(ids).catch(ignoreRefusal));
    // Look up the answers concurrently, but queue the runs in their original order.
    let last: Promise<unknown> = Promise.resolve();
    for (const [index, saved] of all.entries()) {
      const recovered = this.#recover(saved, recorded.has(saved.id), running, last);
      // A single unrecoverable record must not make this and every later startup fail.
      last = Promise.all([last, recovered.catch(ignoreRefusal).catch(onBug)]);
      if ((index + 1) % RECOVERED_AT_ONCE_MAX === 0) await last;
    }
    await last;
  }

  /** @param turn the run is queued when this has resolved */
  async #recover(
    stored: AcceptedInvocation,
    isRecorded: boolean,
    running: ReadonlyMap<InvocationId, MachinePeer>,
    turn: Promise<unknown>,
  ): Promise<unknown> {
    const { cluster, catalog, history, masking } = this.#deps;
    const { id, request, waiting, answer, forRetry } = stored;
    this.answers.onAccepted(id);
    // A record may lack both. No migration can supply them, since they need the catalog and the history.
    const program =
      stored.program === undefined
        ? await catalog.archiveUnversioned(stored.target)
        : parseProgram(stored.program);
    const ordinal = stored.ordinal ?? this.#records.nextOrdinal(stored.startedAtMs);
    const saved = { ...stored, program: program.text, ordinal };
    const firstBlock = waiting?.firstBlock ?? (isRecorded ? 0 : history.addStart(id, ordinal));
    const ended: Run = { saved, program, firstBlock, state: { status: 'ended' } };
    if (isRecorded || request === undefined) {
      this.table.restore(ended);
      // Not awaited: the run must be found as soon as it is in the table.
      if (answer && isMarked(answer)) void this.concerns.noteMarks(id, answer, true);
      this.concerns.noteLeftValues(saved);
      if (isRecorded || answer === undefined) return this.removeEnded(id);
      // The history lacks the run, and so probably its last event.
      if (forRetry !== undefined)
        cluster.emit({
          ...finishedEvent(segmentIdOfRun(ended), cluster.space, answer),
          ...forRetry,
          // `keyedRequests` is set only if the last segment sent a request. The record says nothing about
          // earlier segments.
          mayLackRequests: forRetry.keyedRequests !== undefined || (waiting?.segment ?? 1) > 1,
        });
      const record = this.#records.end(recordOf(masking, ended), answer);
      return history.isRecording && history.addRun(runOf(record, true));
    }
    const machine = running.get(segmentIdOfRun(ended));
    const isCancelled = hasSavedCancellation(saved);
    const isRepeated = machine !== undefined;
    const segment = { ...NEW_SEGMENT, machine, isRepeated, isCancelled, isTakenOver: true };
    const run: Run = { ...ended, state: { status: 'recalling', segment } };
    if (waiting?.unrecorded !== undefined) masking.beginRun(id, waiting.unrecorded);
    this.table.restore(run);
    // The segment may have committed just before the crash. If storage cannot tell now, or a duplicate
    // request holds the key's lock, send the segment anyway. Storage lets only one commit take effect.
    let isUnsure = true;
    const found = await cluster.gateway.idempotency
      .runOnce<InvocationAnswer | undefined>(request.identity, segmentIdOfRun(run), {
        run: async () => {
          isUnsure = false;
          return succeed(undefined);
        },
        replay: (recorded) => recorded,
        join: async () => undefined,
        isInProgress: machine !== undefined,
      })
      .catch((error: unknown) => succeed(ignoreRefusal(error)));
    const recalled = found.ok ? found.value : failedAnswer(saved, found.failure);
    if (recalled !== undefined) return this.answer(run, recalled, 'recalled');
    await turn;
    return this.table.send(id, { type: 'recalled', answer: undefined, isUnsure });
  }
}
