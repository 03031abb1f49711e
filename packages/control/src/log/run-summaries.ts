/**
 * A summary of each run in the log, built without parsing events. Each event points to its run's summary, so
 * that an eviction needs no lookup.
 */
import type { LogEntry } from '@stormglass/contract';
import type { InvocationId } from '@stormglass/core';

export interface RunSummary {
  readonly invocation: InvocationId;
  /** How many invocations started before this one. */
  readonly ordinal: number;
  events: number;
  isFinished: boolean;
  /** Whether the run's end event has been evicted from the log. */
  isForgotten: boolean;
  /** The image has skipped some events, so its per-node detail is incomplete. */
  hasGaps: boolean;
  /** The image contains the run, so the run's end event must be applied to the image too. */
  isInView: boolean;
}

export class RunSummaries {
  readonly #runs = new Map<InvocationId, RunSummary>();
  /** Caches the previous event's run, because the next event usually belongs to the same run. */
  #last: RunSummary | undefined;
  #started = 0;

  /** How many invocations have started. */
  get started(): number {
    return this.#started;
  }

  /**
   * Counts the event for its run. Returns `undefined` if the run's start was never logged or its end was
   * evicted.
   */
  count({ kind, invocation, count }: LogEntry): RunSummary | undefined {
    if (invocation === undefined) return undefined;
    const known = this.#last?.invocation === invocation ? this.#last : this.#runs.get(invocation);
    const run = known ?? (kind === 'invocation.started' ? this.#start(invocation) : undefined);
    if (run === undefined) return undefined;
    run.events += count;
    run.isFinished ||= kind === 'invocation.finished';
    this.#last = run;
    return run;
  }

  isRunning(invocation: InvocationId): boolean {
    return this.#runs.get(invocation)?.isFinished === false;
  }

  /** Events were skipped, and any run that is still known may have had some of them. */
  noteGaps(): void {
    for (const run of this.#runs.values()) run.hasGaps = true;
  }

  forget(run: RunSummary): void {
    run.isForgotten = true;
    this.#runs.delete(run.invocation);
    if (this.#last === run) this.#last = undefined;
  }

  /** The runs that started last, newest first. */
  newest(count: number): readonly RunSummary[] {
    return [...this.#runs.values()].slice(-count).toReversed();
  }

  #start(invocation: InvocationId): RunSummary {
    const run = {
      invocation,
      ordinal: this.#started,
      events: 0,
      isFinished: false,
      isForgotten: false,
      hasGaps: false,
      isInView: false,
    };
    this.#started += 1;
    this.#runs.set(invocation, run);
    return run;
  }
}
