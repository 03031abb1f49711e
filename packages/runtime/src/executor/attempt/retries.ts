/**
 * Repeats a failed call within its attempt, after a back-off. The call may be anything that runs from a
 * session to an outcome.
 */
import {
  type CallId,
  errorOfFailure,
  type ExecutorId,
  type Failure,
  isRetried,
  retriedCallId,
  type Retry,
  retryPauseMs,
  type Session,
  type WorkerId,
} from '@stormglass/core';
import type { Ports } from '../../ports/ports.ts';
import { originOf } from './call-events.ts';
import { type Abort, type CallEnd, failedCondition, STOPPED } from './call-end.ts';
import type { CallTimer } from './call-timer.ts';
import type { LocalAttempt } from './local-attempt.ts';
import { failureOnRecorded } from './try-responses.ts';

/** Makes one call. After a failure that can be caught, the session must not contain the call's writes. */
type Once = (id: CallId, session: Session, then: (end: CallEnd) => void) => Abort;

interface RetriedCall {
  readonly id: CallId;
  readonly retry: Retry | undefined;
  readonly timer: CallTimer;
  /** The retry that was in progress at the last checkpoint. */
  readonly from?: number;
}

interface RetriesOptions {
  readonly ports: Ports;
  readonly worker: WorkerId;
  readonly executor: ExecutorId;
}

/** Notifies the run's gateway of a node's next try, and calls `then` once the gateway has acknowledged it. */
type TellNextTry = (local: LocalAttempt, call: CallId, then: () => void) => void;

export class Retries {
  readonly #options: RetriesOptions;
  readonly #tellNextTry: TellNextTry;

  constructor(options: RetriesOptions, tellNextTry: TellNextTry) {
    this.#options = options;
    this.#tellNextTry = tellNextTry;
  }

  /** `then` gets the end of the last call. It does not run if the attempt ends during a back-off. */
  run(
    local: LocalAttempt,
    { id, retry: policy, timer, from = 0 }: RetriedCall,
    first: Session,
    once: Once,
    then: (end: CallEnd) => void,
  ): Abort {
    if (policy === undefined) return once(id, first, then);
    const { timers, random } = this.#options.ports;
    let abort: Abort | undefined;
    const call = (retry: number, before: Session): void => {
      let hasEnded = false;
      const abortCall = once(retriedCallId(id, retry), before, (end) => {
        hasEnded = true;
        abort = undefined;
        const { outcome, session } = end;
        if (outcome.status !== 'failed' || !outcome.isCatchable) {
          then(end);
          return;
        }
        const continues = isRetried(policy, retry + 1, outcome.failure);
        if (!continues.ok) then({ outcome: failedCondition(id.path, continues.failure), session });
        else if (!continues.value) then(end);
        else if (local.tryResponses?.areAllReused(retriedCallId(id, retry).name) === true)
          then({ ...end, outcome: { ...outcome, failure: failureOnRecorded(outcome.failure) } });
        else backOff(retry + 1, outcome.failure, session);
      });
      if (!hasEnded) abort = abortCall;
    };
    const backOff = (retry: number, failure: Failure, session: Session): void => {
      const delayMs = retryPauseMs(policy, retry, random.next());
      this.#emitRetried(local, id, { retry, delayMs, failure });
      timer.begin('outside');
      const end = (): void => {
        local.backOffs.delete(cancel);
        timer.end('outside');
        timer.forgetStalls();
      };
      let isOver = false;
      const begin = (): void => {
        if (isOver) return;
        isOver = true;
        end();
        call(retry, session);
      };
      const cancelTimer = timers.after(delayMs, () => {
        if (local.hasUnsafeRequests) this.#tellNextTry(local, retriedCallId(id, retry), begin);
        else begin();
      });
      const cancel = (): void => {
        isOver = true;
        cancelTimer();
      };
      local.backOffs.add(cancel);
      abort = () => {
        abort = undefined;
        cancel();
        end();
        then({ outcome: STOPPED, session });
      };
    };
    call(from, first);
    return () => abort?.();
  }

  #emitRetried(
    local: LocalAttempt,
    { path }: CallId,
    facts: { readonly retry: number; readonly delayMs: number; readonly failure: Failure },
  ): void {
    const { ports, worker, executor } = this.#options;
    if (!local.trace || !ports.events.isListening('function.retried')) return;
    const { type, name, message } = errorOfFailure(facts.failure);
    ports.events.emit({
      kind: 'function.retried',
      ...originOf({ local, path, worker, executor }),
      retry: facts.retry,
      delayMs: facts.delayMs,
      error: { type, name, message },
    });
  }
}
