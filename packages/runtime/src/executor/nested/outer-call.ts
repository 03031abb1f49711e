/**
 * A composite call that consists of nested calls: a list, the rounds of a node, or a sub-DAG. Like a function
 * call, it emits events and leaves no writes behind if it fails.
 */
import {
  calleeOf,
  type DagNode,
  droppable,
  type ExecutorId,
  type Failure,
  type Session,
  type WorkerId,
} from '@stormglass/core';
import type { Ports } from '../../ports/ports.ts';
import { type CallEnd, type CallOutcome, isCatchable } from '../attempt/call-end.ts';
import { emitFinished, emitStarted, originOf, type TracedCall } from '../attempt/call-events.ts';
import type { CallRunner } from '../call-runner.ts';
import type { CloudApi } from '../cloud/cloud-api.ts';
import { TraceBudget } from '../attempt/trace-budget.ts';
import type { Step } from './frame.ts';

interface OuterCallOptions {
  readonly executor: ExecutorId;
  readonly worker: WorkerId;
  readonly ports: Ports;
  readonly calls: CallRunner;
  readonly cloud: CloudApi;
}

export class OuterCall {
  /** The session that its nested calls begin with. */
  readonly before: Session;
  readonly #options: OuterCallOptions;
  readonly #node: DagNode;
  readonly #step: Step;
  readonly #then: (end: CallEnd) => void;
  readonly #startedUs: number;
  #items: number | undefined;
  #isAnnounced = false;
  #isGiven = false;

  constructor(
    options: OuterCallOptions,
    node: DagNode,
    step: Step,
    session: Session,
    then: (end: CallEnd) => void,
  ) {
    this.before = step.mayDrop ? droppable(session) : session;
    this.#options = options;
    this.#node = node;
    this.#step = step;
    this.#then = then;
    this.#startedUs = options.ports.clock.nowUs();
  }

  /** @param items the length of its list */
  start(items?: number): void {
    this.#items = items;
    if (this.#step.frame.isTraced) this.#announce(this.before);
  }

  /** Traces an outcome that is given, and ends the call with it. */
  give(outcome: CallOutcome): void {
    this.#isGiven = true;
    this.start();
    this.end({ outcome, session: this.before });
  }

  /** Ends the call before any nested call has begun. */
  refuse(failure: Failure, session: Session): void {
    const named = { ...failure, node: this.#step.id.path };
    this.end({
      outcome: { status: 'failed', failure: named, isCatchable: isCatchable(failure) },
      session,
    });
  }

  readonly end = (end: CallEnd): void => {
    const { frame, id, store } = this.#step;
    const { outcome } = end;
    if (store === undefined || outcome.status !== 'returned') {
      this.#finish(end);
      return;
    }
    const writer = { local: frame.local, path: id.path, session: end.session };
    this.#options.cloud.store(writer, store, outcome.value ?? 'null', ({ session, failure }) => {
      if (failure === undefined) this.#finish({ outcome, session });
      else this.refuse(failure, session);
    });
  };

  #finish({ outcome, session: after }: CallEnd): void {
    const { ports, calls } = this.#options;
    const { frame, id, mayDrop } = this.#step;
    const isDropped = mayDrop && outcome.status === 'failed' && outcome.isCatchable;
    const session = isDropped ? calls.drop(this.before, after) : after;
    const isShown = frame.local.trace && (this.#isAnnounced || outcome.status === 'failed');
    if (isShown && outcome.status !== 'pending') {
      const call = this.#traced(session);
      if (!frame.isTraced) frame.tally.omitted -= 1;
      this.#announce(session);
      if (id.path === id.node)
        new TraceBudget(ports.events, originOf(call)).omitCalls(frame.tally.omitted);
      emitFinished(
        ports,
        call,
        outcome.status === 'stopped' ? { status: 'cancelled' } : outcome,
        isDropped,
      );
    }
    this.#then({ outcome, session });
  }

  #announce(session: Session): void {
    if (this.#isAnnounced) return;
    this.#isAnnounced = true;
    const values = this.#step.sources.map((source) => ('ref' in source ? undefined : source.value));
    const { dag } = this.#node;
    const items = this.#items;
    const more = {
      ...(dag !== undefined && { dag }),
      ...(items !== undefined && { items }),
      ...(this.#isGiven && { given: true as const }),
    };
    emitStarted(this.#options.ports, this.#traced(session), values, more);
  }

  #traced(session: Session): TracedCall {
    const { worker, executor } = this.#options;
    const { frame, id, sources } = this.#step;
    const parameters = sources.map(({ parameter }) => ({ name: parameter }));
    const definition = { name: calleeOf(this.#node), parameters };
    return {
      ...id,
      local: frame.local,
      worker,
      executor,
      definition,
      session,
      startedUs: this.#startedUs,
    };
  }
}
