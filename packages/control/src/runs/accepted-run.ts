/**
 * Sends an accepted invocation again after each fault of the platform, since it has no caller who could.
 * Only the function's own outcome, a cancellation or {@link PAUSED_MS_MAX} ends it (ADR 31).
 */
import type { Failure } from '@stormglass/core';
import { type EarlierAttempts, type InvocationAnswer, isPlatformFault } from '@stormglass/runtime';
import type { Retry } from '../protocol/run-record.ts';

const FIRST_PAUSE_MS = 500;
/** Pauses double up to this length, so that a run follows the end of a short outage soon. */
const SHORT_PAUSE_MS_MAX = 10_000;
/** In a long outage a pause is this share of all pauses before it. */
const LONG_PAUSE_SHARE = 1 / 20;
const PAUSE_MS_MAX = 5 * 60_000;
const DAY_MS = 24 * 3_600_000;
/** The age of a run is the sum of its pauses, so neither downtime nor a jump of the clock adds to it. */
const PAUSED_MS_MAX = 7 * DAY_MS;

const CANCELLED_IN_QUEUE: Failure = {
  type: 'cancelled',
  detail: 'It was cancelled before it ran.',
};

export interface AcceptedRunDependencies {
  /** Queues the invocation after a pause, and runs it. Resolves with `undefined` if it is withdrawn first. */
  readonly send: (
    earlier: EarlierAttempts | undefined,
    pauseMs: number,
  ) => Promise<InvocationAnswer | undefined>;
  /** The answer that storage has recorded for the invocation. */
  readonly recall: () => Promise<InvocationAnswer | undefined>;
  readonly failedAnswer: (failure: Failure) => InvocationAnswer;
  /** The run has begun, and ends without a scheduler, so its trace lacks the last event. */
  readonly onEndedHere: (answer: InvocationAnswer) => void;
  /** Milliseconds since 1970. */
  readonly nowMs: () => number;
  /** From 0 to 1. */
  readonly random: () => number;
}

export interface RunEnd {
  readonly answer: InvocationAnswer;
  /** It was cancelled while it waited, which leaves its idempotency key free. */
  readonly isWithdrawn: boolean;
}

export class AcceptedRun {
  readonly #deps: AcceptedRunDependencies;
  #retry: Retry | undefined;
  #pausedMs = 0;
  #pauses = 0;
  #isCancelled = false;

  constructor(deps: AcceptedRunDependencies) {
    this.#deps = deps;
  }

  /** Set from the first fault on. */
  get retry(): Retry | undefined {
    return this.#retry;
  }

  get isCancelled(): boolean {
    return this.#isCancelled;
  }

  /** A cancellation may cross a fault's answer, and then reaches neither the scheduler nor the queue. */
  noteCancelled(): void {
    this.#isCancelled = true;
  }

  /** @param fault the answer of a run that began with a caller, and was accepted meanwhile */
  async untilEnd(fault?: InvocationAnswer): Promise<RunEnd> {
    let answer = fault ?? (await this.#deps.send(undefined, 0));
    while (answer?.failure !== undefined && isPlatformFault(answer.failure)) {
      const { failure } = answer;
      const attempts = Math.max(answer.attempts, this.#retry?.attempts ?? 0);
      const pauseMs = this.#nextPauseMs();
      this.#retry = { attempts, failure, atMs: Math.floor(this.#deps.nowMs()) + pauseMs };
      if (this.#isCancelled) return this.#endAsCancelled();
      if (this.#pausedMs > PAUSED_MS_MAX) return this.#giveUp(failure);
      // Without attempts there is nothing to go on from, and the trace begins with the first one.
      const earlier = attempts === 0 ? undefined : { attempts, cause: failure.detail };
      answer = await this.#deps.send(earlier, pauseMs);
    }
    if (answer === undefined) return this.#endAsCancelled();
    // A scheduler has refused it for good, perhaps because its function is gone.
    const isRefused = answer.attempts === 0;
    return { answer: isRefused ? this.#endHere(answer) : answer, isWithdrawn: false };
  }

  /** The random part spreads the runs that one fault has hit. */
  #nextPauseMs(): number {
    const shortMs = Math.min(FIRST_PAUSE_MS * 2 ** this.#pauses, SHORT_PAUSE_MS_MAX);
    const wholeMs = Math.min(Math.max(shortMs, this.#pausedMs * LONG_PAUSE_SHARE), PAUSE_MS_MAX);
    const pauseMs = Math.round((wholeMs * (1 + this.#deps.random())) / 2);
    this.#pauses += 1;
    this.#pausedMs += pauseMs;
    return pauseMs;
  }

  #giveUp(last: Failure): Promise<RunEnd> {
    const detail = `It was given up after ${PAUSED_MS_MAX / DAY_MS} days of faults. The last one: ${last.detail}`;
    return this.#endUnlessCommitted({ ...last, detail });
  }

  async #endAsCancelled(): Promise<RunEnd> {
    if (this.#retry === undefined)
      return { answer: this.#deps.failedAnswer(CANCELLED_IN_QUEUE), isWithdrawn: true };
    const detail = `It was cancelled while it waited to run again. The last fault: ${this.#retry.failure.detail}`;
    return this.#endUnlessCommitted({ type: 'cancelled', detail });
  }

  /** A commit whose reply was lost has taken effect, although its run ended with a fault. */
  async #endUnlessCommitted(failure: Failure): Promise<RunEnd> {
    const recorded = await this.#deps.recall();
    return {
      answer: this.#endHere(recorded ?? this.#deps.failedAnswer(failure)),
      isWithdrawn: recorded === undefined && failure.type === 'cancelled',
    };
  }

  #endHere(end: InvocationAnswer): InvocationAnswer {
    const attempts = this.#retry?.attempts ?? 0;
    if (attempts === 0) return end;
    const answer = { ...end, attempts: Math.max(end.attempts, attempts) };
    this.#deps.onEndedHere(answer);
    return answer;
  }
}
