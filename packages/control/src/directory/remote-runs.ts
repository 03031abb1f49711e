/**
 * The controller's view of the synchronous invocations that machines run on their own. Adds finished
 * invocations to the history, and queries the machines for running ones. Skips a machine that does not
 * respond.
 */
import type { LogEntry } from '@stormglass/contract';
import type { Machines } from '../ports/machines.ts';
import type { RunRecorder } from '../ports/run-history.ts';
import { type RunRecord, runText } from '../protocol/run-record.ts';
import {
  AWAIT_RUN,
  CANCEL_RUN,
  type ClosedRunBatch,
  LIST_RUNNING,
  LIST_STARTS,
  type RunBatch,
  type RunningQuery,
  RUNS_CLOSED,
  RUNS_ENDED,
} from '../protocol/run-topics.ts';
import { type InvocationId, type MachineId } from '@stormglass/core';
import { ignoreRefusal } from '@stormglass/runtime';
import { machineOfInvocation } from '../protocol/invocation-id.ts';
import {
  INVOCATIONS_RETAINED_MAX,
  RESULT_CHARACTERS_RETAINED_MAX,
} from '../runs/invocation-record.ts';

export interface RemoteRunsDependencies {
  readonly machines: Machines;
  readonly history: RunRecorder;
  /** Called when a run's record has arrived. */
  readonly onEnded: (id: InvocationId) => void;
  /** Whether anybody is waiting for `onEnded`, which is not called for the runs in a closed batch. */
  readonly isEndAwaited: () => boolean;
}

export class RemoteRuns {
  readonly #deps: RemoteRunsDependencies;
  /** Ended runs that the history cannot take, oldest first. */
  readonly #retained = new Map<InvocationId, RunRecord>();
  #retainedLength = 0;
  readonly #awaited = new Map<InvocationId, Promise<unknown>>();
  /** The runs that were in progress when this machine's term ended, with the first block of each trace. */
  #starts: [InvocationId, number][] = [];

  constructor(deps: RemoteRunsDependencies) {
    this.#deps = deps;
  }

  /** Tells the next controller where the traces of unfinished runs begin, until `signal` aborts. */
  serveStarts(signal: AbortSignal): void {
    this.#deps.machines.calls.serve(LIST_STARTS, () => this.#starts, signal);
  }

  /** Call at the end of the term, while the history is open. */
  async noteStarts(): Promise<void> {
    this.#starts = (await this.recent()).map(({ id, firstBlock }) => [id, firstBlock]);
  }

  /**
   * Accepts run records until `signal` aborts. Call once the history is open; machines buffer them until
   * then.
   */
  async start(signal: AbortSignal): Promise<void> {
    const take = (batch: RunBatch) => this.#onBatch(batch).then(() => true as const);
    const { machines, history } = this.#deps;
    const { calls } = machines;
    const draining = machines.view().machines.filter(({ state }) => state === 'draining');
    const starts = await Promise.all(draining.map(({ id }) => calls.call(id, LIST_STARTS, null)));
    for (const start of starts.flatMap((all) => all ?? [])) history.addEarlierStart(...start);
    calls.serve(RUNS_ENDED, take, signal);
    calls.serve(RUNS_CLOSED, (batch) => this.#onClosed(batch), signal);
  }

  /** Call before the history gets the event. */
  onEvent({ kind, invocation }: LogEntry): void {
    if (kind !== 'invocation.started' || invocation === undefined) return;
    if (machineOfInvocation(invocation) !== undefined) this.#deps.history.addStart(invocation, 0);
  }

  /**
   * The runs that are not in the history. When this resolves, the history has every other run that was
   * answered before the call.
   * @param hasWholeArguments by default, the arguments of running invocations are truncated as in a list
   */
  async recent(hasWholeArguments = false): Promise<readonly RunRecord[]> {
    const { machines } = this.#deps.machines.view();
    const asked = machines.flatMap(({ id, state }) => (state === 'joining' ? [] : id));
    const running = await Promise.all(asked.map((id) => this.#ask(id, { hasWholeArguments })));
    const unended = running.flat().filter(({ id }) => !this.#retained.has(id));
    return [...unended, ...this.#retained.values()];
  }

  /** Like {@link recent}, for one run. */
  async find(id: InvocationId): Promise<RunRecord | undefined> {
    const machine = this.#machineOf(id);
    const isAsked = machine !== undefined && !this.#retained.has(id);
    const [running] = isAsked ? await this.#ask(machine, { id }) : [];
    return this.#retained.get(id) ?? running;
  }

  /**
   * Resolves when the invocation ends or its machine is gone; `undefined` if no machine can be running it.
   */
  whenSettled(id: InvocationId): Promise<unknown> | undefined {
    const machine = this.#machineOf(id);
    if (machine === undefined) return undefined;
    const settled =
      this.#awaited.get(id) ??
      this.#deps.machines.calls
        .call(machine, AWAIT_RUN, id)
        .finally(() => this.#awaited.delete(id));
    this.#awaited.set(id, settled);
    return settled;
  }

  /** Drops the records that are kept in memory because the history could not take them. */
  forget(ids: readonly InvocationId[]): void {
    for (const id of ids) {
      const run = this.#retained.get(id);
      if (run !== undefined) this.#retainedLength -= runText(run).length;
      this.#retained.delete(id);
    }
  }

  cancel(id: InvocationId): void {
    const machine = this.#machineOf(id);
    if (machine !== undefined) this.#deps.machines.calls.notify(machine, CANCEL_RUN, id);
  }

  #machineOf(id: InvocationId): MachineId | undefined {
    const named = machineOfInvocation(id);
    return this.#deps.machines.view().machines.find((machine) => machine.id === named)?.id;
  }

  async #ask(machine: MachineId, query: RunningQuery): Promise<RunRecord[]> {
    const runs = (await this.#deps.machines.calls.call(machine, LIST_RUNNING, query)) ?? [];
    return runs.map((run) => ({
      ...run,
      firstBlock: this.#deps.history.addStart(run.id, run.ordinal),
    }));
  }

  #onClosed({ closed, lost }: ClosedRunBatch): boolean {
    const { history, isEndAwaited } = this.#deps;
    if (!history.isRecording || history.isFailing || isEndAwaited()) return false;
    history.addClosedRuns(closed);
    history.addLost(lost);
    return true;
  }

  async #onBatch({ runs: all, duplicates, isRepeated, lost }: RunBatch): Promise<void> {
    const { history } = this.#deps;
    const runs = all.filter(({ id }) => !duplicates.includes(id));
    const ids = isRepeated ? runs.map(({ id }) => id) : undefined;
    const known = new Set(ids && (await history.reader()?.known(ids).catch(ignoreRefusal)));
    for (const run of runs) if (!known.has(run.id)) this.#add(run);
    history.addLost(lost);
  }

  #add(ended: RunRecord): void {
    const { history, onEnded } = this.#deps;
    const { id } = ended;
    const run = { ...ended, firstBlock: history.addStart(id, ended.ordinal) };
    if (history.isRecording) history.addRun(run);
    if (!history.isRecording || history.isFailing) this.#retain(run);
    onEnded(id);
  }

  #retain(run: RunRecord): void {
    if (this.#retained.has(run.id)) return;
    this.#retained.set(run.id, run);
    this.#retainedLength += runText(run).length;
    for (const [id, oldest] of this.#retained) {
      const isWithinLimits =
        this.#retained.size <= INVOCATIONS_RETAINED_MAX &&
        this.#retainedLength <= RESULT_CHARACTERS_RETAINED_MAX;
      if (isWithinLimits) return;
      this.#retained.delete(id);
      this.#retainedLength -= runText(oldest).length;
    }
  }
}
