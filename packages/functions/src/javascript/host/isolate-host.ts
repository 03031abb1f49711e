/**
 * The FunctionHost port on V8 isolates. Isolates are entered on the calling thread, so a cache hit is a
 * synchronous call out of the isolate and back. An *entry* is one synchronous run inside an isolate; a
 * *slot* is the number by which the bridge identifies a call.
 *
 * A call has an instance of its function to itself until it ends, so no other call sees its module
 * variables. If all instances are busy, more are opened between other work; at the limit, calls
 * wait. A callee of `cloud.invoke` goes first, and may exceed the limit: its callers hold instances until
 * it has ended.
 *
 * Limits are enforced in four ways:
 * - Computing: each entry is limited to the call's remaining time. V8 stops the code at an arbitrary
 *   point, so the isolate is replaced and its other calls fail as `unavailable`.
 * - Waiting: a timer ends the call and discards its instance. The isolate survives.
 * - Heap: V8 disposes of the isolate, and its other calls fail as `unavailable`.
 * - Uninterruptible built-ins and memory outside the heap: see start-watchdog.ts.
 *
 * Deadlines are in running time. Only V8's limit on an entry cannot be put off after a standstill.
 */
import { setFlagsFromString } from 'node:v8';
import {
  assert,
  type Failure,
  type FunctionDefinition,
  InFlightMap,
  NAME_PATTERN,
  type PlaceholderOf,
  unsignedPlaceholderOf,
} from '@stormglass/core';
import {
  type CallListener,
  type Cancel,
  type CloudReply,
  type FunctionCall,
  type FunctionHost,
  Lane,
  type Outcome,
  runLimitsOf,
  runningTimers,
  type Timers,
  TurnQueue,
} from '@stormglass/runtime';
import type { DirectReply, Operation } from '../bridge/host.ts';
import { directReply, parseRequest, replyTexts } from '../calls/cloud-codec.ts';
import { logLine, takesLogLines } from '../calls/log-line.ts';
import {
  busyFailure,
  entryFailure,
  lostFailure,
  settledOutcome,
  stalledFailure,
  timeoutFailure,
} from '../calls/outcomes.ts';
import { alignedTimeoutMs } from './aligned-timeout.ts';
import { EnteringValues } from './decoded-value.ts';
import { EntryLimit } from './entry-limit.ts';
import type { FunctionInstances } from './function-instances.ts';
import { InstancePool, type MemoryLimit } from './instance-pool.ts';
import { noteSecret, withoutSecrets } from './readable-secrets.ts';
import { type Instance, Sandbox, type SandboxCalls } from './sandbox.ts';
import type { EntryWatch } from './watched-entry.ts';
import { callWebService } from './web-services.ts';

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
/** `rssMbMax` is a little less than the watchdog allows a worker. */
const MEMORY_LIMIT_DEFAULT: MemoryLimit = { rssMbMax: 960, keptMb: 384, heapsMbMax: 1_024 };
/** Stands in the watchdog's reports for a function that other spaces must not hear of. */
const UNNAMED = 'A function';
/** Time limit of entries that run no user code. */
const HOUSEKEEPING_MS = 1_000;
/** How long a call waits for a free instance. */
const INSTANCE_WAIT_MS_DEFAULT = 10_000;
/** A waiting call gives up before its invocation times out, so that its caller learns the cause. */
const WAITING_SHARE_MAX = 0.9;

const SYSTEM_TIME = {
  clock: { nowUs: () => performance.now() * 1_000 },
  timers: {
    after: (delayMs: number, wake: () => void): Cancel => {
      const timer = setTimeout(wake, delayMs);
      return () => clearTimeout(timer);
    },
  },
};

const turns = TurnQueue.of(globalThis);
/**
 * Serialises the entries of all hosts on this thread. A role may react to a request from user code by
 * starting another call, which would run on the first call's stack and time limit. The lane also yields:
 * V8 can then collect the large values that a chain of calls has passed on.
 */
const gate = new Lane(turns);
/** Work that is put off. It waits outside the gate, so that a new call can pass it. */
const deferred = new Lane(turns);

export interface IsolateHostOptions {
  /** Beyond this, idle isolates are evicted, and calls wait for an instance. */
  readonly memoryLimit?: Partial<MemoryLimit> | undefined;
  /** How long a call waits for a free instance before it fails as `overloaded`. Default 10,000. */
  readonly instanceWaitMs?: number | undefined;
  /** Connects the watchdog. Without it, an entry that V8 cannot interrupt blocks the thread indefinitely. */
  readonly watch?: EntryWatch | undefined;
  /** As in `Ports`. */
  readonly stoodStillUs?: (() => number) | undefined;
  /** By default placeholders are unsigned, and no server takes them. */
  readonly placeholderOf?: PlaceholderOf | undefined;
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

/**
 * One call between `start` and `finished`.
 */
class ActiveCall {
  readonly slot: number;
  readonly call: FunctionCall;
  readonly listener: CallListener;
  /** The tickets of unanswered requests. */
  readonly tickets = new Set<number>();
  /** The instances of the call's function. */
  readonly instances: FunctionInstances<ActiveCall>;
  /** `undefined` while the call waits for an instance. */
  instance: Instance | undefined;
  deadlineMs = Number.POSITIVE_INFINITY;
  /** Set as soon as user code settles, and reported to the listener after the entry. */
  outcome: Outcome | undefined;
  /** The call ended before its function did, so its `finally` blocks have not run. */
  isInterrupted = false;
  /** The call stalled in an instance with dropped requests, and begins again in one without. */
  isRerun = false;
  /** Its instance was opened beyond the limit. */
  isExtra = false;
  /** The listener must not be called any more. */
  isOver = false;
  lastRefusal: Failure | undefined;
  /** CPU time of the call's entries. Measured only under a time slice in a limited space. */
  cpuMs = 0;
  #cancelTimer: Cancel | undefined;
  #logLines = 0;
  /** The number of requests in the call's current entry. */
  #requests = 0;

  constructor(
    slot: number,
    { call, listener, instances }: Pick<ActiveCall, 'call' | 'listener' | 'instances'>,
  ) {
    this.slot = slot;
    this.call = call;
    this.listener = listener;
    this.instances = instances;
  }

  /**
   * Passes a request to the listener. Returns the reply, or `undefined` if the reply is deferred. A
   * deferred reply goes to `later` unless the call has ended.
   */
  request(
    operation: Operation,
    values: readonly unknown[],
    ticket: number,
    later: (reply: CloudReply) => void,
  ): CloudReply | undefined {
    this.#requests += 1;
    let answer: CloudReply | undefined;
    let isWaiting = false;
    this.listener.request(parseRequest(operation, values), (reply) => {
      if (this.isOver) return;
      if (reply.status === 'refused') this.lastRefusal = reply.failure;
      if (isWaiting) later(reply);
      else answer = reply;
    });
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

  get callers(): number {
    return this.call.callers ?? 0;
  }

  /** Whether the suspended call can never go on, perhaps because it awaits what an earlier call left. */
  get mayAwaitDropped(): boolean {
    return this.tickets.size === 0 && this.instance?.hasDropped === true;
  }

  takeIdleInstance(): Instance | undefined {
    this.instances.retireOutdated(this.call.secrets);
    // Instances that were only skipped could fill the function's limit of instances.
    if (this.isRerun) this.instances.discardIdle(({ hasDropped }) => hasDropped);
    return this.instances.takeIdle();
  }

  /** Whether the call has made a request in its latest entry. */
  get hasRequested(): boolean {
    return this.#requests > 0;
  }

  charge(cpuMs: number): void {
    this.cpuMs += cpuMs;
    const { cpuBudget } = this.call;
    if (cpuBudget !== undefined) cpuBudget.leftMs -= cpuMs;
  }

  noteEntered(): void {
    this.#requests = 0;
  }

  log(level: unknown, text: unknown): boolean {
    if (this.isOver) return false;
    this.#logLines = logLine(this, this.#logLines, level, text);
    return takesLogLines(this.#logLines);
  }

  /** Keeps the time-out of a waiting call, and cancels any earlier one. */
  setTimer(cancel: Cancel): void {
    this.#cancelTimer?.();
    this.#cancelTimer = cancel;
  }

  #isLong(): boolean {
    return this.#requests >= ENTRY_REQUESTS_MIN && turns.isSliceOver();
  }

  end(): void {
    this.isOver = true;
    this.#cancelTimer?.();
  }
}

interface EntryTime {
  readonly elapsedMs: number;
  readonly timeoutMs: number;
  /** The limit was the call's time slice. */
  readonly isCutOff: boolean;
  readonly isStarved: boolean;
  readonly stoodStillMs: number;
}

class IsolateHost implements FunctionHost {
  /** The instances that were opened for a call. */
  coldStarts = 0;
  readonly #pool: InstancePool<ActiveCall>;
  readonly #instanceWaitMs: number;
  readonly #loadsOnly: boolean;
  /** Functions that wait for an instance because other functions' calls fill the pool. */
  readonly #starved = new Set<FunctionInstances<ActiveCall>>();
  /** The calls that have callers. */
  readonly #callees = new Set<ActiveCall>();
  readonly #hostCalls: Omit<SandboxCalls, 'placeholder'>;
  readonly #placeholderOf: PlaceholderOf;
  readonly #entryLimit = new EntryLimit();
  readonly #entering = new EnteringValues();
  readonly #watch: EntryWatch | undefined;
  readonly #stoodStillMs: () => number;
  readonly #timers: Pick<Timers, 'after'>;
  readonly #calls = new InFlightMap<number, ActiveCall>();
  readonly #slots = new Map<string, number>();
  /** Calls whose outcome is known. Their listeners are notified after the entry has ended. */
  readonly #decided: ActiveCall[] = [];
  /** The call whose code runs now. */
  #entered: FunctionCall | undefined;
  #lastSlot = 0;
  #lastTicket = 0;
  /** An exception that a role threw while handling a request. It is rethrown outside the isolate. */
  #bug: { readonly error: unknown } | undefined;
  #isClosed = false;

  constructor({
    memoryLimit,
    instanceWaitMs = INSTANCE_WAIT_MS_DEFAULT,
    watch,
    stoodStillUs,
    placeholderOf = unsignedPlaceholderOf,
    loadsOnly = false,
  }: IsolateHostOptions) {
    this.#loadsOnly = loadsOnly;
    for (const flag of V8_FLAGS) setFlagsFromString(flag);
    this.#pool = new InstancePool<ActiveCall>({ ...MEMORY_LIMIT_DEFAULT, ...memoryLimit });
    this.#instanceWaitMs = instanceWaitMs;
    this.#watch = watch;
    this.#stoodStillMs = () => (stoodStillUs?.() ?? 0) / 1_000;
    this.#timers = runningTimers({ ...SYSTEM_TIME, stoodStillUs });
    this.#placeholderOf = placeholderOf;
    this.#hostCalls = {
      request: (slot, operation, ...values) => {
        this.#entryLimit.enforce();
        return this.#request(slot, operation, values);
      },
      log: (slot, level, text) => {
        this.#entryLimit.enforce();
        return this.#calls.get(slot)?.log(level, text) ?? false;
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

  readonly start = (call: FunctionCall, listener: CallListener): void => {
    const { definition, id } = call;
    assert(!this.#isClosed, 'nothing is started on a closed host');
    assert(!this.#slots.has(id), `call ${id} runs already`);
    assert(
      call.arguments.length === definition.parameters.length,
      `${definition.name} is given one argument a parameter`,
    );
    this.#lastSlot += 1;
    const instances = this.#pool.of(definition);
    instances.calls += 1;
    const active = new ActiveCall(this.#lastSlot, { call, listener, instances });
    this.#calls.set(active.slot, active);
    this.#slots.set(id, active.slot);
    if (active.callers > 0) this.#callees.add(active);
    gate.advance(() => this.#run(active));
  };

  readonly cancel = (id: string): void => {
    const active = this.#calls.get(this.#slots.get(id) ?? 0);
    if (active === undefined) return;
    this.#forget(active);
    // Not `advance`: no other call's code may run on the canceller's behalf.
    gate.run(() => {
      this.#leave(active, 'interrupted');
      this.#reportDecided();
    });
  };

  readonly evict = (versionId: string): void => gate.advance(() => this.#pool.evict(versionId));

  readonly pinnedFunctions = (): readonly string[] => this.#pool.functionNames();

  readonly close = (): void => {
    this.#isClosed = true;
    for (const active of this.#calls.values()) this.#forget(active);
    gate.advance(() => this.#pool.close());
  };

  #runningMs(): number {
    return performance.now() - this.#stoodStillMs();
  }

  #wakeAfter(active: ActiveCall, delayMs: number, expire: () => void): void {
    active.setTimer(this.#timers.after(delayMs, () => gate.advance(expire)));
  }

  #run(active: ActiveCall): void {
    if (active.isOver) return;
    const { instances, call } = active;
    const nowMs = this.#runningMs();
    if (!active.isRerun) active.deadlineMs = nowMs + (call.leftMs ?? Number.POSITIVE_INFINITY);
    this.#pool.trim(instances);
    const idle = active.takeIdleInstance();
    const isFirst = instances.isEmpty && instances.waiting.size === 0;
    const instance = idle ?? (isFirst ? this.#open(active) : undefined);
    if (instance !== undefined) this.#call(active, instance);
    else if (!active.isOver) this.#wait(active, nowMs);
  }

  #call(active: ActiveCall, instance: Instance): void {
    const { definition, id, arguments: values, decodedArguments } = active.call;
    active.call.meter?.setWaitsForInstance(false);
    active.instance = instance;
    active.deadlineMs = Math.min(active.deadlineMs, this.#runningMs() + definition.timeoutMs);
    this.#enter(active, (timeoutMs) => {
      if (definition.isHandler) instance.announce(id, active.deadlineMs - this.#runningMs());
      const texts = this.#entering.texts(values, decodedArguments);
      if (this.#loadsOnly) instance.dropFunction();
      const result = instance.start(active.slot, active.call, texts, timeoutMs);
      if (result === undefined) return;
      const value = result === true ? undefined : result;
      this.#decide(active, { status: 'returned', value });
    });
    if (active.isOver) return;
    if (active.mayAwaitDropped && !active.hasRequested) {
      // The call has had no effect outside its instance, so it can begin again in another one.
      active.isRerun = true;
      this.#leave(active, 'interrupted');
      this.#run(active);
      return;
    }
    const delayMs = active.deadlineMs - this.#runningMs();
    this.#wakeAfter(active, delayMs, () => this.#expireSuspended(active));
  }

  #wait(active: ActiveCall, nowMs: number): void {
    const { instances, call } = active;
    const waitMs = (active.deadlineMs - nowMs) * WAITING_SHARE_MAX;
    instances.waiting.add(active);
    call.meter?.setWaitsForInstance(true);
    this.#wakeAfter(active, Math.min(waitMs, this.#instanceWaitMs), () => {
      const failure = busyFailure(call.definition, instances.size);
      this.#decide(active, { status: 'failed', failure });
      this.#reportDecided();
    });
    this.#growLater(instances);
  }

  /** Opens one instance a step, because opening one blocks the thread for milliseconds. */
  #growLater(instances: FunctionInstances<ActiveCall>): void {
    if (instances.isGrowing || instances.waiting.size === 0) return;
    instances.isGrowing = true;
    deferred.add(() => {
      instances.isGrowing = false;
      if (!this.#isClosed) gate.advance(() => this.#grow(instances));
    });
  }

  #grow(instances: FunctionInstances<ActiveCall>): void {
    const first = this.#nextWaiting(instances);
    if (first === undefined) return;
    const instance = first.takeIdleInstance() ?? this.#open(first);
    if (instance !== undefined) {
      instances.waiting.delete(first);
      this.#call(first, instance);
    }
    if (instance !== undefined || first.isOver) this.#growLater(instances);
  }

  /** The call with the most callers, and among equals the one that came first. */
  #nextWaiting({ waiting }: FunctionInstances<ActiveCall>): ActiveCall | undefined {
    let [next] = waiting;
    if (this.#callees.size === 0) return next;
    for (const active of waiting) if (active.callers > (next?.callers ?? 0)) next = active;
    return next;
  }

  /**
   * The sandbox for the call's new instance; `undefined` at a limit. The deepest callee of the worker always
   * gets one, so some call can always end, and the limits are exceeded by one instance for each level.
   */
  #roomFor(active: ActiveCall): Sandbox | 'new' | undefined {
    const { instances, callers } = active;
    const room = instances.roomFor();
    if (room !== undefined && this.#pool.makeRoom(instances)) return room;
    const isAhead = (other: ActiveCall): boolean =>
      other.instance !== undefined && other.callers >= callers;
    active.isExtra = callers > 0 && !this.#callees.values().some(isAhead);
    if (active.isExtra) return room ?? instances.extraRoom();
    if (room !== undefined || callers > 0) this.#starved.add(instances);
    return undefined;
  }

  /**
   * Opens an instance and evaluates the function's module. Returns `undefined` if a limit is reached,
   * or if the module fails, which also fails the call.
   */
  #open(active: ActiveCall): Instance | undefined {
    const { instances, call } = active;
    const room = this.#roomFor(active);
    if (room === undefined) return undefined;
    const sandbox = room === 'new' ? this.#makeSandbox(call.definition) : room;
    const instance = sandbox.open(active.slot);
    this.coldStarts += 1;
    active.instance = instance;
    this.#enter(active, (timeoutMs) => instance.load(timeoutMs), { isLoad: true });
    if (active.isOver) {
      // The instance itself is discarded when the call leaves it.
      if (room === 'new') sandbox.dispose();
      this.#pool.forgetEmpty(instances);
      return undefined;
    }
    instance.isBusy = true;
    instances.keep(instance);
    instances.measure();
    return instance;
  }

  #makeSandbox(definition: FunctionDefinition): Sandbox {
    const sandbox: Sandbox = new Sandbox({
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
    if (active.isOver || instance === undefined || !active.tickets.delete(ticket)) return;
    this.#enter(active, (timeoutMs) =>
      instance.deliver(ticket, replyTexts(this.#entering.reply(reply)), timeoutMs),
    );
  }

  /** Runs one entry under the call's time limit, then reports the calls that have finished. */
  #enter(active: ActiveCall, action: (timeoutMs: number) => void, { isLoad = false } = {}): void {
    const { definition, id, cpuBudget, meter, sliceMs = Number.POSITIVE_INFINITY } = active.call;
    const stoodBeforeMs = this.#stoodStillMs();
    const enteredMs = performance.now();
    active.noteEntered();
    const leftMs = Math.ceil(
      Math.min(active.deadlineMs - enteredMs + stoodBeforeMs, definition.timeoutMs),
    );
    if (leftMs <= 0) {
      this.#expire(active);
      return;
    }
    // In a limited space, a loop that yields now and then uses up its slice too.
    const isUsedUp = active.cpuMs > sliceMs || (cpuBudget !== undefined && cpuBudget.leftMs <= 0);
    if (isUsedUp && !isLoad) {
      this.#interrupt(active, { status: 'cut-off' });
      return;
    }
    const { cpuMs, mayBeNamed } = runLimitsOf(definition.space);
    const isMetered = cpuMs !== Number.POSITIVE_INFINITY;
    const isSliced = !isLoad || isMetered;
    const isCutOff = isSliced && sliceMs < leftMs;
    const cpuBeforeMs = isCutOff ? threadCpuMs() : undefined;
    const limitMs = alignedTimeoutMs(enteredMs, leftMs);
    const timeoutMs = isCutOff ? sliceMs : limitMs;
    // The watchdog enforces the function's limit, not the slice: overrunning a slice is harmless, and
    // disposing of an isolate with many pending requests is slow.
    this.#watch?.enter(id, limitMs, mayBeNamed ? definition.name : UNNAMED);
    this.#entryLimit.enter(active.instance?.sandbox, enteredMs, limitMs, timeoutMs);
    this.#entered = active.call;
    try {
      action(timeoutMs);
      if (cpuBeforeMs !== undefined && isMetered) active.charge(threadCpuMs() - cpuBeforeMs);
    } catch (error) {
      const isStarved =
        cpuBeforeMs !== undefined && threadCpuMs() - cpuBeforeMs < STARVED_CPU_MS_MAX;
      this.#fail(active, error, {
        elapsedMs: performance.now() - enteredMs,
        timeoutMs,
        isCutOff,
        isStarved,
        stoodStillMs: this.#stoodStillMs() - stoodBeforeMs,
      });
    } finally {
      this.#entered = undefined;
      this.#entering.clear();
      this.#entryLimit.leave();
      this.#watch?.leave();
      if (meter !== undefined && !isLoad)
        meter.computedMs += Math.max(0, this.#runningMs() - enteredMs + stoodBeforeMs);
    }
    this.#reportDecided();
    const bug = this.#bug;
    this.#bug = undefined;
    if (bug !== undefined) throw bug.error;
  }

  #fail(active: ActiveCall, error: unknown, spent: EntryTime): void {
    const { call, lastRefusal } = active;
    const sandbox = active.instance?.sandbox;
    const isDisposed = sandbox?.isDisposed ?? false;
    const end = { ...spent, isDisposed, isStopped: this.#entryLimit.isExceeded };
    const { failure, isBroken } = entryFailure(call.definition, error, end);
    if (isBroken) {
      const isTooLong = spent.isCutOff && failure.type === 'timeout';
      const isEarly = failure.type === 'timeout' && spent.stoodStillMs > 0;
      const early = isEarly && { stoodStillUs: Math.round(spent.stoodStillMs * 1_000) };
      this.#decide(
        active,
        isTooLong
          ? { status: 'cut-off', isStarved: spent.isStarved || undefined }
          : { status: 'failed', failure: this.#blame(active, failure), ...early },
      );
      if (sandbox !== undefined) this.#abandon(active.instances, sandbox, { isCutOff: isTooLong });
      return;
    }
    // An unhandled rejection fails the call, whether the function has returned or is still suspended.
    if (active.outcome === undefined) active.isInterrupted = true;
    const isRefusal = lastRefusal !== undefined && lastRefusal.detail === failure.error?.message;
    this.#decide(active, {
      status: 'failed',
      failure: isRefusal ? { ...failure, ...lastRefusal } : failure,
    });
  }

  /**
   * In a shared isolate, other calls or idle realms may have used up the memory. The failure then becomes
   * retryable, and the function's new instances get their own isolates.
   */
  #blame(active: ActiveCall, failure: Failure): Failure {
    // A failure with a node is that of a callee.
    if (failure.type !== 'memory-limit' || failure.node !== undefined) return failure;
    const sandbox = active.instance?.sandbox;
    const isShared = sandbox?.isCrowded === true || this.#callsIn(sandbox).length > 1;
    if (isShared) active.instances.separate();
    return isShared ? lostFailure(active.call.definition) : failure;
  }

  #callsIn(sandbox: Sandbox | undefined): readonly ActiveCall[] {
    if (sandbox === undefined) return [];
    return [...this.#calls.values()].filter(({ instance }) => instance?.sandbox === sandbox);
  }

  /** Disposes of a broken isolate and fails every undecided call in it. */
  #abandon(
    instances: FunctionInstances<ActiveCall>,
    sandbox: Sandbox,
    { isCutOff = false } = {},
  ): void {
    const calls = this.#callsIn(sandbox);
    if (calls.length > 1) {
      if (isCutOff) instances.noteCutOff();
      else instances.separate();
    }
    instances.dispose(sandbox);
    for (const active of calls) {
      active.tickets.clear();
      if (active.outcome !== undefined) continue;
      this.#decide(active, { status: 'failed', failure: lostFailure(active.call.definition) });
    }
    this.#growLater(instances);
  }

  #decide(active: ActiveCall, outcome: Outcome): void {
    if (active.isOver) return;
    if (active.outcome === undefined) this.#decided.push(active);
    active.outcome = outcome;
  }

  #reportDecided(): void {
    for (let next = this.#decided.shift(); next !== undefined; next = this.#decided.shift()) {
      const { outcome } = next;
      if (outcome === undefined || next.isOver) continue;
      this.#forget(next);
      this.#leave(next, next.isInterrupted ? 'interrupted' : 'ended');
      next.listener.finished(withoutSecrets(outcome, next.call.secrets));
    }
  }

  #expire(active: ActiveCall): void {
    this.#interrupt(active, { status: 'failed', failure: timeoutFailure(active.call.definition) });
  }

  #expireSuspended(active: ActiveCall): void {
    const explain = active.mayAwaitDropped ? stalledFailure : timeoutFailure;
    this.#interrupt(active, { status: 'failed', failure: explain(active.call.definition) });
  }

  #interrupt(active: ActiveCall, outcome: Outcome): void {
    active.isInterrupted = true;
    this.#decide(active, outcome);
    this.#reportDecided();
  }

  #forget(active: ActiveCall): void {
    active.end();
    active.instances.calls -= 1;
    active.instances.waiting.delete(active);
    this.#calls.delete(active.slot);
    this.#callees.delete(active);
    this.#slots.delete(active.call.id);
  }

  /** Frees or discards the call's instance, and wakes waiting calls. */
  #leave(active: ActiveCall, end: 'ended' | 'interrupted'): void {
    const { instances, instance } = active;
    if (instance === undefined) return;
    active.instance = undefined;
    this.#dropTickets(active, instance);
    if (end === 'interrupted' || instance.sandbox.isRetired || active.isExtra)
      instances.discard(instance);
    instance.isBusy = false;
    this.#pool.trim(instances);
    if (instances.waiting.size > 0) gate.advance(() => this.#grow(instances));
    if (this.#starved.size === 0) return;
    for (const starved of this.#starved) this.#growLater(starved);
    this.#starved.clear();
  }

  /** Drops an ended call's pending requests, so that the isolate can collect their promises. */
  #dropTickets(active: ActiveCall, instance: Instance): void {
    const tickets = [...active.tickets];
    active.tickets.clear();
    if (tickets.length === 0 || instance.sandbox.isDisposed) return;
    try {
      instance.drop(tickets, HOUSEKEEPING_MS);
    } catch {
      // The isolate had just reached its memory limit.
      this.#abandon(active.instances, instance.sandbox);
    }
  }

  #request(slot: number, operation: Operation, values: readonly unknown[]): DirectReply {
    const active = this.#calls.get(slot);
    if (active === undefined) return ['refused', 'cancelled', 'This call has ended.'];
    this.#lastTicket += 1;
    const ticket = this.#lastTicket;
    try {
      const known = active.request(operation, values, ticket, (reply) =>
        gate.advance(() => this.#deliver(active, ticket, reply)),
      );
      return known === undefined ? ticket : directReply(this.#entering.reply(known));
    } catch (error) {
      this.#bug ??= { error };
      return ['refused', 'internal', 'Stormglass failed.'];
    }
  }

  #settle(slot: number, tag: string, texts: readonly (string | undefined)[]): void {
    const active = this.#calls.get(slot);
    if (active === undefined) return;
    const outcome = settledOutcome(active.call.definition, active.lastRefusal, tag, texts);
    if (outcome.status !== 'failed') this.#decide(active, outcome);
    else {
      const failure = this.#blame(active, outcome.failure);
      this.#decide(active, { status: 'failed', failure });
    }
  }
}

/** The executors of a worker share one host. The hosts of a thread run one entry at a time. */
export function createIsolateHost(
  options: IsolateHostOptions = {},
): FunctionHost & { readonly coldStarts: number } {
  return new IsolateHost(options);
}
