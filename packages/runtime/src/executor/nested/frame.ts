/**
 * The context of a nested call, which it passes on to the calls inside it.
 */
import type { CallId, Failure, Key, Session } from '@stormglass/core';
import type { GivenOutcomes } from '../../protocol/values/given.ts';
import type { ArgumentSource } from '../attempt/argument-sources.ts';
import type { Abort, CallEnd, CallOutcome } from '../attempt/call-end.ts';
import type { TakeNext } from '../call-runner.ts';
import type { CallTimer } from '../attempt/call-timer.ts';
import type { Callees } from '../attempt/callees.ts';
import type { LocalAttempt, Nesting } from '../attempt/local-attempt.ts';

export interface Frame extends Nesting {
  readonly local: LocalAttempt;
  readonly callees: Callees;
  /** The timer of the outermost call on this executor, which accumulates the times of the calls inside it. */
  readonly timer: CallTimer;
  /** How many chains of items run in parallel at the levels that enclose the call. */
  readonly width: number;
  /** The outcomes from the checkpoint. Absent inside a call that has started over, such as a retry. */
  readonly given: GivenOutcomes | undefined;
}

/** A call that is about to be made. */
export interface Step {
  readonly frame: Frame;
  readonly id: CallId;
  /** In the order of the callee's parameters. */
  readonly sources: readonly ArgumentSource[];
  /** Whether the attempt may continue after a failure of the call. */
  readonly mayDrop: boolean;
  /** For a wait and each of its rounds: whether an edge handles its timeout. */
  readonly hasTimeoutEdge?: boolean | undefined;
  /** The key that the result is also written to. */
  readonly store?: Key | undefined;
  /** Set for an item of a list whose items share an entry into the isolate. */
  readonly next?: TakeNext | undefined;
}

/** `then` runs once, possibly before this returns, unless the attempt ends first. */
export type RunStep = (step: Step, session: Session, then: (end: CallEnd) => void) => Abort;

export const NOTHING_TO_ABORT: Abort = () => undefined;

/** The outcome of a node that has failed because of its input, or because of what its calls returned. */
export const failedAt = ({ path }: CallId, failure: Failure): CallOutcome => ({
  status: 'failed',
  failure: { ...failure, node: path },
  isCatchable: true,
});

export const withValue = (
  sources: readonly ArgumentSource[],
  parameter: string,
  value: string | undefined,
): readonly ArgumentSource[] =>
  sources.map((source) => (source.parameter === parameter ? { parameter, value } : source));

/**
 * Tracks the abort function of the current step in a sequence of steps, any of which may end synchronously.
 */
export class Steps {
  isAborted = false;
  #abort: Abort | undefined;
  #begun = 0;

  readonly abort: Abort = () => {
    if (this.isAborted) return;
    this.isAborted = true;
    this.#abort?.();
  };

  next(begin: () => Abort): void {
    this.#begun += 1;
    const begun = this.#begun;
    this.#abort = undefined;
    const abort = begin();
    if (begun !== this.#begun) return;
    this.#abort = abort;
    if (this.isAborted) abort();
  }
}
