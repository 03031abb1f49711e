/**
 * The controller's view of the synchronous invocations that the machines run by themselves. It adds those
 * that have ended to the history, and asks for those that run. A machine that does not answer is left out.
 */
import type { LogEntry } from '@stormglass/contract';
import type { Machines } from '../ports/machines.ts';
import type { RunRecorder } from '../ports/run-history.ts';
import { type RunRecord, runText } from '../protocol/run-record.ts';
import {
  AWAIT_RUN,
  CANCEL_RUN,
  LIST_RUNNING,
  type RunBatch,
  type RunningQuery,
  RUNS_ENDED,
} from '../protocol/run-topics.ts';
import { copyOfText, type InvocationId, type MachineId } from '@stormglass/core';
import { ignoreRefusal } from '@stormglass/runtime';
import { machineOfInvocation } from '../protocol/invocation-id.ts';
import { INVOCATIONS_RETAINED_MAX, RESULT_CHARACTERS_RETAINED_MAX } from './invocation-record.ts';

/** More than all machines run at a time. The oldest are then of runs whose record or events were lost. */
const STARTS_MAX = 100_000;

export interface RemoteRunsDependencies {
  readonly machines: Machines;
  readonly history: RunRecorder;
  /** The run's record has arrived. */
  readonly onEnded: (id: InvocationId) => void;
}

/** A run's record and its events travel apart, and either may come first. */
interface Start {
  readonly firstBlock: number;
  /** The `invocation.started` events so far; each attempt has one. */
  events: number;
  /** How many of them the record announces. */
  expected: number;
}

export class RemoteRuns {
  readonly #deps: RemoteRunsDependencies;
  readonly #starts = new Map<InvocationId, Start>();
  /** Ended runs that the history cannot take, oldest first. */
  readonly #retained = new Map<InvocationId, RunRecord>();
  #retainedLength = 0;
  readonly #awaited = new Map<InvocationId, Promise<unknown>>();

  constructor(deps: RemoteRunsDependencies) {
    this.#deps = deps;
  }

  /** Takes records until `signal` aborts. Call when the history is open: the machines keep them until then. */
  start(signal: AbortSignal): void {
    const take = (batch: RunBatch) => this.#onBatch(batch).then(() => true as const);
    this.#deps.machines.calls.serve(RUNS_ENDED, take, signal);
  }

  /** Call before the history gets the event. */
  onEvent({ kind, invocation }: LogEntry): void {
    if (kind !== 'invocation.started' || invocation === undefined) return;
    if (machineOfInvocation(invocation) === undefined) return;
    const start = this.#startOf(invocation, 0);
    start.events += 1;
    if (start.events >= start.expected) this.#starts.delete(invocation);
  }

  /**
   * The runs that the history does not have. By then it has all others that were answered before this call.
   * @param hasWholeArguments by default those of running invocations are cut as in a list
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

  /** Resolves when the invocation has ended, or its machine; `undefined` if no machine can be running it. */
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
      firstBlock: this.#startOf(run.id, run.ordinal).firstBlock,
    }));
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
    const start = this.#startOf(id, ended.ordinal);
    start.expected = ended.isTraced ? ended.attempts : 0;
    if (start.events >= start.expected) this.#starts.delete(id);
    const run = { ...ended, firstBlock: start.firstBlock };
    if (history.isRecording) history.addRun(run);
    if (!history.isRecording || history.isFailing) this.#retain(run);
    onEnded(id);
  }

  #startOf(id: InvocationId, ordinal: number): Start {
    const { history } = this.#deps;
    history.addOrdinal(ordinal);
    const known = this.#starts.get(id);
    if (known !== undefined) return known;
    // The id is a slice, which would keep its whole batch in memory.
    const own = copyOfText(id);
    const start = { firstBlock: history.addStart(own, ordinal), events: 0, expected: Infinity };
    this.#starts.set(own, start);
    if (this.#starts.size > STARTS_MAX)
      for (const oldest of this.#starts.keys().take(STARTS_MAX / 10)) this.#starts.delete(oldest);
    return start;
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
