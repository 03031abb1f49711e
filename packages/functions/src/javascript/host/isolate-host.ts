/**
 * The pool's runner for V8 isolates. Isolates are entered on the calling thread, so a cache hit is a
 * synchronous call out of the isolate and back. An *entry* is one synchronous run inside an isolate; a
 * *slot* is the number by which the bridge identifies a call.
 *
 * Limits are enforced in four ways:
 * - Computing: each entry is limited to the call's remaining time. V8 stops the code at an arbitrary
 *   point, so the isolate is replaced and its other calls fail as `unavailable`.
 * - Waiting: a timer ends the call and discards its instance. The isolate survives.
 * - Heap: V8 disposes of the isolate, and its other calls fail as `unavailable`.
 * - Uninterruptible built-ins and memory outside the heap: see start-watchdog.ts.
 *
 * Calls that return synchronously may share an entry, one after another (ADR 43). The host hears of each
 * result before the next call begins, so a limit always ends the call that has exceeded it, and none runs
 * twice.
 *
 * Deadlines are in running time. Only V8's limit on an entry cannot be put off after a process pause.
 */
import { setFlagsFromString } from 'node:v8';
import {
  type Failure,
  type FunctionDefinition,
  functionVersionId,
  NAME_PATTERN,
  type PlaceholderOf,
  unsignedPlaceholderOf,
} from '@stormglass/core';
import { type CloudReply, type FunctionCall, type Outcome, runLimitsOf } from '@stormglass/runtime';
import { type CallParts, PooledCall, type Runner } from '../../pool/pooled-call.ts';
import { deferred, gate, PooledHost, type PoolOptions, turns } from '../../pool/pooled-host.ts';
import { noteSecret } from '../../pool/readable-secrets.ts';
import type { MemoryBudget } from '../../pool/sandbox.ts';
import type { HandOver } from '../bridge/entries.ts';
import type { DirectReply, Operation } from '../bridge/host.ts';
import type { AwaitedWaits } from '../bridge/left-work.ts';
import { directReply, parseRequest, replyTexts } from '../calls/cloud-codec.ts';
import { outcomeAfterWork } from '../calls/left-work.ts';
import { logLine, takesLogLines } from '../calls/log-line.ts';
import {
  entryFailure,
  leftWorkFailure,
  lostFailure,
  settledOutcome,
  stalledFailure,
  timeoutFailure,
  unfinishedFailure,
} from '../calls/outcomes.ts';
import { returnsAtOnce } from '../calls/returns-at-once.ts';
import { alignedTimeoutMs } from './aligned-timeout.ts';
import { graceEndOf, lateErrorText } from './closed-stream.ts';
import { EnteringValues } from './decoded-value.ts';
import { EntryLimit } from './entry-limit.ts';
import { isolateMemory, type MemoryLimit } from './isolate-memory.ts';
import { IsolateSandbox, type Realm, type SandboxCalls } from './sandbox.ts';
import type { EntryWatch } from './watched-entry.ts';
import { callWebService } from './web-services.ts';
import { answerRepeatable } from './answer-repeatable.ts';
import { CALL_HAS_ENDED, Refusals } from '../calls/refusals.ts';

/**
 * V8 flags are process-wide and apply to isolates created afterwards.
 *
 * - User code gets half of Node's stack, in kilobytes. The host handles requests on the same stack and
 *   must never be the one to overflow it.
 * - Loop unrolling removes the interrupt checks that enforce time and memory limits: in V8 13.6, `for
 *   (;;) new Array(1000).fill(0)` would never end.
 * - V8 13.6 has `Uint8Array.fromBase64` only behind a flag.
 */
const V8_FLAGS = ['--stack-size=480', '--no-turboshaft-loop-unrolling', '--js-base-64'];
/** Appears in the watchdog's reports for a function that other spaces must not hear of. */
const UNNAMED = 'A function';
/** Time limit of entries that run no user code. */
const HOUSEKEEPING_MS = 1_000;
/** Time limit of the listeners of a cancelled call's signal. */
const ABORT_MS = 100;
/** No further call begins in an entry this old. Its limits are this much longer, so the last has its own. */
const HAND_OVER_MS = 1;

export interface IsolateHostOptions extends PoolOptions {
  /** Beyond this, idle isolates are evicted, and calls wait for an instance. */
  readonly memoryLimit?: Partial<MemoryLimit> | undefined;
  /** Connects the watchdog. Without it, an entry that V8 cannot interrupt blocks the thread indefinitely. */
  readonly watch?: EntryWatch | undefined;
  /** By default placeholders are unsigned, and no server takes them. */
  readonly placeholderOf?: PlaceholderOf | undefined;
  /**
   * Called around each entry that resumes a call in an isolate with several realms. V8 optimises each
   * realm's copy of the code separately, so doing that early costs a burst more than it saves.
   */
  readonly setOptimisesLate?: ((isLate: boolean) => void) | undefined;
  /** A call ends when its module has loaded, and the function is never called. */
  readonly loadsOnly?: boolean | undefined;
}

/**
 * A function whose requests are all answered synchronously never leaves its isolate. Once an entry has
 * made this many and the thread's time slice is over, replies are deferred so that other work can run.
 */
const ENTRY_REQUESTS_MIN = 100;

/** A call that has used less CPU time when its slice ends was only kept waiting by a busy machine. */
const STARVED_CPU_MS_MAX = 4;

function threadCpuMs(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1_000;
}

class ActiveCall extends PooledCall<Realm> {
  /** The tickets of unanswered requests. */
  readonly tickets = new Set<number>();
  refusals: Refusals | undefined;
  /** The function's outcome, while the call waits for the rest of its work. */
  returned: Outcome | undefined;
  awaitedWaits: AwaitedWaits = 'late';
  /** The time that the function had when it was first called. 0 until then. */
  allowedMs = 0;
  /** Set once the call's web stream is closed, in running time. */
  graceEndMs: number | undefined;
  /** CPU time of the call's entries. Measured only under a time slice in a limited space. */
  cpuMs = 0;
  logLines = 0;
  /** The number of requests in the call's current entry. */
  requests = 0;

  /** The function has asked for its signal. */
  hasSignal = false;

  /**
   * Passes a request to the listener. Returns the reply, or `undefined` if the reply is deferred. A
   * deferred reply goes to `later` unless the call has ended.
   */
  request(
    operation: Operation,
    line: number,
    values: readonly unknown[],
    ticket: number,
    later: (reply: CloudReply) => void,
  ): CloudReply | undefined {
    this.requests += 1;
    let answer: CloudReply | undefined;
    let isWaiting = false;
    const onReply = (reply: CloudReply): void => {
      if (this.isOver) return;
      if (reply.status === 'refused') (this.refusals ??= new Refusals()).add(reply.failure);
      if (isWaiting) later(reply);
      else answer = reply;
    };
    this.hasSignal ||= operation === 'chunk' && values[0] === 'hang-up';
    this.listener.request(parseRequest(operation, values), onReply, line);
    const known = answer;
    if (known !== undefined && !this.#isLong()) return known;
    isWaiting = true;
    this.tickets.add(ticket);
    if (known !== undefined) {
      deferred.add(() => {
        if (!this.isOver) later(known);
      });
    }
    return undefined;
  }

  /** Whether the suspended call can never continue, perhaps because it awaits what an earlier call left. */
  get mayAwaitDropped(): boolean {
    return this.tickets.size === 0 && this.instance?.hasDropped === true;
  }

  charge(cpuMs: number): void {
    this.cpuMs += cpuMs;
    const { cpuBudget } = this.call;
    if (cpuBudget !== undefined) cpuBudget.leftMs -= cpuMs;
  }

  log(level: unknown, text: unknown, isAborting = false): boolean {
    if (this.isOver && !isAborting) return false;
    this.logLines = logLine(this, this.logLines, level, text);
    return takesLogLines(this.logLines);
  }

  #isLong(): boolean {
    return this.requests >= ENTRY_REQUESTS_MIN && turns.isSliceOver();
  }
}

interface EntryTime {
  readonly elapsedMs: number;
  readonly timeoutMs: number;
  /** The limit was the call's time slice. */
  readonly isCutOff: boolean;
  readonly isStarved: boolean;
  readonly processPauseMs: number;
}

class IsolateRunner implements Runner {
  readonly memory: MemoryBudget;
  readonly returnsAtOnce = returnsAtOnce;
  readonly #host: PooledHost;
  readonly #loadsOnly: boolean;
  readonly #hostCalls: Omit<SandboxCalls, 'placeholder'>;
  readonly #placeholderOf: PlaceholderOf;
  readonly #entryLimit = new EntryLimit();
  readonly #entering = new EnteringValues();
  readonly #watch: EntryWatch | undefined;
  readonly #setOptimisesLate: IsolateHostOptions['setOptimisesLate'];
  /** The function versions whose calls have left work behind in a shared entry. They share no more. */
  readonly #leavingWork = new Set<string>();
  /** The call whose code runs now. */
  #entered: FunctionCall | undefined;
  /** The cancelled call whose signal calls its listeners now. */
  #aborting: ActiveCall | undefined;
  #enteredMs = 0;
  /** The time limit of the present entry, as the watchdog has it. */
  #limitMs = 0;
  #watchedName = UNNAMED;
  /** The part of the present entry that its earlier calls have been metered for. */
  #meteredMs = 0;
  #hasHandedOver = false;
  /** Work that one of the present entry's calls has left behind has written a log line. */
  #hasStrayLine = false;
  #lastTicket = 0;
  /** An exception that a role threw while handling a request. It is rethrown outside the isolate. */
  #bug: { readonly error: unknown } | undefined;

  constructor(
    host: PooledHost,
    {
      memoryLimit,
      watch,
      placeholderOf = unsignedPlaceholderOf,
      setOptimisesLate,
      loadsOnly = false,
    }: IsolateHostOptions,
  ) {
    this.#host = host;
    this.#loadsOnly = loadsOnly;
    for (const flag of V8_FLAGS) setFlagsFromString(flag);
    this.memory = isolateMemory(memoryLimit);
    this.#watch = watch;
    this.#setOptimisesLate = setOptimisesLate;
    this.#placeholderOf = placeholderOf;
    this.#hostCalls = {
      request: (slot, operation, line, ...values) => {
        this.#entryLimit.enforce();
        return this.#request(slot, operation, line, values);
      },
      log: (slot, level, text) => {
        this.#entryLimit.enforce();
        const active = this.#aborting?.slot === slot ? this.#aborting : host.calls.get(slot);
        if (active instanceof ActiveCall) return active.log(level, text, active === this.#aborting);
        this.#hasStrayLine ||= this.#hasHandedOver;
        return this.#hasHandedOver;
      },
      repeatable: (slot, what, text) => {
        this.#entryLimit.enforce();
        return answerRepeatable(host.calls.get(slot)?.listener.repeatable, what, text);
      },
      webService: (name, ...values) => {
        this.#entryLimit.enforce();
        return callWebService(this.#entryLimit.allowance, name, values);
      },
      leaf: (value, leaf) => {
        this.#entryLimit.enforce();
        return this.#entering.leaf(value, leaf);
      },
      settle: (slot, tag, ...texts) => this.#settle(slot, tag, texts),
    };
  }

  makeCall(parts: CallParts): ActiveCall {
    const active = new ActiveCall(parts);
    // A load that is only checked has the function's whole limit, and its timeout names that limit.
    if (this.#loadsOnly) active.allowedMs = active.call.definition.timeoutMs;
    return active;
  }

  begin(active: ActiveCall, instance: Realm): void {
    const { definition, id, arguments: values, decodedArguments } = active.call;
    active.call.meter?.setWaitsForInstance(false);
    active.instance = instance;
    const nowMs = this.#host.runningMs();
    active.allowedMs ||= Math.min(active.deadlineMs - nowMs, definition.timeoutMs);
    active.deadlineMs = Math.min(active.deadlineMs, nowMs + definition.timeoutMs);
    const { next, onWait } = active.call;
    const startList = (timeoutMs: number): void =>
      instance.startList(active.slot, values, timeoutMs, this.#handOver);
    const start = (timeoutMs: number): void => {
      if (definition.isHandler) instance.announce(id, active.deadlineMs - this.#host.runningMs());
      const texts = this.#entering.texts(values, decodedArguments);
      if (this.#loadsOnly) instance.dropFunction();
      const result = instance.start(active.slot, active.call, texts, timeoutMs);
      if (result === undefined) return;
      active.returned = { status: 'returned', value: result === true ? undefined : result };
    };
    const isAlone = next === undefined || this.#leavingWork.has(functionVersionId(definition));
    if (isAlone) this.#enter(active, start);
    else this.#enter(active, startList, { spareMs: HAND_OVER_MS });
    if (next !== undefined && !active.isOver) onWait?.();
    if (active.isOver) return;
    if (active.mayAwaitDropped && active.requests === 0) {
      // The call has had no effect outside its instance, so it can begin again in another one.
      this.#host.rerun(active);
      return;
    }
    const delayMs = active.deadlineMs - this.#host.runningMs();
    this.#host.wakeAfter(active, delayMs, () => this.#expire(active));
    this.#limitGrace(active);
  }

  open(active: ActiveCall, sandbox: IsolateSandbox): Realm {
    const instance = sandbox.open(active.slot);
    active.instance = instance;
    this.#enter(active, (timeoutMs) => instance.load(timeoutMs), { isLoad: true });
    return instance;
  }

  abort(active: ActiveCall, instance: Realm): void {
    if (!active.hasSignal || instance.sandbox.isDisposed) return;
    active.deadlineMs = this.#host.runningMs() + ABORT_MS;
    this.#aborting = active;
    try {
      this.#enter(active, (timeoutMs) => instance.abortCancelled(active.slot, timeoutMs));
    } finally {
      this.#aborting = undefined;
    }
  }

  /** Drops an ended call's pending requests, so that the isolate can collect their promises. */
  leave(active: ActiveCall, instance: Realm): void {
    if (active.tickets.size === 0) return;
    const tickets = [...active.tickets];
    active.tickets.clear();
    if (instance.sandbox.isDisposed) return;
    try {
      instance.drop(tickets, HOUSEKEEPING_MS);
    } catch {
      // The isolate had just reached its memory limit.
      this.#host.abandon(active.instances, instance.sandbox, lostFailure(active.call.definition));
    }
  }

  makeSandbox(definition: FunctionDefinition): IsolateSandbox {
    const sandbox: IsolateSandbox = new IsolateSandbox({
      definition,
      calls: {
        ...this.#hostCalls,
        placeholder: (name) => {
          this.#entryLimit.enforce();
          if (!NAME_PATTERN.test(name)) return undefined;
          const value = this.#entered?.secrets?.get(name);
          noteSecret(sandbox, name, value);
          return value ?? this.#placeholderOf(definition.space, name);
        },
      },
      // The watchdog ends the process and names the call, so the process must not abort first.
      onCatastrophe: this.#watch === undefined ? undefined : () => {},
    });
    return sandbox;
  }

  #deliver(active: ActiveCall, ticket: number, reply: CloudReply): void {
    const { instance } = active;
    if (active.isOver || instance === undefined || instance.sandbox.isDisposed) return;
    if (!active.tickets.delete(ticket)) return;
    const setOptimisesLate = instance.sandbox.instances > 1 ? this.#setOptimisesLate : undefined;
    this.#enter(active, (timeoutMs) => {
      setOptimisesLate?.(true);
      try {
        instance.deliver(ticket, replyTexts(this.#entering.reply(reply)), timeoutMs);
      } finally {
        setOptimisesLate?.(false);
      }
    });
    this.#limitGrace(active);
  }

  /** Ends a call whose function has returned, once it has no work left. Call after an entry's microtasks. */
  #endIfDone(active: ActiveCall): void {
    const { returned, instance, slot, awaitedWaits } = active;
    if (returned === undefined || instance === undefined || active.outcome !== undefined) return;
    const flags =
      active.tickets.size === 0 ? 0 : instance.leftWork(slot, awaitedWaits, HOUSEKEEPING_MS);
    const outcome = outcomeAfterWork(active.call.definition, returned, flags, (level, text) =>
      active.log(level, text),
    );
    if (outcome !== undefined) this.#host.decide(active, outcome);
  }

  /** Stops waiting for the timers of a call when the grace after its stream's end is over. */
  #limitGrace(active: ActiveCall): void {
    const { returned, graceEndMs, awaitedWaits } = active;
    if (active.isOver || !returned || graceEndMs === undefined || awaitedWaits !== 'all') return;
    const wakeAt = (atMs: number, action: () => void): void =>
      this.#host.wakeAfter(active, Math.max(0, atMs - this.#host.runningMs()), action);
    wakeAt(graceEndMs, () => {
      active.awaitedWaits = 'none';
      this.#enter(active, () => undefined);
      if (!active.isOver) wakeAt(active.deadlineMs, () => this.#expire(active));
    });
  }

  readonly #handOver: HandOver = (slot, value) => {
    const active = this.#host.calls.get(slot);
    if (!(active instanceof ActiveCall)) return undefined;
    const elapsedMs = performance.now() - this.#enteredMs;
    const { meter, definition } = active.call;
    try {
      if (elapsedMs < HAND_OVER_MS && active.requests === 0) {
        if (meter !== undefined) meter.computedMs += elapsedMs - this.#meteredMs;
        this.#meteredMs = elapsedMs;
        const next = active.call.next?.(value);
        if (next !== undefined) {
          const { leftMs = Infinity } = next;
          this.#host.handOver(active, next);
          this.#hasHandedOver = true;
          active.logLines = 0;
          active.allowedMs = Math.min(leftMs, definition.timeoutMs);
          active.deadlineMs = this.#host.runningMs() + active.allowedMs;
          this.#watch?.leave();
          this.#watch?.enter(next.id, this.#limitMs, this.#watchedName);
          let texts = `${active.slot}\v`;
          for (const text of next.arguments) texts += `${text ?? ''}\v`;
          return texts;
        }
      }
    } catch (error) {
      this.#bug ??= { error };
    }
    this.#host.decide(active, { status: 'returned', value });
    return undefined;
  };

  /** Runs one entry under the call's time limit, then reports the calls that have finished. */
  #enter(
    active: ActiveCall,
    action: (timeoutMs: number) => void,
    { isLoad = false, spareMs = 0 } = {},
  ): void {
    const { definition, id, cpuBudget, meter, sliceMs = Number.POSITIVE_INFINITY } = active.call;
    const stoodBeforeMs = this.#host.processPauseMs();
    const enteredMs = performance.now();
    active.requests = 0;
    const leftMs = Math.ceil(
      Math.min(active.deadlineMs - enteredMs + stoodBeforeMs, definition.timeoutMs),
    );
    if (leftMs <= 0) {
      const explain = active.returned === undefined ? timeoutFailure : unfinishedFailure;
      const failure = explain(definition, active.allowedMs);
      this.#host.interrupt(active, { status: 'failed', failure });
      return;
    }
    // In a limited space, a loop that yields now and then uses up its slice too.
    const isUsedUp = active.cpuMs > sliceMs || (cpuBudget !== undefined && cpuBudget.leftMs <= 0);
    if (isUsedUp && !isLoad) {
      this.#host.interrupt(active, { status: 'cut-off' });
      return;
    }
    const { cpuMs, mayBeNamed } = runLimitsOf(definition.space);
    const isMetered = cpuMs !== Number.POSITIVE_INFINITY;
    const isSliced = !isLoad || isMetered;
    const isCutOff = isSliced && sliceMs < leftMs;
    const cpuBeforeMs = isCutOff ? threadCpuMs() : undefined;
    const limitMs = alignedTimeoutMs(enteredMs, leftMs + spareMs);
    const timeoutMs = isCutOff ? sliceMs + spareMs : limitMs;
    // The watchdog enforces the function's limit, not the slice: overrunning a slice is harmless, and
    // disposing of an isolate with many pending requests is slow.
    this.#watchedName = mayBeNamed ? definition.name : UNNAMED;
    this.#watch?.enter(id, limitMs, this.#watchedName);
    this.#entryLimit.enter(active.instance?.sandbox, enteredMs, limitMs, timeoutMs);
    this.#entered = active.call;
    this.#enteredMs = enteredMs;
    this.#limitMs = limitMs;
    this.#meteredMs = 0;
    this.#hasHandedOver = false;
    this.#hasStrayLine = false;
    try {
      action(timeoutMs);
      if (this.#hasStrayLine) this.#loseToLeftWork(active);
      this.#endIfDone(active);
      if (cpuBeforeMs !== undefined && isMetered) active.charge(threadCpuMs() - cpuBeforeMs);
    } catch (error) {
      const isStarved =
        cpuBeforeMs !== undefined && threadCpuMs() - cpuBeforeMs < STARVED_CPU_MS_MAX;
      this.#fail(active, error, {
        elapsedMs: performance.now() - enteredMs,
        timeoutMs,
        isCutOff,
        isStarved,
        processPauseMs: this.#host.processPauseMs() - stoodBeforeMs,
      });
    } finally {
      this.#entered = undefined;
      this.#entering.clear();
      this.#entryLimit.leave();
      this.#watch?.leave();
      if (meter !== undefined && !isLoad) {
        const ranMs = this.#host.runningMs() - enteredMs + stoodBeforeMs;
        meter.computedMs += Math.max(0, ranMs - this.#meteredMs);
      }
    }
    this.#host.reportDecided();
    const bug = this.#bug;
    this.#bug = undefined;
    if (bug !== undefined) throw bug.error;
  }

  #fail(active: ActiveCall, error: unknown, spent: EntryTime): void {
    const { call, refusals, allowedMs } = active;
    const sandbox = active.instance?.sandbox;
    const isDisposed = sandbox?.isDisposed ?? false;
    const end = { ...spent, allowedMs, isDisposed, isStopped: this.#entryLimit.isExceeded };
    const { failure, isBroken } = entryFailure(call.definition, error, end);
    // Microtasks and unhandled rejections come at the end of an entry, and may be those of any of its calls.
    if (this.#hasHandedOver && (!isBroken || active.outcome !== undefined)) {
      this.#loseToLeftWork(active);
      if (isBroken && sandbox !== undefined)
        this.#host.abandon(active.instances, sandbox, lostFailure(call.definition));
      return;
    }
    if (isBroken) {
      const isTooLong = spent.isCutOff && failure.type === 'timeout';
      const isEarly = failure.type === 'timeout' && spent.processPauseMs > 0;
      const early = isEarly && { processPauseUs: Math.round(spent.processPauseMs * 1_000) };
      this.#host.decide(
        active,
        isTooLong
          ? { status: 'cut-off', isStarved: spent.isStarved || undefined }
          : { status: 'failed', failure: this.#blame(active, failure), ...early },
      );
      if (sandbox !== undefined)
        this.#host.abandon(active.instances, sandbox, lostFailure(call.definition), {
          isCutOff: isTooLong,
        });
      return;
    }
    if (active.graceEndMs !== undefined) {
      active.log('warn', lateErrorText(failure));
      this.#endIfDone(active);
      return;
    }
    // An unhandled rejection fails the call, whether the function has returned or is still suspended.
    if ((active.outcome ?? active.returned) === undefined) active.isInterrupted = true;
    this.#host.decide(active, {
      status: 'failed',
      failure: { ...failure, ...refusals?.withDetail(failure.error?.message) },
    });
  }

  /** Nothing tells whose work it was, so the entry's calls have to run again, each in an entry of its own. */
  #loseToLeftWork(active: ActiveCall): void {
    const { definition } = active.call;
    this.#leavingWork.add(functionVersionId(definition));
    active.isInterrupted = true;
    this.#host.decide(active, { status: 'failed', failure: leftWorkFailure(definition) });
  }

  /**
   * In a shared isolate, other calls or idle realms may have used up the memory. The failure then becomes
   * retryable, and the function's new instances get their own isolates.
   */
  #blame(active: ActiveCall, failure: Failure): Failure {
    // A failure with a node is that of a callee.
    if (failure.type !== 'memory-limit' || failure.node !== undefined) return failure;
    const sandbox = active.instance?.sandbox;
    const isShared = sandbox?.isCrowded === true || this.#host.callsIn(sandbox).length > 1;
    if (isShared) active.instances.separate();
    return isShared ? lostFailure(active.call.definition) : failure;
  }

  #expire(active: ActiveCall): void {
    const ofWaiting = active.mayAwaitDropped ? stalledFailure : timeoutFailure;
    const explain = active.returned === undefined ? ofWaiting : unfinishedFailure;
    const failure = explain(active.call.definition, active.allowedMs);
    this.#host.interrupt(active, { status: 'failed', failure });
  }

  #request(
    slot: number,
    operation: Operation,
    line: number,
    values: readonly unknown[],
  ): DirectReply {
    const active = this.#host.calls.get(slot);
    if (!(active instanceof ActiveCall)) return ['refused', 'cancelled', CALL_HAS_ENDED];
    this.#lastTicket += 1;
    const ticket = this.#lastTicket;
    try {
      const known = active.request(operation, line, values, ticket, (reply) =>
        gate.advance(() => this.#deliver(active, ticket, reply)),
      );
      return known === undefined ? ticket : directReply(this.#entering.reply(known));
    } catch (error) {
      this.#bug ??= { error };
      return ['refused', 'internal', 'Stormglass failed.'];
    }
  }

  #settle(slot: number, tag: string, texts: readonly (string | undefined)[]): void {
    const active = this.#host.calls.get(slot);
    if (!(active instanceof ActiveCall)) return;
    if (tag === 'closed') {
      if (active.graceEndMs === undefined) active.awaitedWaits = 'all';
      active.graceEndMs ??= graceEndOf(this.#host.runningMs(), active.deadlineMs);
      return;
    }
    const outcome = settledOutcome(active.call.definition, active.refusals, tag, texts);
    if (outcome.status === 'returned') active.returned = outcome;
    else if (outcome.status !== 'failed') this.#host.decide(active, outcome);
    else {
      const failure = this.#blame(active, outcome.failure);
      this.#host.decide(active, { status: 'failed', failure });
    }
  }
}

/** The executors of a worker share one host. The hosts of a thread run one entry at a time. */
export function createIsolateHost(options: IsolateHostOptions = {}): PooledHost {
  return new PooledHost(options, (host) => new IsolateRunner(host, options));
}
