/**
 * Takes a run from one segment to the next by the controller's own steps, and emits its events.
 */
import type { OpenWait } from '@stormglass/contract';
import { type Failure, type InvocationId, segmentIdOf } from '@stormglass/core';
import {
  atCheckpoint,
  dueMsOf,
  type EventSink,
  nextSegment,
  type Progress,
  type Resume,
  waitsIn,
  withResume,
} from '@stormglass/runtime';

/** Only a step `wait` brings a timeout. For every other step, no wait is overdue. */
const BEFORE_ALL_MS = -Infinity;

export class Segments {
  /** The number of the newest segment, from 1. */
  number = 1;
  /** For each checkpoint, the attempt that committed it. */
  checkpoints: readonly number[] = [];
  /** Whether a function has resumed the run, whose later sessions then see what that one has committed. */
  isSignalled = false;
  readonly #run: InvocationId;
  readonly #events: EventSink;
  #progress: Progress = { given: new Map(), kept: new Map() };
  /** Set while the run is suspended. */
  #proceed: (() => void) | undefined;

  constructor(run: InvocationId, events: EventSink) {
    this.#run = run;
    this.#events = events;
  }

  /** The id under which the roles know the newest segment. */
  get id(): InvocationId {
    return segmentIdOf(this.#run, this.number);
  }

  get given(): Progress['given'] {
    return this.#progress.given;
  }

  get isSuspended(): boolean {
    return this.#proceed !== undefined;
  }

  /** When the first wait of a suspended run times out, in milliseconds since 1970. */
  get dueMs(): number {
    return this.isSuspended ? dueMsOf(this.given) : Infinity;
  }

  /** Empty unless the run is suspended. */
  get waits(): OpenWait[] {
    if (!this.isSuspended) return [];
    return waitsIn(this.given).map(([node, { prompt, question, untilMs }]) => ({
      node,
      prompt,
      question: question === undefined ? undefined : (JSON.parse(question) as unknown),
      // oxlint-disable-next-line no-restricted-globals -- given an argument, `Date` reads no clock
      until: new Date(untilMs).toISOString(),
    }));
  }

  /** @param proceed starts the next segment, immediately if a value was kept for one of the waits */
  suspend(checkpoint: Progress['given'], attempt: number, proceed: () => void): void {
    this.#progress = atCheckpoint(this.#progress, checkpoint);
    this.checkpoints = [...this.checkpoints, attempt];
    this.#proceed = proceed;
    this.#events.emit({ kind: 'invocation.suspended', invocation: this.id, waits: this.waits });
    this.endWaits(BEFORE_ALL_MS);
  }

  /** A value that comes before its wait is kept for it. */
  resume(path: string, resume: Resume): Failure | undefined {
    const resumed = withResume(this.#progress, path, resume, BEFORE_ALL_MS);
    if (!resumed.ok) return resumed.failure;
    this.#progress = resumed.value;
    this.isSignalled ||= resume.caller !== undefined;
    this.endWaits(BEFORE_ALL_MS);
    return undefined;
  }

  /** Ends a suspended run, of which no role knows any more. */
  cancel(error: Failure): void {
    this.#proceed = undefined;
    this.#events.emit({
      kind: 'invocation.finished',
      invocation: this.id,
      ...{ status: 'cancelled', durationUs: 0, attempts: this.checkpoints.at(-1) ?? 0 },
      ...{ heardFrom: [], error: { type: error.type, detail: error.detail } },
    });
  }

  /** Lets a suspended run continue, if one of its waits has a value or is overdue. */
  endWaits(nowMs: number): void {
    const proceed = this.#proceed;
    const next = proceed && nextSegment(this.#progress, nowMs);
    if (proceed === undefined || next === undefined) return;
    this.#progress = next;
    this.#proceed = undefined;
    this.number += 1;
    for (const [node, { by, caller }] of next.resumed)
      this.#events.emit({ kind: 'invocation.resumed', invocation: this.id, node, by, caller });
    proceed();
  }
}
