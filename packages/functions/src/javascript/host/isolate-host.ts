/**
 * The function host on V8 isolates, entered on the calling thread, so that a cache hit is a
 * synchronous call out of the isolate and back.
 *
 * A call has an instance of its function to itself until it ends: nobody else sees its module
 * variables while it waits. Where all are busy another one is opened, one a turn of the event loop;
 * where there is no room for one the call waits.
 *
 * What ends a call:
 * - CPU time: every entry into the isolate has what is left of the function's time as its limit. V8
 *   then stops the code wherever it is, which leaves the isolate in an unknown state, so it is
 *   replaced. Its other calls fail as `unavailable`.
 * - waiting: a timer; the isolate stays, the instance does not.
 * - memory: V8 disposes of the isolate; its other calls fail as `unavailable`. Other functions
 *   notice nothing.
 * - built-ins that V8 does not interrupt, and memory outside the isolate's heap: start-watchdog.ts.
 */
import { setFlagsFromString } from 'node:v8';
import { assert, InFlightMap } from '@stormglass/core';
import type { ExecutorId, Failure, FunctionDefinition } from '@stormglass/core';
import type { CallListener, FunctionCall, FunctionHost, Outcome } from '@stormglass/runtime';
import { ActiveCall } from './active-call.ts';
import { loadBridge } from './bridge-source.ts';
import type { DirectReply, HostCalls } from './bridge/host.ts';
import { createEntryGate } from './entry-gate.ts';
import { busyFailure, entryFailure, lostFailure, timeoutFailure } from './entry-failure.ts';
import type { EntryWatch } from './entry-watch.ts';
import type { FunctionInstances } from './function-instances.ts';
import type { Instance } from './instance.ts';
import { InstancePool } from './instance-pool.ts';
import { replyTexts } from './library-exchange.ts';
import { Sandbox } from './sandbox.ts';
import { settledOutcome } from './settled-outcome.ts';

/**
 * For every isolate made after they are set; V8 knows no flags of one isolate.
 *
 * Kilobytes of stack for user code: half of what Node gives a thread. The host's code runs on the
 * same stack when user code asks for something, however deep it recursed, and must never be the one
 * that runs out.
 *
 * Unrolling loops, V8 removes the checks through which a time limit and a memory limit end a loop
 * that calls built-ins: `for (;;) new Array(1000).fill(0)` would run for ever (seen with V8 13.6;
 * with this flag it ends in time).
 *
 * V8 13.6 has `Uint8Array.fromBase64` behind a flag; later ones have it anyway.
 */
const V8_FLAGS = ['--stack-size=480', '--no-turboshaft-loop-unrolling', '--js-base-64'];
const ISOLATES_MAX_DEFAULT = 64;
/** For entries that run no user code. */
const HOUSEKEEPING_MS = 1_000;
/** How long a call waits for a free instance. */
const INSTANCE_WAIT_MS_DEFAULT = 10_000;

/** Entries of all hosts on this thread share its stack, so they share the gate. */
const gate = createEntryGate();

export interface IsolateHostOptions {
  readonly executor: ExecutorId;
  /**
   * Isolates kept warm; idle ones beyond it are disposed of, the longest unused first. Default 64.
   */
  readonly maxIsolates?: number | undefined;
  /** How long a call waits for a free instance before it fails as `overloaded`. Default 10,000. */
  readonly instanceWaitMs?: number | undefined;
  /**
   * The thread that ends the process when an entry does not end. Without it, such an entry blocks
   * its caller.
   */
  readonly watch?: EntryWatch | undefined;
}

interface EntryTime {
  readonly elapsedMs: number;
  readonly timeoutMs: number;
  /** The limit was the call's time slice. */
  readonly isCutOff: boolean;
}

class IsolateHost implements FunctionHost {
  readonly #pool: InstancePool;
  readonly #instanceWaitMs: number;
  /** They wait for room that calls of other functions take. */
  readonly #crowded = new Set<FunctionInstances>();
  readonly #bridge = loadBridge();
  readonly #hostCalls: HostCalls;
  readonly #watch: EntryWatch | undefined;
  readonly #calls = new InFlightMap<number, ActiveCall>();
  readonly #slots = new Map<string, number>();
  /** Calls whose outcome is known; their listeners hear of it once the isolate is left. */
  readonly #decided: ActiveCall[] = [];
  #lastSlot = 0;
  #lastTicket = 0;
  /**
   * A bug of a role, thrown while user code was waiting for it; thrown again outside the isolate.
   */
  #bug: { readonly error: unknown } | undefined;
  #isClosed = false;

  constructor({
    executor,
    maxIsolates = ISOLATES_MAX_DEFAULT,
    instanceWaitMs = INSTANCE_WAIT_MS_DEFAULT,
    watch,
  }: IsolateHostOptions) {
    assert(maxIsolates >= 1, `executor ${executor} needs at least one isolate`);
    for (const flag of V8_FLAGS) setFlagsFromString(flag);
    this.#pool = new InstancePool(maxIsolates);
    this.#instanceWaitMs = instanceWaitMs;
    this.#watch = watch;
    this.#hostCalls = {
      request: (slot, operation, ...values) => this.#request(slot, operation, values),
      log: (slot, level, text) => this.#calls.get(slot)?.log(level, text),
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
    const active = new ActiveCall(this.#lastSlot, { call, listener, instances });
    this.#calls.set(active.slot, active);
    this.#slots.set(id, active.slot);
    gate.run(() => this.#run(active));
  };

  readonly cancel = (id: string): void => {
    const active = this.#calls.get(this.#slots.get(id) ?? 0);
    if (active === undefined) return;
    this.#forget(active);
    gate.run(() => {
      this.#leave(active, 'interrupted');
      this.#tellDecided();
    });
  };

  readonly pinnedFunctions = (): readonly string[] => this.#pool.functionNames();

  readonly close = (): void => {
    this.#isClosed = true;
    for (const active of this.#calls.values()) this.#forget(active);
    gate.run(() => this.#pool.close());
  };

  #run(active: ActiveCall): void {
    if (active.isOver) return;
    const { instances, call } = active;
    const nowMs = performance.now();
    active.deadlineMs = nowMs + (call.leftMs ?? Number.POSITIVE_INFINITY);
    const isFirst = instances.isEmpty && instances.waiting.size === 0;
    const instance = instances.takeIdle() ?? (isFirst ? this.#open(active) : undefined);
    if (instance !== undefined) this.#call(active, instance);
    else if (!active.isOver) this.#wait(active, nowMs);
  }

  #call(active: ActiveCall, instance: Instance): void {
    const { definition, id, arguments: texts } = active.call;
    active.instance = instance;
    active.deadlineMs = Math.min(active.deadlineMs, performance.now() + definition.timeoutMs);
    this.#enter(active, (timeoutMs) => {
      const result = instance.start(active.slot, id, texts, timeoutMs);
      if (result === undefined) return;
      const value = result === true ? undefined : result;
      this.#decide(active, { status: 'returned', value });
    });
    if (active.isOver) return;
    const delayMs = active.deadlineMs - performance.now();
    active.wakeAfter(delayMs, () => gate.run(() => this.#expire(active)));
  }

  #wait(active: ActiveCall, nowMs: number): void {
    const { instances, call } = active;
    const leftMs = active.deadlineMs - nowMs;
    instances.waiting.add(active);
    active.wakeAfter(Math.min(leftMs, this.#instanceWaitMs), () =>
      gate.run(() => {
        const isOutOfTime = leftMs < this.#instanceWaitMs;
        const failure = isOutOfTime
          ? timeoutFailure(call.definition)
          : busyFailure(call.definition, instances.size);
        this.#decide(active, { status: 'failed', failure });
        this.#tellDecided();
      }),
    );
    this.#growLater(instances);
  }

  /** Opening an instance takes milliseconds, in which no other call goes on: so one a turn. */
  #growLater(instances: FunctionInstances): void {
    if (instances.isGrowing || instances.waiting.size === 0) return;
    instances.isGrowing = true;
    setImmediate(() => {
      instances.isGrowing = false;
      if (!this.#isClosed) gate.run(() => this.#grow(instances));
    });
  }

  #grow(instances: FunctionInstances): void {
    const [first] = instances.waiting;
    if (first === undefined) return;
    const instance = instances.takeIdle() ?? this.#open(first);
    if (instance !== undefined) {
      instances.waiting.delete(first);
      this.#call(first, instance);
    }
    if (instance !== undefined || first.isOver) this.#growLater(instances);
  }

  /**
   * Another instance: compiles the function and runs its module; when that fails, so does the call.
   * `undefined` also where there is no room for one.
   */
  #open(active: ActiveCall): Instance | undefined {
    const { instances, call } = active;
    const room = instances.roomFor();
    if (room === undefined) return undefined;
    if (room === 'new' && !this.#pool.makeRoom(instances)) {
      this.#crowded.add(instances);
      return undefined;
    }
    const sandbox = room === 'new' ? this.#makeSandbox(call.definition) : room;
    const instance = sandbox.open();
    active.instance = instance;
    this.#enter(active, (timeoutMs) => instance.load(timeoutMs), { isSliced: false });
    if (active.isOver) {
      if (room === 'new') sandbox.dispose();
      else instance.release();
      this.#pool.forgetEmpty(instances);
      return undefined;
    }
    instance.isBusy = true;
    instances.keep(instance);
    return instance;
  }

  #makeSandbox(definition: FunctionDefinition): Sandbox {
    return new Sandbox({
      definition,
      bridge: this.#bridge,
      calls: this.#hostCalls,
      // With a watch the process is ended, and the culprit named, from outside.
      onCatastrophe: this.#watch === undefined ? undefined : () => {},
    });
  }

  #deliver(active: ActiveCall, ticket: number, texts: ReturnType<typeof replyTexts>): void {
    const { instance } = active;
    if (instance === undefined || !active.tickets.delete(ticket)) return;
    this.#enter(active, (timeoutMs) => instance.deliver(ticket, texts, timeoutMs));
  }

  /** One entry into the isolate, and all that follows from it. */
  #enter(active: ActiveCall, action: (timeoutMs: number) => void, { isSliced = true } = {}): void {
    const { definition, id, sliceMs = Number.POSITIVE_INFINITY } = active.call;
    const enteredMs = performance.now();
    active.noteEntered(enteredMs);
    const leftMs = Math.ceil(Math.min(active.deadlineMs - enteredMs, definition.timeoutMs));
    if (leftMs <= 0) {
      this.#expire(active);
      return;
    }
    const isCutOff = isSliced && sliceMs < leftMs;
    const timeoutMs = isCutOff ? sliceMs : leftMs;
    // The watchdog ends what is beyond the function's own limit: being late to end a time slice costs
    // the caller nothing, and an isolate full of requests takes its time to be disposed of.
    this.#watch?.enter(id, leftMs, definition.name);
    try {
      action(timeoutMs);
    } catch (error) {
      this.#fail(active, error, { elapsedMs: performance.now() - enteredMs, timeoutMs, isCutOff });
    } finally {
      this.#watch?.leave();
    }
    this.#tellDecided();
    const bug = this.#bug;
    this.#bug = undefined;
    if (bug !== undefined) throw bug.error;
  }

  #fail(active: ActiveCall, error: unknown, spent: EntryTime): void {
    const { call, lastRefusal } = active;
    const sandbox = active.instance?.sandbox;
    const isDisposed = sandbox?.isDisposed ?? false;
    const { failure, isBroken } = entryFailure(call.definition, error, { ...spent, isDisposed });
    if (isBroken) {
      const isTooLong = spent.isCutOff && failure.type === 'timeout';
      this.#decide(
        active,
        isTooLong
          ? { status: 'cut-off' }
          : { status: 'failed', failure: this.#blame(active, failure) },
      );
      if (sandbox !== undefined) this.#abandon(active.instances, sandbox);
      return;
    }
    // A promise that nobody awaited was rejected. Even when the function went on to return, what it
    // asked for failed.
    const isRefusal = lastRefusal !== undefined && lastRefusal.detail === failure.error?.message;
    this.#decide(active, {
      status: 'failed',
      failure: isRefusal ? { ...failure, ...lastRefusal } : failure,
    });
  }

  /**
   * Memory that ran out in an isolate with other calls in it may be theirs. Then this one is run
   * again like them, and is alone with its memory from then on.
   */
  #blame(active: ActiveCall, failure: Failure): Failure {
    if (failure.type !== 'memory-limit') return failure;
    const isShared = this.#callsIn(active.instance?.sandbox).length > 1;
    if (isShared) active.instances.separate();
    return isShared ? lostFailure(active.call.definition) : failure;
  }

  #callsIn(sandbox: Sandbox | undefined): readonly ActiveCall[] {
    if (sandbox === undefined) return [];
    return [...this.#calls.values()].filter(({ instance }) => instance?.sandbox === sandbox);
  }

  /** The isolate is lost, and with it every call in it. */
  #abandon(instances: FunctionInstances, sandbox: Sandbox): void {
    const calls = this.#callsIn(sandbox);
    if (calls.length > 1) instances.separate();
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

  #tellDecided(): void {
    for (let next = this.#decided.shift(); next !== undefined; next = this.#decided.shift()) {
      const { outcome } = next;
      if (outcome === undefined || next.isOver) continue;
      this.#forget(next);
      this.#leave(next, next.isInterrupted ? 'interrupted' : 'ended');
      next.listener.finished(outcome);
    }
  }

  #expire(active: ActiveCall): void {
    const failure = timeoutFailure(active.call.definition);
    active.isInterrupted = true;
    this.#decide(active, { status: 'failed', failure });
    this.#tellDecided();
  }

  #forget(active: ActiveCall): void {
    active.end();
    this.#calls.delete(active.slot);
    this.#slots.delete(active.call.id);
  }

  /** Who waits for an instance gets this one, or the place of one that was interrupted. */
  #leave(active: ActiveCall, end: 'ended' | 'interrupted'): void {
    const { instances, instance } = active;
    instances.waiting.delete(active);
    if (instance === undefined) return;
    active.instance = undefined;
    this.#dropTickets(active, instance);
    if (end === 'interrupted') instances.discard(instance);
    instance.isBusy = false;
    this.#pool.sweepLater(instances);
    if (instances.waiting.size > 0) gate.run(() => this.#grow(instances));
    if (this.#crowded.size === 0) return;
    for (const crowded of this.#crowded) this.#growLater(crowded);
    this.#crowded.clear();
  }

  /** Lets the isolate collect what was waiting for answers that nobody wants any more. */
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

  #request(slot: number, operation: string, values: readonly unknown[]): DirectReply {
    const active = this.#calls.get(slot);
    if (active === undefined) return ['refused', 'cancelled', 'This call has ended.'];
    this.#lastTicket += 1;
    const ticket = this.#lastTicket;
    try {
      return active.request(operation, values, ticket, (reply) =>
        gate.run(() => this.#deliver(active, ticket, replyTexts(reply))),
      );
    } catch (error) {
      this.#bug ??= { error };
      return ['refused', 'internal', 'Stormglass failed.'];
    }
  }

  #settle(slot: number, tag: string, texts: readonly (string | undefined)[]): void {
    const active = this.#calls.get(slot);
    if (active === undefined) return;
    const outcome = settledOutcome(active, tag, texts);
    if (outcome.status !== 'failed') this.#decide(active, outcome);
    else {
      const failure = this.#blame(active, outcome.failure);
      this.#decide(active, { status: 'failed', failure });
    }
  }
}

/** One host an executor; all hosts of a thread take turns. */
export function createIsolateHost(options: IsolateHostOptions): FunctionHost {
  return new IsolateHost(options);
}
