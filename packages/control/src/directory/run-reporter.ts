/**
 * Reports a machine's synchronous invocations to the controller. Sends the records of finished invocations in
 * batches, and answers queries about running ones. Records are buffered while there is no controller.
 */
import type { Usage } from '@stormglass/contract';
import type { Machines } from '../ports/machines.ts';
import type { RunRecorder } from '../ports/run-history.ts';
import { within } from '../ports/within.ts';
import { listed, type RunRecord } from '../protocol/run-record.ts';
import {
  AWAIT_RUN,
  CANCEL_RUN,
  LIST_RUNNING,
  type RunBatch,
  type RunningQuery,
  RUNS_CLOSED,
  RUNS_ENDED,
} from '../protocol/run-topics.ts';
import { QUESTION_TIMEOUT_MS } from '../protocol/topic.ts';
import { repeat, type Scope } from '../service/repeat.ts';
import type { Cancel } from '@stormglass/runtime';
import { machineOfInvocation } from '../protocol/invocation-id.ts';
import { type InvocationRecord, runOf } from '../runs/invocation-record.ts';
import type { InvocationService } from '../runs/invocation-service.ts';

/** How long a record waits to be batched, and so how much history is lost if this machine dies. */
const BATCH_DELAY_MS = 20;
const BATCH_LENGTH_MAX = 512 * 1024;
/** A longer batch contains a large run. Compressing it here would delay other calls. */
const CLOSED_LENGTH_MAX = 2 * BATCH_LENGTH_MAX;
/** The maximum backlog, in characters. Further records are dropped, because responses must not wait. */
const BACKLOG_LENGTH_MAX = 128 * 1024 * 1024;
/** The length of a record, excluding its arguments and its answer. */
const RECORD_LENGTH = 200;

export class RunReporter {
  readonly #machines: Machines;
  readonly #invocations: InvocationService;
  readonly #history: Pick<RunRecorder, 'closeRuns'>;
  readonly #onBug: (error: unknown) => void;
  readonly #scope: Scope;
  readonly #backlog: InvocationRecord[] = [];
  #backlogLength = 0;
  #lost = 0;
  #cancelTimer: Cancel | undefined;
  /** Resolves when the last flush that was asked for is over. */
  #flushed: Promise<void> = Promise.resolve();
  /** Whether a flush is queued but has not started, so that it will include any record added now. */
  #isFlushDue = false;

  /** Answers the controller until the scope ends. */
  constructor(
    machines: Machines,
    invocations: InvocationService,
    history: Pick<RunRecorder, 'closeRuns'>,
    scope: Scope,
    onBug: (error: unknown) => void,
  ) {
    this.#machines = machines;
    this.#invocations = invocations;
    this.#history = history;
    this.#onBug = onBug;
    this.#scope = scope;
    const { calls } = machines;
    const awaitRun = async (id: string): Promise<void> => {
      await invocations.whenSettled(id);
    };
    calls.serve(LIST_RUNNING, (query) => this.#running(query), scope.signal);
    calls.serve(AWAIT_RUN, awaitRun, scope.signal);
    calls.serve(CANCEL_RUN, (id) => invocations.cancel(id), scope.signal);
  }

  get backlog(): Usage {
    return { used: this.#backlogLength, limit: BACKLOG_LENGTH_MAX };
  }

  add(record: InvocationRecord): void {
    if (this.#backlogLength > BACKLOG_LENGTH_MAX) {
      this.#lost += 1;
      return;
    }
    this.#backlog.push(record);
    this.#backlogLength += RECORD_LENGTH + record.weight;
    this.#cancelTimer ??= this.#scope.timers.after(BATCH_DELAY_MS, () => void this.#flush());
  }

  /** Gives the last records a moment to reach the controller. Call it before the scope ends. */
  async drain(): Promise<void> {
    await within(this.#scope.timers, QUESTION_TIMEOUT_MS, this.#flush());
  }

  async #running({ id, hasWholeArguments }: RunningQuery): Promise<readonly RunRecord[]> {
    // Read before the flush, so that a run that ends in between is reported twice instead of being missed.
    const records = id
      ? [this.#invocations.find(id) ?? []].flat()
      : this.#invocations.all((runs) => runs.filter(({ saved }) => machineOfInvocation(saved.id)));
    const runs = records.flatMap((record) => (machineOfInvocation(record.id) ? runOf(record) : []));
    await this.#flush();
    return id || hasWholeArguments ? runs : runs.map(listed);
  }

  /** Resolves when the controller has the records that were added so far. */
  #flush(): Promise<void> {
    this.#cancelTimer?.();
    this.#cancelTimer = undefined;
    if (this.#isFlushDue || this.#backlog.length === 0) return this.#flushed;
    this.#isFlushDue = true;
    this.#flushed = this.#flushed.then(() => this.#sendBacklog()).catch(this.#onBug);
    return this.#flushed;
  }

  async #sendBacklog(): Promise<void> {
    this.#isFlushDue = false;
    const records = this.#backlog.splice(0);
    let batch: InvocationRecord[] = [];
    let length = 0;
    for (const record of records) {
      batch.push(record);
      length += RECORD_LENGTH + record.weight;
      if (length < BATCH_LENGTH_MAX && record !== records.at(-1)) continue;
      await this.#send(batch, length);
      this.#backlogLength -= length;
      [batch, length] = [[], 0];
    }
  }

  async #send(records: readonly InvocationRecord[], length: number): Promise<void> {
    const batch = {
      runs: records.map((record) => runOf(record)),
      duplicates: records.filter(({ isDuplicate }) => isDuplicate).map(({ id }) => id),
      isRepeated: false,
      lost: this.#lost,
    };
    this.#lost = 0;
    if (length <= CLOSED_LENGTH_MAX) {
      const outcome = await this.#sendClosed(batch);
      if (outcome === 'taken') return;
      batch.isRepeated = outcome === 'unknown';
    }
    await repeat(this.#scope, () => {
      const controller = this.#machines.controller();
      if (controller === undefined) return undefined;
      const call = this.#machines.calls.call(controller, RUNS_ENDED, { ...batch });
      batch.isRepeated = true;
      return call;
    });
  }

  /**
   * Sends a closed batch, without retrying. The controller can detect duplicates only in uncompressed
   * records.
   */
  async #sendClosed({
    runs,
    duplicates,
    lost,
  }: RunBatch): Promise<'taken' | 'not taken' | 'unknown'> {
    const { controller: controllerOf, self, calls } = this.#machines;
    const controller = controllerOf();
    const kept = runs.filter(({ id }) => !duplicates.includes(id));
    if (controller === undefined || controller === self || kept.length === 0) return 'not taken';
    const closed = this.#history.closeRuns(kept);
    const isTaken = await calls.call(controller, RUNS_CLOSED, { closed, lost });
    if (isTaken === undefined) return 'unknown';
    return isTaken ? 'taken' : 'not taken';
  }
}
