/**
 * Runs one call of a function, starting from a session. It resolves the arguments, serves the call's
 * requests, and returns the outcome with the resulting session. It reports no results to the scheduler, but
 * may ask it for a restart.
 */
import {
  asData,
  callAddress,
  type CallId,
  droppable,
  type EncodedValue,
  type ExecutorId,
  type Failure,
  type FunctionDefinition,
  InFlightMap,
  type Key,
  localFailure,
  type NodeId,
  type ProtocolStrategies,
  recordReceipts,
  type Session,
  type WorkerId,
} from '@stormglass/core';
import {
  CALLS_PER_EXECUTOR_MAX,
  DEADLINE_SLACK_US,
  SETTLE_MS_MAX,
  PROCESS_PAUSE_MS_MIN,
  STARVED_ATTEMPTS_MAX,
} from '../limits.ts';
import type {
  CloudReply,
  CloudRequest,
  FunctionHost,
  NextCall,
  Outcome,
} from '../ports/function-host.ts';
import type { Ports } from '../ports/ports.ts';
import type { Cancel } from '../ports/timers.ts';
import type { DecodedValues } from '../ports/value-decoder.ts';
import { SCHEDULER } from '../protocol/address.ts';
import { lostReason, type RestartReason } from '../protocol/values/restart-reason.ts';
import { runningUs } from '../turns/running-time.ts';
import { absentReference, referredValue, type ArgumentSource } from './attempt/argument-sources.ts';
import {
  type Abort,
  type CallEnd,
  type CallOutcome,
  isCatchable,
  STOPPED,
} from './attempt/call-end.ts';
import { emitFinished, emitStarted, originOf, type TracedOutcome } from './attempt/call-events.ts';
import { type CallTimer, waitOf } from './attempt/call-timer.ts';
import type { CloudApi } from './cloud/cloud-api.ts';
import type { EffectGate } from './cloud/effect-gate.ts';
import type { Call, LocalAttempt, Nesting } from './attempt/local-attempt.ts';
import { Mailbox } from './attempt/mailbox.ts';
import type { Messenger } from './cloud/messenger.ts';
import type { OutboundCalls } from './cloud/outbound-calls.ts';
import { stallsIn, stallsWithin, type Timeouts } from './attempt/timeouts.ts';
import { TraceBudget } from './attempt/trace-budget.ts';
import { UseMeter } from './use-meter.ts';
import { Utilisation } from './utilisation.ts';
import { otherKeyPathOf } from './attempt/call-keys.ts';
import { RepeatableCall } from './attempt/repeatable-call.ts';
import { receiptOfLostWork } from '../protocol/values/receipts.ts';

/** The requests whose replies may take any time. */
const WAITING_REQUESTS = new Set<CloudRequest['type']>(['sleep', 'recv', 'fetch', 'chunk']);

/** The function does not wait for this request's reply, which may never come. */
const isHangUp = (request: CloudRequest): boolean =>
  request.type === 'chunk' && request.chunk.kind === 'hang-up';

const CANCELLED: TracedOutcome = { status: 'cancelled' };

interface CallRunnerOptions {
  readonly executor: ExecutorId;
  readonly worker: WorkerId;
  readonly ports: Ports;
  readonly host: FunctionHost;
  readonly cloud: CloudApi;
  readonly effects: EffectGate;
  readonly messenger: Messenger;
  readonly outbound: OutboundCalls;
  /** Reports a call's result to the server, for the run's request log. */
  readonly onReturned: (call: Call, value: EncodedValue | undefined, then: () => void) => void;
  readonly timeOuts: Timeouts;
  readonly strategies: ProtocolStrategies;
}

export interface CallSpec {
  readonly id: CallId;
  readonly definition: FunctionDefinition;
  /** In the order of the definition's parameters. */
  readonly sources: readonly ArgumentSource[];
  readonly timer: CallTimer;
  /** Overrides the definition's timeout. */
  readonly timeoutMs?: number | undefined;
  /** Whether the attempt may continue after a failure of the call. */
  readonly mayDrop: boolean;
  /** The key that the result is also written to. */
  readonly store?: Key | undefined;
  /** Absent for a node of the run's own DAG. */
  readonly nesting?: Nesting | undefined;
  /** Only for a function that {@link CallRunner.returnsAtOnce}, and without references among `sources`. */
  readonly next?: TakeNext | undefined;
}

/**
 * Takes the result of a call and returns the next call, which runs from the same session within the same
 * entry into the isolate. The end of the last call is then reported instead of the first call's. Returning
 * `undefined` leaves the result untaken.
 */
export type TakeNext = (
  value: EncodedValue | undefined,
) =>
  | { readonly id: CallId; readonly values: CallInput['values']; readonly nesting: Nesting }
  | undefined;

/** A call from the reading of its arguments to its end. */
interface Run {
  readonly local: LocalAttempt;
  readonly spec: CallSpec;
  readonly before: Session;
  onEnd: (end: CallEnd) => void;
  /** Absent while the arguments are read. */
  call: Call | undefined;
  /** The arguments of a call that is not traced, in case it fails. */
  untraced: CallInput['values'] | undefined;
  /** The function is no longer running, or will not begin. */
  isOver: boolean;
  cancelSettling: Cancel | undefined;
  /** When the function began, in running time. */
  beganUs: number;
  /** The function has waited for the answer to a request other than a sleep. */
  hasWaited: boolean;
  /** Set while the call's timeout is waiting for the scheduler's confirmation. */
  abortTimeOut: Abort | undefined;
}

interface CallInput {
  readonly values: readonly (EncodedValue | undefined)[];
  readonly decoded?: DecodedValues | undefined;
  readonly recorded?: Call['recorded'];
}

/** The failures of a request that was not sent and has no substitute response. */
const UNSENT: ReadonlySet<Failure['type']> = new Set(['request-held', 'retry-does-not-fit']);

/** `waitUntil` begins its errors with this (functions/src/javascript/platforms/background.ts). */
const LOST_WORK = 'A promise of waitUntil ';

export class CallRunner {
  readonly meter = new UseMeter();
  readonly #options: CallRunnerOptions;
  readonly #cloud: CloudApi;
  readonly #runs = new InFlightMap<Call, Run>();
  readonly #waiting: { readonly local: LocalAttempt; readonly begin: () => void }[] = [];
  readonly #utilisation: Utilisation;

  constructor(options: CallRunnerOptions) {
    this.#options = options;
    this.#utilisation = new Utilisation(options.ports.clock);
    this.#cloud = options.cloud;
  }

  /** The share of the last period in which calls ran or waited here. */
  utilisation(): number {
    return this.#utilisation.share();
  }

  /** Whether several calls of the function can run within one entry into the isolate. */
  returnsAtOnce(definition: FunctionDefinition): boolean {
    return this.#options.host.returnsAtOnce?.(definition) === true;
  }

  /** Calls `begin` when the executor has room for a call, unless the attempt is cancelled by then. */
  whenFree(local: LocalAttempt, begin: () => void): void {
    if (local.isCancelled) return;
    if (this.#runs.size < CALLS_PER_EXECUTOR_MAX) begin();
    else this.#waiting.push({ local, begin });
  }

  /**
   * Runs the call. `then` runs once, possibly before this returns, unless the attempt is cancelled before the
   * function begins. With `mayDrop`, the session after a catchable failure does not contain the call's
   * writes.
   */
  run(local: LocalAttempt, spec: CallSpec, session: Session, then: (end: CallEnd) => void): Abort {
    const before = spec.mayDrop ? droppable(session) : session;
    const run: Run = {
      local,
      spec,
      before,
      onEnd: then,
      call: undefined,
      untraced: undefined,
      isOver: false,
      cancelSettling: undefined,
      beganUs: 0,
      hasWaited: false,
      abortTimeOut: undefined,
    };
    this.#resolve(run);
    return () => this.#abort(run);
  }

  /**
   * Drops the writes made between two sessions, but keeps what was read and flushed. `after` must derive from
   * `droppable(before)`, and all calls between the two must have ended.
   */
  drop(before: Session, after: Session): Session {
    const kept = this.#options.strategies.withoutWritesSince(before, after);
    if (kept.writes !== after.writes) this.#cloud.releaseWrites(kept, after);
    return kept;
  }

  /** Asks the scheduler for a new attempt. */
  restart(
    local: LocalAttempt,
    node: NodeId,
    session: Session,
    reason: RestartReason,
    isCutOff?: boolean,
  ): void {
    local.hasReported = true;
    this.#options.ports.transport.send(SCHEDULER, {
      type: 'scheduler.restart',
      invocation: local.invocation,
      attempt: local.attempt,
      node,
      reason,
      participants: [...session.participants],
      isCutOff,
    });
  }

  /** Ends a call with a failure that nothing may catch, such as an uncatchable failure of a callee. */
  failRun(call: Call, failure: Failure): void {
    this.#options.host.cancel(call.id);
    const outcome = { status: 'failed', failure } as const;
    this.#end(call, outcome, { ...outcome, isCatchable: false });
  }

  /** @param isCancelled the run itself was cancelled */
  cancelAll(local: LocalAttempt, isCancelled?: boolean): void {
    local.isCancelled = true;
    local.cancelWaits();
    for (const call of local.calls) {
      this.#options.host.cancel(call.id, isCancelled);
      this.#end(call, CANCELLED, STOPPED);
    }
  }

  #abort(run: Run): void {
    const { call, isOver } = run;
    run.isOver = true;
    run.abortTimeOut?.();
    if (call === undefined || !this.#runs.has(call)) return;
    if (isOver) {
      // A function that has returned may still wait for its callees.
      call.callings?.abort();
      return;
    }
    this.#options.host.cancel(call.id);
    this.#settle(run, call, () => this.#end(call, CANCELLED, STOPPED));
  }

  /**
   * Waits for the answers to the call's requests. The wait is limited, because no answer comes if the cache
   * has ended the attempt.
   */
  #settle(run: Run, call: Call, then: () => void): void {
    this.#cloud.settle(call, then);
    if (!this.#runs.has(call)) return;
    run.cancelSettling ??= this.#options.ports.timers.after(SETTLE_MS_MAX, () => {
      const cause = `The cache did not answer ${call.path}.`;
      if (!call.local.hasReported)
        this.restart(call.local, call.node, call.session, lostReason(cause));
      this.#end(call, CANCELLED, STOPPED);
    });
  }

  #resolve(run: Run): void {
    const { local, spec, before } = run;
    const { id, sources, timer } = spec;
    const keys = sources.flatMap((source) => ('ref' in source ? [source.ref] : []));
    const asStored = (value: string | undefined) =>
      value && local.start.isOfEndpoint === true ? asData(value) : value;
    if (keys.length === 0) {
      const values = sources.map((source) => ('ref' in source ? undefined : source.value));
      this.#call(run, before, { values });
      return;
    }
    timer.begin('reading');
    const reader = { path: id.path, isTraced: spec.nesting?.isTraced ?? local.trace };
    this.#cloud.readArguments(local, reader, before, keys, (result) => {
      timer.end('reading');
      const { session } = result;
      if (result.restart !== undefined) {
        this.restart(local, id.node, session, result.restart);
        this.#endUncalled(run, STOPPED, session);
        return;
      }
      if (result.failure !== undefined) {
        this.#endUncalled(run, this.#failed(run, result.failure), session);
        return;
      }
      this.#cloud.withArgumentValues(local, result, keys, (read) => {
        const found = read.values();
        const values = sources.map((source) =>
          'ref' in source ? referredValue(source, asStored(found.next().value)) : source.value,
        );
        const absent = absentReference(id.path, spec.definition.parameters, sources, values);
        if (absent === undefined) {
          const refs = sources.map((source) =>
            'ref' in source && source.change === undefined ? source.ref : undefined,
          );
          this.#call(run, session, { values, decoded: this.#cloud.decodedValuesOf(refs, values) });
        } else this.#endUncalled(run, this.#failed(run, absent), session);
      });
    });
  }

  #endUncalled(run: Run, outcome: CallOutcome, session: Session): void {
    const isAborted = run.isOver;
    run.isOver = true;
    // Trace the failure here. The run may continue, and its final event would then not mention this failure.
    if (outcome.status === 'failed' && session.lasting !== undefined && !isAborted) {
      const { ports, worker, executor } = this.#options;
      const { local, spec } = run;
      const startedUs = ports.clock.nowUs();
      const { id, definition } = spec;
      const call = { ...id, local, worker, executor, definition, startedUs, session };
      emitStarted(ports, call, []);
      emitFinished(ports, call, outcome, false);
    }
    this.#beginNext();
    run.onEnd({ outcome: isAborted ? STOPPED : outcome, session });
  }

  #call(run: Run, session: Session, { values, decoded, recorded }: CallInput): void {
    const { local, spec } = run;
    if (local.isCancelled) return;
    if (run.isOver) {
      this.#endUncalled(run, STOPPED, session);
      return;
    }
    if (local.start.isReplay && recorded === undefined) {
      this.#cloud.replayed.begin(local, spec.id, session, { ...spec, values }, (begun) =>
        this.#call(run, session, { values, recorded: begun }),
      );
      return;
    }
    const { executor, worker, ports, host, effects, messenger } = this.#options;
    const { invocation, attempt } = local;
    const { timer, timeoutMs, nesting } = spec;
    const isTraced = nesting?.isTraced ?? local.trace;
    const { node, path, retry, name, item, retriedIn } = spec.id;
    const call: Call = {
      node,
      path,
      retry,
      name,
      item,
      retriedIn,
      local,
      worker,
      executor,
      id: callAddress({ executor, invocation, attempt, node: path, name }),
      definition: timeoutMs === undefined ? spec.definition : { ...spec.definition, timeoutMs },
      mailbox: new Mailbox(ports.timers),
      startedUs: ports.clock.nowUs(),
      timer,
      session,
      nesting,
      callings: undefined,
      traceBudget: isTraced
        ? new TraceBudget(ports.events, originOf({ local, path, worker, executor }))
        : undefined,
      clock: undefined,
      usesSeed: undefined,
      readGroup: 0,
      writesWaiting: 0,
      keyOrder: undefined,
      flushedWrites: undefined,
      waitedPuts: 0,
      pipeline: undefined,
      bulkShare: 0,
      onWritten: undefined,
      unanswered: 0,
      onSettled: undefined,
    };
    if (recorded !== undefined) call.recorded = recorded;
    run.call = call;
    timer.beginFunction();
    local.calls.add(call);
    this.#runs.set(call, run);
    this.#utilisation.begin();
    messenger.open(call);
    if (isTraced) emitStarted(ports, call, values);
    else if (local.trace) run.untraced = values;
    const deadlineUs = Math.min(local.deadlineUs, nesting?.deadlineUs ?? Infinity);
    run.beganUs = call.startedUs - (ports.processPauseUs?.() ?? 0);
    const leftMs = Math.max(1, (deadlineUs - run.beganUs) / 1_000);
    const onWait = local.start.reportsWait === true ? () => this.#reportWait(local) : undefined;
    this.#cloud.prepareStream(call);
    host.start(
      {
        id: call.id,
        shownId: recorded?.address,
        firstRun: local.start.firstRun,
        nominalStartMs: local.start.nominalStartMs,
        isOfEndpoint: local.start.isOfEndpoint,
        dryRun: local.start.isDryRun === true ? local.invocation : undefined,
        keyPath: otherKeyPathOf(local.start, spec.id),
        definition: call.definition,
        arguments: values,
        decodedArguments: decoded,
        leftMs,
        callers: nesting?.callers,
        secrets: local.start.secrets,
        sliceMs: local.start.sliceMs,
        cpuBudget: local.cpuBudget,
        meter: timer,
        onWait,
        next: spec.next && ((value) => this.#handOver(run, call, value, deadlineUs)),
      },
      {
        repeatable: new RepeatableCall(call, this.#options.ports.transport),
        request: (request, reply, line) => {
          if (onWait !== undefined && WAITING_REQUESTS.has(request.type) && !isHangUp(request))
            onWait();
          this.#onRequest(run, call, request, reply, line);
        },
        log: (level, text) => {
          if (level === 'error' && text.startsWith(LOST_WORK))
            (call.receipts ??= []).push(receiptOfLostWork(call.path));
          call.traceBudget?.log(level, text);
        },
        finished: (outcome) => {
          run.isOver = true;
          // A message that the function did not await is still sent, unless the attempt restarts and will
          // send it then.
          if (outcome.status === 'cut-off' || isLost(outcome)) this.#onFinished(run, call, outcome);
          else if (recorded !== undefined)
            this.#cloud.replayed.end(call, outcome, () => this.#onFinished(run, call, outcome));
          else effects.afterHeld(call, () => this.#onFinished(run, call, outcome));
        },
      },
    );
  }

  /**
   * Reuses a call's object for the next call. The call has made no request, so only its identifiers change.
   */
  #handOver(
    run: Run,
    call: Call,
    value: EncodedValue | undefined,
    deadlineUs: number,
  ): NextCall | undefined {
    const { local, id: before } = call;
    const next = local.hasReported || call.mailbox.isUsed ? undefined : run.spec.next?.(value);
    if (next === undefined) return undefined;
    const { executor, ports, messenger } = this.#options;
    const { values, nesting } = next;
    const { path, name } = next.id;
    const { invocation, attempt } = local.start.session;
    if (run.untraced === undefined) emitFinished(ports, call, { status: 'returned', value }, false);
    this.meter.add(run.spec.definition, call, true);
    const id = callAddress({ executor, invocation, attempt, node: path, name });
    Object.assign(call, { path, name, id, nesting, startedUs: ports.clock.nowUs() });
    call.clock = undefined;
    call.usesSeed = undefined;
    call.traceBudget = nesting.isTraced ? new TraceBudget(ports.events, originOf(call)) : undefined;
    messenger.reopen(call, before);
    if (nesting.isTraced) emitStarted(ports, call, values);
    run.untraced = !nesting.isTraced && local.trace ? values : undefined;
    run.beganUs = call.startedUs - (ports.processPauseUs?.() ?? 0);
    return { id, arguments: values, leftMs: Math.max(1, (deadlineUs - run.beganUs) / 1_000) };
  }

  /** Most requests are answered synchronously, and then the clock is not read at all. */
  #onRequest(
    run: Run,
    call: Call,
    request: CloudRequest,
    reply: (reply: CloudReply) => void,
    line: number | undefined,
  ): void {
    let isAnswered = false;
    let isAwaited = false;
    this.#cloud.onRequest(
      call,
      request,
      (answer) => {
        isAnswered = true;
        if (isAwaited) call.timer.end(waitOf(request));
        if (call.onSettled !== undefined) return;
        // Fail the whole run, since a `catch` or an error edge would mistake this for the service's response.
        if (answer.status === 'refused' && UNSENT.has(answer.failure.type))
          this.failRun(call, this.#failed(run, answer.failure).failure);
        else reply(answer);
      },
      line,
    );
    if (isHangUp(request)) return;
    run.hasWaited ||= !isAnswered && request.type !== 'sleep';
    // A callee reports its own times.
    isAwaited = !isAnswered && request.type !== 'invoke';
    if (isAwaited) call.timer.begin(waitOf(request));
  }

  #onFinished(run: Run, call: Call, outcome: Outcome): void {
    const { local } = call;
    if (!this.#runs.has(call)) return;
    if (outcome.status === 'cut-off') {
      const { name } = call.definition;
      const isLong = outcome.isStarved !== true || local.attempt > STARVED_ATTEMPTS_MAX;
      const cause = isLong
        ? `${name} computes for a long time, so it gets a worker of its own.`
        : `The machine was too busy for ${name}.`;
      this.#close(call, CANCELLED, false);
      this.restart(local, call.path, call.session, lostReason(cause), isLong);
      run.onEnd({ outcome: STOPPED, session: call.session });
    } else if (outcome.status === 'returned') {
      const { stream } = call;
      const returned = stream ? { ...outcome, value: stream.resultOf(outcome.value) } : outcome;
      const proceed = (): void => this.#onReturned(run, call, returned);
      this.#cloud.whenWritten(call, (refused) => {
        if (refused !== undefined) this.#fail(run, call, refused);
        else if (call.hasSent && local.start.tellsResults)
          this.#options.onReturned(call, returned.value, proceed);
        else proceed();
      });
    } else if (isLost(outcome)) {
      this.#close(call, outcome, false);
      this.restart(local, call.node, call.session, lostReason(outcome.failure.detail));
      run.onEnd({ outcome: STOPPED, session: call.session });
    } else {
      const failure = this.#excuse(call, outcome.failure);
      if (failure.type === 'timeout') this.#confirmAtEnd(run, call, outcome.processPauseUs);
      this.#fail(run, call, failure);
    }
  }

  #confirmAtEnd(run: Run, { local, path, definition, timer }: Call, cutShortUs = 0): void {
    const { ports, timeOuts } = this.#options;
    const { onEnd, beganUs } = run;
    const spanUs = runningUs(ports) - beganUs;
    // If an outer deadline ended the call, the time may have been lost in earlier calls.
    const beforeUs = local.start.timeoutMs * 1_000 - (local.deadlineUs - beganUs);
    const isLate =
      spanUs + DEADLINE_SLACK_US < definition.timeoutMs * 1_000 &&
      beforeUs >= PROCESS_PAUSE_MS_MIN * 1_000;
    const mayHaveWaited = run.hasWaited || isLate;
    // The host notices a timeout late if another call blocks the thread.
    const blockedUs = spanUs - timer.instanceWaitUs() - definition.timeoutMs * 1_000;
    const heldUs = Math.max(
      stallsIn(local),
      blockedUs >= PROCESS_PAUSE_MS_MIN * 1_000 ? blockedUs : 0,
    );
    // A function may compute while its requests wait.
    const stalledUs = Math.max(0, Math.min(heldUs, spanUs - timer.computedMs * 1_000));
    const ownStalledUs = Math.min(stalledUs, stallsWithin(local, path));
    const timeOut = { node: path, spanUs, stalledUs, ownStalledUs, cutShortUs, mayHaveWaited };
    run.onEnd = (end) => {
      run.abortTimeOut = timeOuts.confirm(local, timeOut, end, onEnd);
    };
  }

  #reportWait(local: LocalAttempt): void {
    if (local.hasReportedWait) return;
    local.hasReportedWait = true;
    const { ports, executor } = this.#options;
    const { invocation, attempt } = local;
    ports.transport.send(SCHEDULER, {
      type: 'scheduler.started',
      invocation,
      attempt,
      executor,
      isWaiting: true,
    });
  }

  /** Turns a timeout into `unavailable` if storage stalled the call for most of its time. */
  #excuse({ timer, startedUs, definition }: Call, failure: Failure): Failure {
    if (failure.type !== 'timeout') return failure;
    const stalledUs = timer.functionStalledUs();
    const spanUs = this.#options.ports.clock.nowUs() - startedUs;
    if (stalledUs <= spanUs / 2) return failure;
    const waited = `${definition.name} waited ${Math.round(stalledUs / 1_000)} ms for storage`;
    const detail = `${waited}, and its time ran out. Try again.`;
    return { type: 'unavailable', detail, timedOutAfterMs: Math.round(spanUs / 1_000) };
  }

  #onReturned(run: Run, call: Call, outcome: Extract<Outcome, { status: 'returned' }>): void {
    const { store } = run.spec;
    if (!this.#runs.has(call)) return;
    // If an outer call may be dropped, it must know about every flush, so wait even for flushes that were not
    // awaited.
    const end = (): void =>
      call.session.lasting === undefined
        ? this.#end(call, outcome, outcome)
        : this.#settle(run, call, () => this.#end(call, outcome, outcome));
    if (store === undefined) end();
    else {
      this.#cloud.storeResult(call, store, outcome.value ?? 'null', (failure) => {
        if (failure === undefined) end();
        else this.#fail(run, call, failure);
      });
    }
  }

  #fail(run: Run, call: Call, failure: Failure): void {
    const traced = { status: 'failed', failure } as const;
    const outcome = this.#failed(run, failure);
    if (!this.#runs.has(call)) return;
    if (call.session.lasting === undefined || !outcome.isCatchable) {
      this.#end(call, traced, outcome);
      return;
    }
    // A flush that is in progress may still take effect, and a late reply may hold a pin or a writer slot.
    this.#settle(run, call, () => {
      // A request that triggered a restart gets no reply, so this failure may just be the resulting timeout.
      if (call.local.hasReported) this.#end(call, traced, STOPPED);
      else if (!run.spec.mayDrop) this.#end(call, traced, outcome);
      else if (this.#runs.has(call)) {
        const session = this.drop(run.before, call.session);
        this.#close(call, traced, true);
        run.onEnd({ outcome, session });
      }
    });
  }

  #failed(
    { local, spec, call }: Run,
    failure: Failure,
  ): Extract<CallOutcome, { status: 'failed' }> {
    const leftUs = local.deadlineUs - runningUs(this.#options.ports);
    const isRunOver = failure.type === 'timeout' && leftUs < DEADLINE_SLACK_US;
    const named = { ...failure, node: (call ?? spec.id).path, function: spec.definition.name };
    return {
      status: 'failed',
      failure: localFailure(local.space, named),
      isCatchable:
        !isRunOver && (call?.nesting !== undefined || !local.isFinal) && isCatchable(failure),
    };
  }

  #end(call: Call, traced: TracedOutcome, outcome: CallOutcome): void {
    const run = this.#runs.get(call);
    if (run === undefined) return;
    this.#close(call, traced, false);
    const receipts = outcome.status === 'returned' ? call.receipts : undefined;
    run.onEnd({ outcome, session: recordReceipts(call.session, receipts) });
  }

  #close(call: Call, traced: TracedOutcome, isDropped: boolean): void {
    const { ports, effects, messenger, outbound } = this.#options;
    // A cancelled call's requests are not traced here, because the next attempt takes them over.
    const type = traced.status === 'failed' ? traced.failure.type : undefined;
    if (traced.status !== 'cancelled')
      outbound.traceUnanswered(call, type === 'timeout' || type === 'unavailable');
    if (traced.status !== 'returned' && call.stream?.bytes !== undefined)
      call.traceBudget?.log(
        'warn',
        `The response was interrupted after ${call.stream.bytes} bytes.`,
      );
    call.traceBudget?.close();
    const { untraced, cancelSettling, spec } = this.#runs.get(call) ?? {};
    const isComplete = traced.status !== 'cancelled' && !isLost(traced);
    if (spec !== undefined) this.meter.add(spec.definition, call, isComplete);
    cancelSettling?.();
    if (untraced !== undefined && traced.status === 'failed' && call.nesting !== undefined) {
      call.nesting.tally.omitted -= 1;
      emitStarted(ports, call, untraced);
    }
    if (untraced === undefined || traced.status === 'failed')
      emitFinished(ports, call, traced, isDropped);
    call.local.calls.delete(call);
    this.#runs.delete(call);
    this.#utilisation.end();
    effects.forget(call);
    messenger.close(call);
    outbound.forget(call);
    this.#cloud.forget(call);
    this.#beginNext();
  }

  #beginNext(): void {
    if (this.#runs.size >= CALLS_PER_EXECUTOR_MAX) return;
    let next = this.#waiting.shift();
    while (next?.local.isCancelled === true) next = this.#waiting.shift();
    next?.begin();
  }
}

/**
 * Whether the call failed without throwing, because another call broke the shared isolate. The attempt may
 * then run again.
 */
const isLost = (outcome: Outcome): boolean =>
  outcome.status === 'failed' &&
  outcome.failure.type === 'unavailable' &&
  outcome.failure.error === undefined;
