/**
 * One call between `start` and `finished`, and what the pool asks of the call's language.
 */
import type { FunctionDefinition } from '@stormglass/core';
import type { CallListener, Cancel, FunctionCall, Outcome } from '@stormglass/runtime';
import type { FunctionInstances } from './function-instances.ts';
import type { Instance, MemoryBudget, Sandbox } from './sandbox.ts';

export interface CallParts {
  /** The call's number in its host. */
  readonly slot: number;
  readonly call: FunctionCall;
  readonly listener: CallListener;
  /** The instances of the call's function. */
  readonly instances: FunctionInstances<PooledCall>;
  readonly runner: Runner;
}

export class PooledCall<Own extends Instance = Instance> implements CallParts {
  /** These two change when the call hands over to the next. */
  slot: number;
  call: FunctionCall;
  readonly listener: CallListener;
  readonly instances: FunctionInstances<PooledCall>;
  readonly runner: Runner;
  readonly callers: number;
  /** `undefined` while the call waits for an instance. */
  instance: Own | undefined;
  deadlineMs = Number.POSITIVE_INFINITY;
  /** Set as soon as user code settles, and reported to the listener once that code has stopped. */
  outcome: Outcome | undefined;
  /** The call ended before its function did, so its `finally` blocks have not run. */
  isInterrupted = false;
  /** The call stalled in an instance with dropped requests, and begins again in one without. */
  isRerun = false;
  /** Its instance was opened beyond the limit. */
  isExtra = false;
  /** Set for the call of a spare instance, which loads that much and calls nothing. */
  loads: 'imports' | 'module' | undefined;
  /** The listener must not be called any more. */
  isOver = false;
  cancelTimer: Cancel | undefined;

  constructor({ slot, call, listener, instances, runner }: CallParts) {
    this.slot = slot;
    this.call = call;
    this.listener = listener;
    this.instances = instances;
    this.runner = runner;
    this.callers = call.callers ?? 0;
  }

  takeIdleInstance(): Instance | undefined {
    this.instances.retireOutdated(this.call.secrets);
    // Instances that were only skipped could fill the function's limit of instances.
    if (this.isRerun) this.instances.discardIdle(({ hasDropped }) => hasDropped);
    return this.instances.takeIdle();
  }
}

/** Runs the calls of one language. It is only ever given the calls, sandboxes and instances that it made. */
export interface Runner {
  readonly memory: MemoryBudget;
  /** Its instances may take seconds to load, so the pool loads spare ones. It heeds a call's `loads`. */
  readonly loadsSlowly?: true;
  /** As in `FunctionHost`. */
  readonly returnsAtOnce?: (definition: FunctionDefinition) => boolean;
  makeCall(parts: CallParts): PooledCall;
  makeSandbox(definition: FunctionDefinition, first: PooledCall): Sandbox;
  /** Opens an instance, and gives it to the call. If its module fails immediately, the call is then over. */
  open(active: PooledCall, sandbox: Sandbox): Instance;
  /** Begins the call in its instance, and sets its timeout. */
  begin(active: PooledCall, instance: Instance): void;
  /** Aborts the signal of a call that is over, since its run was cancelled. */
  abort?(active: PooledCall, instance: Instance): void;
  /** The call has left the instance, which is freed or discarded next. */
  leave(active: PooledCall, instance: Instance): void;
}
