/**
 * Finds the runs at an address (docs/internals/runs.md#names). Records which runs a request selected, so that
 * a duplicate of the request does not reach a later run with the same name.
 */
import {
  fail,
  type InvocationId,
  type Result,
  type RunAddress,
  segmentOfId,
  succeed,
} from '@stormglass/core';
import type { SignalNote } from '@stormglass/runtime';
import type { Catalog } from '../catalog/catalog.ts';
import { idOf } from '../catalog/definitions.ts';
import type { ControlCluster } from '../ports/cluster.ts';
import type { RunMasking } from '../ports/masking.ts';
import type { Program } from '../protocol/program.ts';
import { isTrial, type RunRecord } from '../protocol/run-record.ts';
import type { InvocationService } from '../runs/invocation-service.ts';
import { runsNamed } from '../runs/name-index.ts';
import { type Run, segmentOf } from '../runs/run.ts';
import { changeName } from '../runs/run-names.ts';
import { isResume, KEPT_DAYS } from '../runs/wait-ends.ts';
import { takesEachValue } from '../runs/waits.ts';
import { isUnsettled } from './cancel-failed.ts';
import type { RunDirectory } from './run-directory.ts';

export interface NamedRunsDependencies {
  readonly cluster: ControlCluster;
  readonly catalog: Catalog;
  readonly invocations: InvocationService;
  readonly runs: RunDirectory;
  readonly masking: RunMasking;
}

/** The maximum number of runs to read from the history. */
const LISTED_MAX = 200;
/** How far a worker's clock may lag behind the controller's without letting a run escape its cancellation. */
const SKEW_MS = 5;

/**
 * Whether the run started after the signal was sent, so that the signal skips it. Callers replace a run with
 * `cancel` and then `start` under the same name. If several do so concurrently, the last caller's run must
 * survive. A resume may arrive before a run that another caller starts, so it does not skip that run.
 */
function isStartedAfter({ saved: { note, startedAtMs } }: Run, signal: SignalNote): boolean {
  const { segment, order = Infinity, sentAtMs = Infinity, resume } = signal;
  if (note?.by === segmentOfId(segment).run) return (note.order ?? -Infinity) > order;
  return resume === undefined && (note?.sentAtMs ?? startedAtMs - SKEW_MS) > sentAtMs;
}

export function onlyRun(
  { dag, name }: RunAddress,
  chosen: readonly InvocationId[],
): Result<InvocationId> {
  const [run, other] = chosen;
  if (run !== undefined && other === undefined) return succeed(run);
  const which = `of ${dag} with the name ${JSON.stringify(name)}`;
  return fail(
    run === undefined
      ? { type: 'invocation-not-found', detail: `No run ${which} is running or suspended.` }
      : {
          type: 'ambiguous-name',
          detail: `Several runs ${which} have not ended, such as ${run} and ${other}. Resume one by its id.`,
        },
  );
}

export class NamedRuns {
  readonly #deps: NamedRunsDependencies;

  constructor(deps: NamedRunsDependencies) {
    this.#deps = deps;
  }

  /** The runs that this signal selects. A redelivered signal gets the same runs as its first delivery. */
  async chosenBy(note: SignalNote, address: RunAddress): Promise<readonly InvocationId[]> {
    const { ends } = this.#deps.invocations.accepted.store;
    const key = `signal\n${note.id}`;
    const earlier = await ends.chosenBy(key, KEPT_DAYS);
    if (earlier !== undefined) return earlier;
    const chosen = await (note.resume
      ? this.#accepted(address, note, 2)
      : this.#toCancel(address, note));
    await ends.saveChoice(key, chosen);
    return chosen;
  }

  /** The single run at the address. A duplicate request with the same idempotency key gets the same run. */
  async runToResume(
    address: RunAddress,
    request: string | undefined,
  ): Promise<Result<InvocationId>> {
    const { ends } = this.#deps.invocations.accepted.store;
    const key = request && JSON.stringify([request, address.dag, address.name]);
    const earlier = key === undefined ? undefined : await ends.chosenBy(key, 1);
    const chosen = earlier ?? (await this.#accepted(address, undefined, 2));
    const run = onlyRun(address, chosen);
    if (run.ok && key !== undefined && earlier === undefined) await ends.saveChoice(key, chosen);
    return run;
  }

  /** The newest run at this address, if it was resumed at this wait. A further resume is then a duplicate. */
  async resumedRunAt(address: RunAddress, node: string): Promise<InvocationId | undefined> {
    const { invocations, runs } = this.#deps;
    const [run] = await this.#listed(address, ['succeeded', 'failed', 'cancelled']);
    if (run === undefined) return undefined;
    const ends = await invocations.accepted.store.ends.find(run.id, node, KEPT_DAYS);
    const isRepeat =
      isResume(ends.at(-1)) && !takesEachValue((await runs.dagsOf(run.id)) ?? [], node);
    return isRepeat ? run.id : undefined;
  }

  /** The runs to cancel, including synchronous calls in progress, which have no entry in the name index. */
  async #toCancel(address: RunAddress, note: SignalNote): Promise<InvocationId[]> {
    const { table } = this.#deps.invocations.accepted;
    const accepted = await this.#accepted(address, note, Infinity);
    const listed = await this.#listed(address, [
      'running',
      ...(note.takesFailed ? ['failed'] : []),
    ]);
    const others = listed.filter((run) =>
      run.status === 'running' ? !run.isAccepted && !table.isBusy(run.id) : isUnsettled(run),
    );
    return [...new Set([...accepted, ...others.map(({ id }) => id)])];
  }

  async #accepted({ dag, name }: RunAddress, signal: SignalNote | undefined, limit: number) {
    const { cluster, invocations, masking } = this.#deps;
    const found: InvocationId[] = [];
    for await (const id of runsNamed(cluster.ownStore, changeName(name, masking.seal))) {
      const run = await invocations.accepted.table.withRun(id, async (one) => one);
      if (run === undefined || run.state.status === 'ended' || isTrial(run.saved)) continue;
      // Skip a run that is being cancelled, so that its replacement is the only run with the name.
      if (segmentOf(run)?.isCancelled === true) continue;
      if (signal !== undefined && isStartedAfter(run, signal)) continue;
      if ((await this.#isOf(dag, run.program)) && found.push(id) === limit) break;
    }
    return found;
  }

  async #listed({ dag, name }: RunAddress, status: readonly string[]): Promise<RunRecord[]> {
    const { runs } = await this.#deps.runs.list({ targets: [], name, status }, LISTED_MAX);
    const found: RunRecord[] = [];
    for (const run of runs)
      if (!isTrial(run) && (await this.#isOf(dag, run.program))) found.push(run);
    return found;
  }

  /**
   * Whether the program belongs to the named DAG. Former names match, and a deleted DAG keeps its last name.
   */
  async #isOf(dag: string, program: Program): Promise<boolean> {
    const { dags } = this.#deps.catalog;
    if (program.kind !== 'dag') return false;
    if (dags.newest(program) === undefined)
      return (await dags.deletedWithName(dag, [program])).includes(program.id);
    const wanted = dags.find(dag);
    return wanted !== undefined && idOf(wanted) === program.id;
  }
}
