/**
 * The FunctionHost port for all languages: gives each call an instance, and reports its outcome. A `Runner`
 * opens the instances of its language, and runs calls in them.
 *
 * A call has an instance of its function to itself until it ends, so no other call sees its module
 * variables. If all instances are busy, more are opened between other work; at the limit, calls
 * wait. A callee of `cloud.invoke` goes first, and may exceed the limit: its callers hold instances until
 * it has ended. Python's further instances load as spares (spare-instances.ts).
 *
 * Deadlines are in running time.
 */
import { assert, type Failure, type FunctionDefinition, InFlightMap } from '@stormglass/core';
import {
  type CallListener,
  type Cancel,
  type FunctionCall,
  type FunctionHost,
  Lane,
  type NextCall,
  type Outcome,
  runningTimers,
  type Timers,
  TurnQueue,
  type WarmOutcome,
  type WarmRequest,
} from '@stormglass/runtime';
import type { FunctionInstances } from './function-instances.ts';
import { InstancePool } from './instance-pool.ts';
import type { PooledCall, Runner } from './pooled-call.ts';
import { withoutSecrets } from './readable-secrets.ts';
import type { Instance, Sandbox } from './sandbox.ts';
import { SpareInstances } from './spare-instances.ts';

/** How long a call waits for a free instance. */
const INSTANCE_WAIT_MS_DEFAULT = 10_000;
/** A waiting call gives up before its invocation times out, so that its caller learns the cause. */
const WAITING_SHARE_MAX = 0.9;
/** So many instances of a function start concurrently. Short calls then reuse those, and need no others. */
const STARTING_MAX = 2;

const SYSTEM_TIME = {
  clock: { nowUs: () => performance.now() * 1_000 },
  timers: {
    after: (delayMs: number, wake: () => void): Cancel => {
      const timer = setTimeout(wake, delayMs);
      return () => clearTimeout(timer);
    },
  },
};

export const turns = TurnQueue.of(globalThis);
/**
 * Serialises the work of all hosts on this thread. A role may react to a request from user code by
 * starting another call, which would run on the first call's stack and time limit. The lane also yields:
 * V8 can then collect the large values that a chain of calls has passed on.
 */
export const gate = new Lane(turns);
/** Work that is put off. It waits outside the gate, so that a new call can pass it. */
export const deferred = new Lane(turns);

export interface PoolOptions {
  /** How long a call waits for a free instance before it fails as `overloaded`. Default 10,000. */
  readonly instanceWaitMs?: number | undefined;
  /** As in `Ports`. */
  readonly processPauseUs?: (() => number) | undefined;
  /** Called at the first Python call. Without it, such calls are refused. */
  readonly loadPython?: ((host: PooledHost) => Promise<Runner>) | undefined;
}

/** The failure of a call that timed out waiting for a free instance. */
function busyFailure({ name }: FunctionDefinition, instances: number): Failure {
  const cause =
    instances === 0
      ? 'Calls of other functions held the memory of a worker, so it had no room for the ' +
        `function ${name}.`
      : `${instances === 1 ? 'The only instance' : `All ${instances} instances`} of the function ${name} ` +
        'that a worker has room for stayed busy.';
  const detail = `${cause} Call it again later, or with fewer concurrent callers.`;
  return { type: 'overloaded', detail, function: name };
}

const loadingFailure = ({ name }: FunctionDefinition): Failure => ({
  type: 'overloaded',
  detail:
    `An instance of the function ${name} was still loading, and no other instance became ` +
    'free. Call it again later.',
  function: name,
});

/** The methods beyond those of the port are for runners, which call them inside the {@link gate}. */
export class PooledHost implements FunctionHost {
  /** The instances that were opened for a call. */
  coldStarts = 0;
  readonly pool = new InstancePool<PooledCall>();
  /** By slot. */
  readonly calls = new InFlightMap<number, PooledCall>();
  readonly processPauseMs: () => number;
  readonly timers: Pick<Timers, 'after'>;
  readonly returnsAtOnce: FunctionHost['returnsAtOnce'];
  readonly #instanceWaitMs: number;
  readonly #isolates: Runner;
  readonly #loadPython: PoolOptions['loadPython'];
  #python: Runner | undefined;
  #isPythonAskedFor = false;
  /** By id, the starts of the calls that came before Python's runner was loaded. */
  readonly #early = new Map<string | symbol, () => void>();
  /** Functions that wait for an instance because other functions' calls fill the pool. */
  readonly #starved = new Set<FunctionInstances<PooledCall>>();
  /** The calls that have callers. */
  readonly #callees = new Set<PooledCall>();
  readonly #slots = new Map<string, number>();
  /** Calls whose outcome is known. Their listeners are notified after user code has stopped. */
  readonly #decided: PooledCall[] = [];
  readonly #spares = new SpareInstances({
    startInNew: (...args) => this.#startInNew(...args),
    cancel: (id) => this.cancel(id),
  });
  #lastSlot = 0;
  #isClosed = false;

  constructor(
    { instanceWaitMs = INSTANCE_WAIT_MS_DEFAULT, processPauseUs, loadPython }: PoolOptions,
    makeIsolates: (host: PooledHost) => Runner,
  ) {
    this.#instanceWaitMs = instanceWaitMs;
    this.#loadPython = loadPython;
    this.processPauseMs = () => (processPauseUs?.() ?? 0) / 1_000;
    this.timers = runningTimers({ ...SYSTEM_TIME, processPauseUs });
    this.#isolates = makeIsolates(this);
    this.returnsAtOnce = this.#isolates.returnsAtOnce;
  }

  readonly start = (call: FunctionCall, listener: CallListener): void => {
    const { definition, id } = call;
    assert(!this.#isClosed, 'nothing is started on a closed host');
    assert(!this.#slots.has(id), `call ${id} runs already`);
    assert(
      call.arguments.length === definition.parameters.length,
      `${definition.name} is given one argument a parameter`,
    );
    const runner =
      definition.language === 'python' ? this.#pythonFor(call, listener) : this.#isolates;
    if (runner === undefined) return;
    const active = this.#add(runner, call, listener);
    gate.advance(() => this.#run(active));
  };

  readonly warm = (request: WarmRequest, done: (outcome: WarmOutcome) => void): void => {
    if (this.#isClosed) return;
    const python = this.#python;
    if (python !== undefined)
      gate.advance(() =>
        this.#spares.warm(this.pool.of(request.definition, python.memory), request, done),
      );
    else if (this.#loadPython === undefined) done({ hasLoaded: false });
    else this.#whenPythonLoaded(Symbol(), () => this.warm(request, done));
  };

  readonly onWarmth: NonNullable<FunctionHost['onWarmth']> = (listener) => {
    this.pool.onWarmth = listener;
  };

  readonly cancel = (id: string, isCancelled = false): void => {
    this.#early.delete(id);
    const active = this.calls.get(this.#slots.get(id) ?? 0);
    if (active === undefined) return;
    this.#forget(active);
    // Not `advance`: no other call's code may run on the canceller's behalf.
    gate.run(() => {
      if (isCancelled && active.instance !== undefined)
        active.runner.abort?.(active, active.instance);
      this.#leave(active, 'interrupted');
      this.reportDecided();
    });
  };

  readonly evict = (versionId: string): void => gate.advance(() => this.pool.evict(versionId));

  readonly pinnedFunctions = (): readonly string[] => this.pool.functionNames();

  readonly close = (): void => {
    this.#isClosed = true;
    this.#early.clear();
    for (const active of this.calls.values()) this.#forget(active);
    gate.advance(() => this.pool.close());
  };

  runningMs(): number {
    return performance.now() - this.processPauseMs();
  }

  /** Turns a call that has returned into the next one, which keeps its instance and its listener. */
  handOver(active: PooledCall, next: NextCall): void {
    this.calls.delete(active.slot);
    this.#slots.delete(active.call.id);
    this.#lastSlot += 1;
    active.slot = this.#lastSlot;
    active.call = { ...active.call, id: next.id, arguments: next.arguments, leftMs: next.leftMs };
    this.calls.set(active.slot, active);
    this.#slots.set(next.id, active.slot);
  }

  /** Sets the call's only timer. */
  wakeAfter(active: PooledCall, delayMs: number, expire: () => void): void {
    active.cancelTimer?.();
    active.cancelTimer = this.timers.after(delayMs, () => gate.advance(expire));
  }

  /** Begins the call again in another instance. It must have had no effect outside the present one. */
  rerun(active: PooledCall): void {
    active.isRerun = true;
    this.#leave(active, 'interrupted');
    this.#run(active);
  }

  /** Opens one instance a step, because opening one may block the thread for milliseconds. */
  growLater(instances: FunctionInstances<PooledCall>): void {
    if (instances.isGrowing || instances.waiting.size === 0) return;
    instances.isGrowing = true;
    deferred.add(() => {
      instances.isGrowing = false;
      if (!this.#isClosed) gate.advance(() => this.#grow(instances));
    });
  }

  /** Lets the functions try again that have found no memory. */
  wakeStarved(): void {
    for (const starved of this.#starved) this.growLater(starved);
    this.#starved.clear();
  }

  callsIn(sandbox: Sandbox | undefined): readonly PooledCall[] {
    if (sandbox === undefined) return [];
    return [...this.calls.values()].filter(({ instance }) => instance?.sandbox === sandbox);
  }

  /** Disposes of a broken sandbox, and decides every undecided call in it with `failure`. */
  abandon(
    instances: FunctionInstances<PooledCall>,
    sandbox: Sandbox,
    failure: Failure,
    { isCutOff = false } = {},
  ): void {
    const calls = this.callsIn(sandbox);
    if (calls.length > 1) {
      if (isCutOff) instances.noteCutOff();
      else instances.separate();
    }
    instances.dispose(sandbox);
    for (const active of calls)
      if (active.outcome === undefined) this.decide(active, { status: 'failed', failure });
    this.growLater(instances);
  }

  /** The listener hears of the outcome at the next {@link reportDecided}. */
  decide(active: PooledCall, outcome: Outcome): void {
    if (active.isOver) return;
    if (active.outcome === undefined) this.#decided.push(active);
    active.outcome = outcome;
  }

  reportDecided(): void {
    for (let next = this.#decided.shift(); next !== undefined; next = this.#decided.shift()) {
      const { outcome } = next;
      if (outcome === undefined || next.isOver) continue;
      this.#forget(next);
      this.#leave(next, next.isInterrupted ? 'interrupted' : 'ended');
      const { secrets } = next.call;
      next.listener.finished(secrets === undefined ? outcome : withoutSecrets(outcome, secrets));
    }
  }

  /** Ends the call before its function has ended, and discards its instance. */
  interrupt(active: PooledCall, outcome: Outcome): void {
    active.isInterrupted = true;
    this.decide(active, outcome);
    this.reportDecided();
  }

  /** Returns `undefined` if it has refused the call, or will start it once the runner is loaded. */
  #pythonFor(call: FunctionCall, listener: CallListener): Runner | undefined {
    const { name, space } = call.definition;
    if (space !== undefined || this.#loadPython === undefined) {
      const where = space === undefined ? 'on a server' : 'in the space main';
      const detail = `The function ${name} is Python, which runs only ${where}.`;
      const failure: Failure = { type: 'unsupported-language', detail, function: name };
      listener.finished({ status: 'failed', failure });
      return undefined;
    }
    if (this.#python !== undefined) return this.#python;
    this.#whenPythonLoaded(call.id, () => this.start(call, listener));
    return undefined;
  }

  #whenPythonLoaded(id: string | symbol, start: () => void): void {
    this.#early.set(id, start);
    if (!this.#isPythonAskedFor)
      void this.#loadPython?.(this).then((runner) => this.#startEarly(runner));
    this.#isPythonAskedFor = true;
  }

  #add(runner: Runner, call: FunctionCall, listener: CallListener): PooledCall {
    this.#lastSlot += 1;
    const instances = this.pool.of(call.definition, runner.memory, call.dryRun);
    instances.calls += 1;
    const active = runner.makeCall({ slot: this.#lastSlot, call, listener, instances, runner });
    this.calls.set(active.slot, active);
    this.#slots.set(call.id, active.slot);
    if (active.callers > 0) this.#callees.add(active);
    return active;
  }

  #startInNew(
    call: FunctionCall,
    loads: PooledCall['loads'],
    listener: CallListener,
  ): PooledCall | undefined {
    if (this.#python === undefined || this.#isClosed) return undefined;
    const spare = this.#add(this.#python, call, listener);
    spare.loads = loads;
    const instance = this.#open(spare);
    if (instance === undefined) this.#forget(spare);
    else spare.runner.begin(spare, instance);
    return instance && spare;
  }

  #startEarly(python: Runner): void {
    this.#python = python;
    for (const start of this.#early.values()) start();
    this.#early.clear();
  }

  #run(active: PooledCall): void {
    if (active.isOver) return;
    const { instances, call } = active;
    const nowMs = performance.now() - this.processPauseMs();
    if (!active.isRerun) active.deadlineMs = nowMs + (call.leftMs ?? Number.POSITIVE_INFINITY);
    this.pool.trim(instances);
    const instance =
      active.takeIdleInstance() ??
      (instances.isEmpty && instances.waiting.size === 0 ? this.#open(active) : undefined);
    if (instance !== undefined) active.runner.begin(active, instance);
    else if (!active.isOver) this.#wait(active, nowMs);
  }

  #wait(active: PooledCall, nowMs: number): void {
    const { instances, call } = active;
    instances.waiting.add(active);
    call.meter?.setWaitsForInstance(true);
    this.#giveUpLater(active, (active.deadlineMs - nowMs) * WAITING_SHARE_MAX);
    this.growLater(instances);
  }

  #giveUpLater(active: PooledCall, leftMs: number): void {
    const { instances, call } = active;
    const waitMs = Math.min(leftMs, this.#instanceWaitMs);
    this.wakeAfter(active, waitMs, () => {
      if (!instances.waiting.has(active)) return;
      // No instance is busy while the first ones install or import their packages.
      const isStarting = instances.starting > 0 && instances.starting === instances.size;
      const isLoading = isStarting || this.#spares.isLoading(instances);
      if (waitMs < leftMs && isLoading) {
        this.#giveUpLater(active, leftMs - waitMs);
        return;
      }
      const failure = isLoading
        ? loadingFailure(call.definition)
        : busyFailure(call.definition, instances.size);
      this.decide(active, { status: 'failed', failure });
      this.reportDecided();
    });
  }

  #grow(instances: FunctionInstances<PooledCall>): void {
    const first = this.#nextWaiting(instances);
    if (first === undefined) return;
    const idle = first.takeIdleInstance();
    const way =
      idle === undefined && first.runner.loadsSlowly ? this.#spares.provideFor(first) : 'own';
    if (way === 'started') this.growLater(instances);
    if (way !== 'own') return;
    const instance = idle ?? this.#open(first);
    if (instance !== undefined) {
      instances.waiting.delete(first);
      first.runner.begin(first, instance);
    }
    if (instance !== undefined || first.isOver) this.growLater(instances);
  }

  /** The call with the most callers, and among equals the one that came first. */
  #nextWaiting({ waiting }: FunctionInstances<PooledCall>): PooledCall | undefined {
    let [next] = waiting;
    if (this.#callees.size === 0) return next;
    for (const active of waiting) if (active.callers > (next?.callers ?? 0)) next = active;
    return next;
  }

  /**
   * The sandbox for the call's new instance; `undefined` at a limit. The deepest callee of the worker always
   * gets one, so some call can always end, and the limits are exceeded by one instance for each level.
   */
  #roomFor(active: PooledCall): Sandbox | 'new' | undefined {
    const { instances, callers } = active;
    if (instances.starting >= STARTING_MAX) return undefined;
    const room = instances.roomFor();
    if (room !== undefined && this.pool.makeRoom(instances)) return room;
    const isAhead = (other: PooledCall): boolean =>
      other.instance !== undefined && other.callers >= callers;
    active.isExtra = callers > 0 && !this.#callees.values().some(isAhead);
    if (active.isExtra) return room ?? instances.extraRoom();
    if (room !== undefined || callers > 0) this.#starved.add(instances);
    return undefined;
  }

  /**
   * Opens an instance. Returns `undefined` if a limit is reached, or if the function's module fails, which
   * also fails the call.
   */
  #open(active: PooledCall): Instance | undefined {
    const { instances, call, runner } = active;
    const room = this.#roomFor(active);
    if (room === undefined) return undefined;
    const sandbox = room === 'new' ? runner.makeSandbox(call.definition, active) : room;
    this.coldStarts += 1;
    const instance = runner.open(active, sandbox);
    if (active.isOver) {
      // The instance itself is discarded when the call leaves it.
      if (room === 'new') sandbox.dispose();
      this.pool.forgetEmpty(instances);
      return undefined;
    }
    instance.isBusy = true;
    instances.keep(instance);
    instances.measure();
    return instance;
  }

  #forget(active: PooledCall): void {
    active.isOver = true;
    active.cancelTimer?.();
    active.instances.calls -= 1;
    active.instances.waiting.delete(active);
    this.calls.delete(active.slot);
    this.#callees.delete(active);
    this.#slots.delete(active.call.id);
  }

  /** Frees or discards the call's instance, and wakes waiting calls. */
  #leave(active: PooledCall, end: 'ended' | 'interrupted'): void {
    const { instances, instance } = active;
    if (instance === undefined) return;
    active.instance = undefined;
    active.runner.leave(active, instance);
    if (end === 'interrupted' || instance.sandbox.isRetired || active.isExtra)
      instances.discard(instance);
    else if (active.runner.loadsSlowly) {
      instances.noteLoaded(instance);
      this.#spares.onLoaded(instances);
    }
    instance.isBusy = false;
    this.pool.trim(instances);
    if (instances.waiting.size > 0) gate.advance(() => this.#grow(instances));
    if (this.#starved.size > 0) this.wakeStarved();
  }
}
