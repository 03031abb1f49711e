/**
 * Finds, lists, pins and traces runs, whether they are in the invocation service, on another machine, or
 * in the history. Only `findPast` and `findStored` return credentials.
 */
import type { EventRecord, RunMarks, TraceSummary, RunTotal } from '@stormglass/contract';
import type { ControlCluster } from '../ports/cluster.ts';
import type { ControlPorts } from '../ports/ports.ts';
import {
  findsUnfinished,
  isOfTargets,
  needsEvents,
  newestFirst,
  type RunFilter,
} from '../ports/run-filter.ts';
import {
  type HistoryPort,
  keepIfLater,
  type LatestRuns,
  type RunPage,
  type TraceText,
} from '../ports/run-history.ts';
import { machineOfInvocation } from '../protocol/invocation-id.ts';
import { type DefinitionKind, partsOf, type Program } from '../protocol/program.ts';
import {
  draftedGraphOf,
  hasRunFailed,
  isTrial,
  listed,
  type RunRecord,
} from '../protocol/run-record.ts';
import type { PastRun } from '../protocol/run-topics.ts';
import { mapInSlices } from '../service/map-in-slices.ts';
import type { Catalog } from '../catalog/catalog.ts';
import {
  type Dag,
  type Failure,
  type InvocationId,
  MASKED,
  mayHaveCredential,
  oneAtATime,
} from '@stormglass/core';
import { sleep } from '../service/repeat.ts';
import {
  EMPTY_REQUEST_LOG,
  ignoreRefusal,
  isNoteId,
  parseFamilyKeys,
  type Store,
} from '@stormglass/runtime';
import type { EventLog } from '../log/event-log.ts';
import { mayLackLastEvents, withMovedNodes } from '../effects/traced-run.ts';
import { RECORDS } from '../tables/all-tables.ts';
import type { Cohort } from '../runs/cohorts.ts';
import type { InvocationService } from '../runs/invocation-service.ts';
import { runOf, statusOf, type InvocationRecord } from '../runs/invocation-record.ts';
import { FLAG, type RunSideRecords } from '../runs/run-side-records.ts';
import type { Concern } from '../protocol/accepted-records.ts';
import { memberOfConcern, passesToRetry } from '../protocol/run-groups.ts';
import { asCancelled, cancelFailed } from './cancel-failed.ts';
import { eventsAfterMoves } from './moved-events.ts';
import type { RemoteRuns } from './remote-runs.ts';
import { pastRunOf, withCommittedBefore, withSentBy } from './rerun.ts';
import { RetryRequests } from './retry-requests.ts';
import { RunActors } from './run-actors.ts';
import { RunGroups } from './run-groups.ts';
import { candidatesAmong, newestOfEachProgram, SuspendedSearch } from './unfinished-runs.ts';
import { SendingDryRuns } from './sending-dry-runs.ts';
import { Settlements } from './settlements.ts';
import { Supersessions } from './supersessions.ts';
import { maskOfArguments, shownEvent, shownRun } from '../protocol/shown-records.ts';

const EARLY_PIN_PREFIX = RECORDS.earlyPins.prefix;

/** How many earlier runs of a family a rerun searches for a result. */
const RETRIES_READ_MAX = 50;

const DELIVERY_PAUSES_MS = [5, 10, 20, 40, 80, 160, 320, 640, 1_000];

export interface RunDirectoryDependencies {
  readonly cluster: ControlCluster;
  readonly invocations: InvocationService;
  readonly catalog: Catalog;
  /** Set only for `main`, on the controller of a cluster. */
  readonly remote?: RemoteRuns | undefined;
  readonly history: HistoryPort;
  readonly log: Pick<EventLog, 'trace'>;
  readonly turns: ControlPorts['turns'];
  readonly store: Store;
  readonly pinsMax: number | undefined;
  /** The time from which log events count `at`, in milliseconds since 1970. */
  readonly epochMs: number;
  /** See `ControlCluster.driftMs`. */
  readonly driftMs?: (() => number) | undefined;
  /** Resolves when the log has the events of every invocation answered so far. */
  readonly whenLogged: () => Promise<void>;
  readonly onBug: (error: unknown) => void;
}

export class RunDirectory {
  readonly groups: RunGroups;
  readonly actors: RunActors;
  readonly sendingDryRuns: SendingDryRuns;
  readonly supersessions: Supersessions;
  readonly settlements: Settlements;
  readonly retryRequests: RetryRequests;
  readonly #dismissals: RunSideRecords<true>;
  readonly #inTurn = oneAtATime();
  readonly #deps: RunDirectoryDependencies;
  /** Invocations pinned while running. The history pins them when they end. */
  readonly #pinnedEarly = new Set<InvocationId>();
  readonly #suspended: SuspendedSearch;

  constructor(deps: RunDirectoryDependencies) {
    this.#deps = deps;
    const { cluster, history, invocations, turns } = deps;
    const find = (id: InvocationId) => this.find(id);
    this.#suspended = new SuspendedSearch({ ...deps, pinned: this.#pinnedEarly });
    const {
      concerns,
      store: { side },
    } = invocations.accepted;
    const whileKnown = {
      history,
      isInUse: async (id: InvocationId) => (await this.#findRecord(id)) !== undefined,
    };
    this.#dismissals = side.open(RECORDS.dismissed, FLAG);
    this.#dismissals.retain(whileKnown);
    concerns.records.retain(whileKnown);
    this.actors = new RunActors(cluster.ports, side, whileKnown);
    this.sendingDryRuns = new SendingDryRuns(cluster.ports, side, whileKnown);
    const findRecord = (id: InvocationId) => this.#findRecord(id);
    this.supersessions = new Supersessions({ cluster, invocations, findRecord }, whileKnown);
    const { supersessions } = this;
    this.settlements = new Settlements(
      { cluster, invocations, supersessions, findRecord },
      whileKnown,
    );
    this.retryRequests = new RetryRequests(cluster.ports, side, whileKnown);
    this.groups = new RunGroups({
      supersessions,
      whenSettled: () => this.settlements.whenDone(),
      ...{ history, turns, find },
      store: invocations.accepted.store,
      onEnd: (id, listener) => this.onEnd(id, listener),
      dismissals: this.#dismissals,
      concerns,
      recentFailures: () => this.#inMemory({ targets: [], status: ['failed'] }),
    });
  }

  /** Call at start-up, after the accepted invocations have been recovered. */
  async resumePins(): Promise<void> {
    const range = { prefix: EARLY_PIN_PREFIX, limit: Number.MAX_SAFE_INTEGER };
    for (const { key } of await this.#deps.store.scan(range)) {
      const id = key.slice(EARLY_PIN_PREFIX.length);
      this.#pinnedEarly.add(id);
      await this.pin(id, true).catch(ignoreRefusal);
    }
  }

  /** Hands an ended invocation to the history. `isAccepted`: it was answered with 202. */
  onSettled(record: InvocationRecord, isAccepted: boolean): void {
    const { invocations, history } = this.#deps;
    const { id } = record;
    if (record.isDuplicate && !isAccepted) {
      invocations.release([id]);
      return;
    }
    if (!history.isRecording) return;
    history.addRun(runOf(record, isAccepted));
    // Accepted invocations stay in memory until their block is on disk. While writes fail, all stay.
    if (!isAccepted && !history.isFailing) invocations.release([id]);
    this.onAdded(id);
  }

  /** Whether a synchronous run of a cluster is waiting for {@link onAdded} so that it can be pinned. */
  get hasEarlyPins(): boolean {
    return this.#pinnedEarly.values().some((id) => machineOfInvocation(id) !== undefined);
  }

  /** Call after passing the run's record to the history. */
  onAdded(id: InvocationId): void {
    if (this.#pinnedEarly.has(id)) this.pin(id, true).catch(ignoreRefusal).catch(this.#deps.onBug);
  }

  /** Resolves when the invocation ends; `undefined` if it is known not to run. */
  readonly whenSettled = (id: InvocationId): Promise<unknown> | undefined =>
    this.#deps.invocations.whenSettled(id) ?? this.#deps.remote?.whenSettled(id);

  /**
   * Calls the listener when the run ends, however often it is suspended, or immediately if it does not run.
   */
  onEnd(id: InvocationId, listener: () => void): () => void {
    const { invocations } = this.#deps;
    const settled = this.whenSettled(id);
    const stop = invocations.accepted.table.watch(id, ({ type }) => {
      if (type === 'end' || type === 'dropped') listener();
    });
    const unlessWaiting = async (): Promise<void> => {
      if (await invocations.isUnfinished(id)) return;
      await settled;
      // A synchronous call may have become an accepted run.
      if (!(await invocations.isUnfinished(id))) listener();
    };
    unlessWaiting().catch(listener);
    return stop;
  }

  /** Cancels an invocation, unless it has ended or is unknown. Cancelling a waiting run is durable. */
  async cancel(id: InvocationId, caller?: InvocationId): Promise<void> {
    await this.#deps.invocations.cancelDurably(id, caller);
    this.#deps.remote?.cancel(id);
  }

  /** Like {@link cancel}, for several runs. None of them can start after this call. */
  async cancelTogether(ids: readonly InvocationId[]): Promise<void> {
    await this.#deps.invocations.cancelTogether(ids);
    for (const id of ids) this.#deps.remote?.cancel(id);
  }

  /** Cancels a run that has failed, and starts its handler. Resolves with the reason if it cannot. */
  async cancelFailed(id: InvocationId, caller?: InvocationId): Promise<Failure | undefined> {
    const refusal = await cancelFailed({ ...this.#deps, runs: this }, id, caller);
    const { related } = (refusal === undefined ? await this.find(id) : undefined) ?? {};
    if (related?.handledBy !== undefined)
      this.#deps.invocations.inherited?.clear(related.deliveryKey);
    return refusal;
  }

  /**
   * Removes the run from *To do*, or puts it back. Resolves when that is durable.
   * @param group changes only the run's entry in this group
   */
  async dismiss(run: RunRecord, isDismissed: boolean, group?: string): Promise<void> {
    const { id, status, concerns: before = [] } = run;
    const isMeant = (concern: Concern): boolean =>
      group === undefined || memberOfConcern(run, concern).group.id === group;
    const change = (concern: Concern): Concern =>
      isMeant(concern)
        ? { ...concern, isDismissed }
        : { ...concern, isDismissed: concern.isDismissed ?? run.isDismissed === true };
    if (before.some(isMeant))
      await this.#deps.invocations.accepted.concerns.change(id, (all) => all.map(change));
    // Also update the run's own dismissal record, which is what run lists filter on.
    const isOfFailure = status === 'failed' && (group === undefined || !before.some(isMeant));
    const isWhole = status === 'succeeded' && before.map(change).every((one) => one.isDismissed);
    if (isDismissed && (isOfFailure || isWhole)) await this.#dismissals.change([id], () => true);
    else if (!isDismissed && (isOfFailure || status !== 'failed'))
      await this.#dismissals.remove([id]);
  }

  /** All runs of these targets that are running or suspended, oldest first. */
  async inProgress(targets: RunFilter['targets']): Promise<readonly RunRecord[]> {
    const filter = { targets, status: ['running', 'suspended'] };
    const { recent, suspended, inTransit } = await this.#readUnrecorded(
      filter,
      Infinity,
      async () => {
        const pages: (readonly RunRecord[])[] = [];
        for (let before: number | undefined; before !== 0;) {
          const { runs, reached } = await this.#suspended.list({ targets, before }, Infinity);
          pages.push(runs);
          before = reached;
        }
        return pages.flat();
      },
    );
    const byId = new Map([...suspended, ...recent, ...inTransit].map((run) => [run.id, run]));
    return [...byId.values()].toSorted(newestFirst).toReversed().map(shownRun);
  }

  /** All runs that the history may lack: those that have not ended, and the ended ones in memory. */
  async unrecorded(): Promise<readonly RunRecord[]> {
    const unfinished = await this.inProgress([]);
    return [...unfinished, ...(await this.#inMemory({ targets: [] })).map(shownRun)];
  }

  /**
   * Removes the controller's data about these ended runs, apart from the history. Their links can stay,
   * because they contain only ids.
   */
  async forget(ids: readonly InvocationId[], failed: readonly InvocationId[]): Promise<void> {
    const { invocations, remote } = this.#deps;
    const { table, store, concerns } = invocations.accepted;
    invocations.release(ids);
    invocations.inherited?.forget(ids);
    remote?.forget(ids);
    // Remove an accepted run's record under the run's lock, without waiting for its concerns to be saved.
    for (const id of ids) if (table.isBusy(id)) await table.send(id, { type: 'forgotten' });
    for (const id of failed) await store.ends.forgetValuesOf(id);
    const concerned = await concerns.records.ids();
    const own = ids.filter((id) => concerned.has(id));
    if (own.length > 0) await concerns.records.remove(own);
  }

  /** Resolves when the history has been given the record of every run answered so far, on any machine. */
  async whenReported(): Promise<void> {
    await this.#deps.remote?.recent();
  }

  /**
   * Waits briefly until a run started by a note can be found. The starter gets the run's id shortly before
   * the note is delivered.
   */
  async whenDelivered(id: InvocationId): Promise<void> {
    if (!isNoteId(id)) return;
    const { scope } = this.#deps.invocations;
    for (const pauseMs of DELIVERY_PAUSES_MS) {
      if ((await this.#findRecord(id)) !== undefined) return;
      await sleep(scope, pauseMs);
    }
  }

  async find(id: InvocationId): Promise<RunRecord | undefined> {
    const run = await this.findStored(id);
    return run && shownRun(run);
  }

  /** Like {@link find}, without masking. No route may return this record. */
  async findStored(id: InvocationId): Promise<RunRecord | undefined> {
    const run = await this.#findRecord(id);
    return run && this.#withSettlement(this.#withEarlyPin(run));
  }

  async #findRecord(id: InvocationId): Promise<RunRecord | undefined> {
    const { invocations, history, remote } = this.#deps;
    const record = invocations.find(id);
    let run = record === undefined ? await history.find(id) : runOf(record);
    run ??= (await invocations.waits.find(id)) ?? (await remote?.find(id));
    // Its next segment may have begun meanwhile.
    const resumed = run === undefined ? invocations.find(id) : undefined;
    if (resumed !== undefined) run = runOf(resumed);
    return run ?? (await history.find(id)) ?? (await invocations.waits.find(id));
  }

  /**
   * The run's DAG, followed by its sub-DAGs; empty for a function. `undefined` if they are gone: a draft is
   * not archived, and a limited space forgets old versions.
   *
   * @param found the run, if the caller has already found it. The history may have forgotten it since. If
   *   its DAG was a draft, the result has the nodes and edges from this record.
   */
  async dagsOf(id: InvocationId, found?: RunRecord): Promise<readonly Dag[] | undefined> {
    const { invocations, catalog } = this.#deps;
    const kept = await invocations.waits.dagsOf(id);
    const { program } = (kept === undefined ? (found ?? (await this.find(id))) : undefined) ?? {};
    if (program === undefined) return kept;
    const dags: Dag[] = [];
    for (const reference of partsOf(program, 'dag')) {
      if (reference.isInvoked) continue;
      const drafted = found && reference === program ? draftedGraphOf(found) : undefined;
      const dag = drafted ?? (await catalog.dags.version(reference));
      if (dag === undefined) return undefined;
      dags.push({ ...dag, name: reference.name });
    }
    return dags;
  }

  /**
   * Adds what happened to the run later, such as a retry or a dismissal. Store failures are ignored, so that
   * the run can still be shown. That is safe, because a retry rereads the link before it starts.
   */
  async #withSettlement(run: RunRecord): Promise<RunRecord> {
    const isOnHold = run.status === 'suspended' && this.#deps.invocations.accepted.isOnHold(run);
    const settled = hasRunFailed(run) ? await this.#withSequel(run) : run;
    const whole = (await this.#withConcerns(settled).catch(ignoreRefusal)) ?? settled;
    return isOnHold ? { ...whole, isOnHold } : whole;
  }

  async #withSequel(run: RunRecord): Promise<RunRecord> {
    const [sequel, dismissal] = await Promise.all([
      this.#deps.invocations.accepted.store.retries.sequelOf(run.id).catch(ignoreRefusal),
      this.#dismissals.get(run.id).catch(ignoreRefusal),
    ]);
    if (sequel !== undefined && sequel.retriedBy === undefined)
      return asCancelled(run, sequel.handledBy);
    const linked = { ...run, ...sequel, ...(dismissal && { isDismissed: true }) };
    const superseded = await this.supersessions.forDisplay(linked);
    return superseded === undefined ? linked : { ...linked, superseded };
  }

  /** Adds the run's concerns. A retried run keeps only those that do not pass to its retry. */
  async #withConcerns(run: RunRecord): Promise<RunRecord> {
    const { isLeading, concerns } = this.#deps.invocations.accepted;
    if (!isLeading || isTrial(run)) return run;
    const stored = (await concerns.of(run.id)) ?? [];
    const found = stored.filter((one) => run.retriedBy === undefined || !passesToRetry(one));
    if (found.length === 0) return run;
    const wasDismissed =
      run.status === 'succeeded' && (await this.#dismissals.get(run.id)) === true;
    const all = found.map((one) => ({ ...one, isDismissed: one.isDismissed ?? wasDismissed }));
    const isDismissed =
      run.status === 'failed' ? run.isDismissed : all.every((one) => one.isDismissed);
    return { ...run, concerns: all, isDismissed: isDismissed === true || undefined };
  }

  /** How many of these failed runs are retried, dismissed or superseded; none if the store refuses. */
  async countSettled(failed: readonly InvocationId[]): Promise<number> {
    const settled = await Promise.all([
      this.#deps.invocations.accepted.store.retries.sequels.ids().catch(ignoreRefusal),
      this.#dismissals.ids().catch(ignoreRefusal),
      this.supersessions.links.ids().catch(ignoreRefusal),
    ]);
    return failed.filter((id) => settled.some((ids) => ids?.has(id) === true)).length;
  }

  async #withSettledRuns(filter: RunFilter): Promise<RunFilter> {
    const { retried, dismissed, status = [] } = filter;
    const tellsApart = status.includes('failed') !== status.includes('cancelled');
    if ((retried ?? dismissed) === undefined && !tellsApart) return filter;
    const { retries } = this.#deps.invocations.accepted.store;
    // Ignore a store failure, so that runs can still be listed.
    const found = await retries.cancelled.ids().catch(ignoreRefusal);
    const cancelledRuns = found?.size === 0 ? undefined : found;
    const linked = retried === undefined ? undefined : await retries.sequels.ids();
    const retriedRuns = cancelledRuns === undefined ? linked : linked?.difference(cancelledRuns);
    // Exclude superseded runs, because scripts retry whatever this filter finds.
    const superseded = retried === false ? await this.groups.supersededRuns() : undefined;
    const isSettled = retried === true || dismissed === true;
    return {
      ...filter,
      status: filter.status ?? (isSettled ? ['failed', 'cancelled'] : undefined),
      cancelledRuns,
      retriedRuns: superseded === undefined ? retriedRuns : retriedRuns?.union(superseded),
      dismissedRuns: dismissed === undefined ? undefined : await this.#dismissals.ids(),
    };
  }

  /**
   * Lists a page of runs. A page with a cursor is empty only if the history's search reached its time limit.
   */
  async list(asked: RunFilter, limit: number): Promise<RunPage> {
    const filter = await this.#withSettledRuns(asked);
    const { recent, suspended, inTransit } = await this.#readUnrecorded(filter, limit + 1, () =>
      this.#suspended.list(filter, limit + 1),
    );
    const recorded = (await this.#deps.history.reader()?.list(filter, limit)) ?? {
      runs: [],
      reached: 0,
    };
    const reached = Math.max(recorded.reached, suspended.reached);
    const found = [
      ...recent.map(listed),
      ...suspended.runs,
      ...inTransit.map(listed),
      ...recorded.runs,
    ];
    const byId = new Map(found.map((run) => [run.id, run]));
    const all = [...byId.values()]
      .filter(({ ordinal }) => ordinal >= reached)
      .toSorted(newestFirst);
    if (all.length === 0 && reached > recorded.reached)
      return this.list({ ...asked, before: reached }, limit);
    const page = all.slice(0, limit);
    const runs = await Promise.all(page.map((run) => this.#withSettlement(shownRun(run))));
    return { runs, reached: all.length > limit ? (runs.at(-1)?.ordinal ?? 0) : reached };
  }

  async count(asked: RunFilter): Promise<RunTotal> {
    const filter = await this.#withSettledRuns(asked);
    const { recent, suspended, inTransit } = await this.#readUnrecorded(filter, Infinity, () =>
      this.#suspended.countOrList(filter),
    );
    // The index has no ids, and its count changes together with the run table. Adding the runs in transit
    // would count most of them twice.
    const isCounted = typeof suspended === 'number';
    const found = isCounted ? recent : [...recent, ...inTransit, ...suspended.runs];
    const ids = new Set(found.map(({ id }) => id));
    const total = await this.#deps.history.reader()?.count(filter, [...ids]);
    const { runs, exact } = total ?? { runs: ids.size, exact: true };
    return isCounted
      ? { runs: runs + suspended, exact }
      : { runs, exact: exact && suspended.reached === 0 };
  }

  /** The newest run of each of the DAGs with these ids. */
  async latestOf(dags: readonly string[]): Promise<LatestRuns> {
    const wanted = new Set(dags);
    const unrecorded = await this.#newestUnrecorded(
      [{ kind: 'dag', ids: dags }],
      (cohort) => wanted.has(cohort.program.id) && !cohort.isTrial,
    );
    const recorded = await this.#deps.history.reader()?.latest(dags);
    const latest: LatestRuns = new Map();
    for (const record of unrecorded.recent) {
      if (record.program.kind !== 'dag' || latest.has(record.program.id) || isTrial(record))
        continue;
      const durationUs = record.answer?.durationUs ?? 0;
      keepIfLater(latest, record.program.id, { ...record, status: statusOf(record), durationUs });
    }
    for (const run of unrecorded.others)
      if (run.program.kind === 'dag' && !isTrial(run)) keepIfLater(latest, run.program.id, run);
    for (const [dag, run] of recorded ?? []) keepIfLater(latest, dag, run);
    return latest;
  }

  /** The programs of the kept runs of DAGs, or of functions called alone. */
  async programsOf(kind: DefinitionKind): Promise<readonly Program[]> {
    const { recent, others } = await this.#newestUnrecorded(
      [],
      ({ program }) => program.kind === kind,
    );
    const programs = new Set([...recent, ...others].map(({ program }) => program));
    const recorded = (await this.#deps.history.reader()?.programs()) ?? [];
    return [...programs, ...recorded].filter((program) => program.kind === kind);
  }

  /** The marks of each run, in the same order; `undefined` where nothing is recorded. */
  async marksOf(runs: readonly RunRecord[]): Promise<readonly RunMarks[] | undefined> {
    return this.#deps.history.reader()?.marks(
      runs.map(({ id, firstBlock, startedAtMs, consistency }) => ({
        id,
        firstBlock,
        startedAtMs,
        consistency,
      })),
    );
  }

  /** Like {@link marksOf}, for the runs' summaries. */
  async summariesOf(
    runs: readonly RunRecord[],
  ): Promise<readonly (TraceSummary | undefined)[] | undefined> {
    return this.#deps.history
      .reader()
      ?.summaries(runs.map(({ id, firstBlock }) => ({ id, firstBlock })));
  }

  /**
   * Calls `read`, which reads the stored suspended runs and this machine's memory. Also returns the matching
   * runs that were in transit between the two meanwhile, which `read` may have missed. Every read of all
   * unfinished runs goes through here, and reads the history afterwards, because an ended run moves there.
   *
   * Waits for the lock of such a run, so the caller must not hold a run's lock.
   */
  async #withInTransit<T>(
    filter: RunFilter,
    read: () => Promise<T>,
  ): Promise<T & { readonly inTransit: readonly RunRecord[] }> {
    const mayShow = findsUnfinished(filter, 'running') || findsUnfinished(filter, 'suspended');
    const [result, ids] = await this.#deps.invocations.accepted.table.trackTransits(
      ({ program }) => mayShow && isOfTargets(program, filter.targets),
      read,
    );
    const found = await Promise.all(Array.from(ids, (id) => this.#findRecord(id)));
    const inTransit = found.flatMap((run) => (run ? this.#withEarlyPin(run) : []));
    return { ...result, inTransit: inTransit.filter(this.#matcherOf(filter)) };
  }

  /** The matching runs that the history may lack. A run may be in several parts of the result. */
  async #readUnrecorded<T>(filter: RunFilter, limit: number, readSuspended: () => Promise<T>) {
    const elsewhere = await this.#elsewhere(filter);
    return this.#withInTransit(filter, async () => ({
      suspended: await readSuspended(),
      recent: await this.#amongRecent(filter, limit, elsewhere),
    }));
  }

  /** Runs that the history may lack, among them the newest of each program in memory and of these cohorts. */
  async #newestUnrecorded(targets: RunFilter['targets'], isOf: (cohort: Cohort) => boolean) {
    const { invocations, remote } = this.#deps;
    const elsewhere = (await remote?.recent()) ?? [];
    const { suspended, recent, inTransit } = await this.#withInTransit({ targets }, async () => ({
      suspended: await invocations.accepted.store.suspended.newestOfEach(isOf),
      recent: invocations.all(newestOfEachProgram),
    }));
    return { recent, others: [...elsewhere, ...suspended, ...inTransit] };
  }

  /** The matching runs that are in the memory of any machine. */
  async #inMemory(filter: RunFilter): Promise<readonly RunRecord[]> {
    return this.#amongRecent(filter, Infinity, await this.#elsewhere(filter));
  }

  /** The runs that the machines report. If the filter needs events, also waits until the log has them. */
  async #elsewhere(filter: RunFilter): Promise<readonly RunRecord[]> {
    const runs = (await this.#deps.remote?.recent(filter.argument !== undefined)) ?? [];
    if (needsEvents(filter)) await this.#deps.whenLogged();
    return runs;
  }

  #matcherOf(filter: RunFilter): (run: RunRecord) => boolean {
    const matches = this.#deps.history.matcherOf(filter);
    return (run) =>
      matches(run) && (filter.pinned === undefined || filter.pinned === (run.isPinned ?? false));
  }

  /** Returns no runs if the filter needs events, which only the history can search. */
  async #amongRecent(
    filter: RunFilter,
    limit: number,
    elsewhere: readonly RunRecord[],
  ): Promise<readonly RunRecord[]> {
    if (needsEvents(filter)) return [];
    const runs: RunRecord[] = [];
    const matches = this.#matcherOf(filter);
    const offer = (offered: RunRecord): void => {
      const run = this.#withEarlyPin(offered);
      if (matches(run)) runs.push(run);
    };
    const records = this.#deps.invocations.all((all) => candidatesAmong(all, filter, limit));
    await mapInSlices(this.#deps.turns, records, (record) => {
      if (runs.length < limit) offer(runOf(record));
    });
    await mapInSlices(this.#deps.turns, elsewhere, offer);
    // Deduplicate: this machine's synchronous runs are both in its service and in its report to the
    // controller.
    const byId = new Map(runs.map((run) => [run.id, run]));
    return [...byId.values()].toSorted(newestFirst).slice(0, limit);
  }

  /** Returns false if the space has too many pins. */
  async pinIfRoom(id: InvocationId): Promise<boolean> {
    const { pinsMax } = this.#deps;
    if (pinsMax !== undefined) return this.#inTurn(() => this.#countAndPin(id, pinsMax));
    await this.pin(id, true);
    return true;
  }

  async #countAndPin(id: InvocationId, pinsMax: number): Promise<boolean> {
    // A run that has just ended may not be pinned in the history yet.
    const pinned = new Set(this.#pinnedEarly);
    const { runs } = await this.list({ targets: [], pinned: true }, pinsMax);
    for (const run of runs) pinned.add(run.id);
    if (pinned.add(id).size > pinsMax) return false;
    await this.pin(id, true);
    return true;
  }

  async pin(id: InvocationId, pinned: boolean): Promise<void> {
    const { invocations, history, remote, store } = this.#deps;
    const key = `${EARLY_PIN_PREFIX}${id}`;
    // Pin early, because the run's record may arrive right after the reply that it is still running.
    if (pinned && remote !== undefined) this.#pinnedEarly.add(id);
    const isElsewhere = remote !== undefined && (await remote.find(id))?.status === 'running';
    if (
      !isElsewhere &&
      !(await invocations.isUnfinished(id)) &&
      invocations.whenSettled(id) === undefined
    ) {
      await this.#deps.whenLogged();
      await history.reader()?.pin(id, pinned);
    } else if (pinned) {
      this.#pinnedEarly.add(id);
      await store.save([{ key, bytes: Uint8Array.of(1) }]);
      return;
    }
    if (this.#pinnedEarly.delete(id)) await store.remove([key]);
  }

  /** The run's trace, with the JSON text of its events in pieces. */
  async trace(run: RunRecord, withKeys: boolean): Promise<TraceText<readonly string[]>> {
    const { turns } = this.#deps;
    const trace = await this.#storedTrace(run, withKeys);
    const stored = run.arguments.includes(MASKED) ? await this.#findRecord(run.id) : undefined;
    const mask = maskOfArguments(stored?.arguments ?? '', run.program.kind === 'dag');
    const before: TraceText['before'] = trace.before && JSON.parse(shownEvent(trace.before, mask));
    const mayChange = (text: string): boolean => mayHaveCredential(text) || mask.mayBeIn(text);
    const shown = { ...trace, ...(before && { before }) };
    if (!(await mapInSlices(turns, trace.events, mayChange)).includes(true)) return shown;
    const events: readonly object[] = JSON.parse(trace.events.join(''));
    const texts = await mapInSlices(turns, events, (event) => shownEvent(event, mask));
    return { ...shown, events: ['[', texts.join(), ']'] };
  }

  async #storedTrace(run: RunRecord, withKeys: boolean): Promise<TraceText<readonly string[]>> {
    const trace = await this.#recordedTrace(run, withKeys);
    return { ...trace, events: eventsAfterMoves(trace.events, run.moves) };
  }

  async #recordedTrace(
    { id, firstBlock }: RunRecord,
    withKeys: boolean,
  ): Promise<TraceText<readonly string[]>> {
    const { history, log, epochMs, driftMs } = this.#deps;
    await this.#deps.whenLogged();
    const recorded = await history.trace({ id, firstBlock }, withKeys);
    if (recorded !== undefined && recorded.kinds.length > 0) return recorded;
    const events = log.trace(id);
    const texts = await mapInSlices(this.#deps.turns, events, ({ text }) => text());
    return {
      epochMs: events.length === 0 ? undefined : epochMs + (driftMs?.() ?? 0),
      kinds: events.map(({ kind }) => kind),
      events: ['[', texts.join(','), ']'],
    };
  }

  /** All that a rerun needs of a run; `null` if it is unknown. */
  async findPast(id: InvocationId): Promise<PastRun | null> {
    // Check the table, because only a record from the history says whether the run was accepted.
    const isAccepted = this.#deps.invocations.accepted.table.get(id) !== undefined;
    const run = await this.findStored(id);
    if (run === undefined) return null;
    const { retries } = this.#deps.invocations.accepted.store;
    const [newest] = run.retriedBy === undefined ? [] : await retries.familyFrom(run.retriedBy);
    const past = await this.#pastOf(isAccepted ? { ...run, isAccepted } : run);
    const { firstRun } = run.related ?? {};
    const { trigger } = (firstRun === undefined ? run : await this.find(firstRun)) ?? {};
    // Without these DAGs, a retry cannot detect that a deploy has renamed a committed node, and repeats it.
    const dags = hasRunFailed(run) ? (await this.dagsOf(id, run))?.slice() : undefined;
    const atStart = past.given === undefined && (await this.#givenAtStart(run));
    const whole = { ...past, newest, trigger, dags, ...atStart };
    return hasRunFailed(run) && run.isDryRun !== true
      ? this.#withDryRuns(whole, firstRun ?? id)
      : whole;
  }

  /** Whether the failed run has kept no log of its requests, and a crash may have cut off its trace. */
  async mayLackRequests(run: RunRecord): Promise<boolean> {
    const events = await this.#eventsOf(run);
    const end = events.findLast((event) => event.kind === 'invocation.finished');
    return !end?.requestLog && mayLackLastEvents(events);
  }

  async #eventsOf(run: RunRecord): Promise<readonly EventRecord[]> {
    return JSON.parse((await this.#storedTrace(run, false)).events.join(''));
  }

  async #pastOf(run: RunRecord, depth = 0): Promise<PastRun> {
    const past = pastRunOf(run, await this.#eventsOf(run));
    const { retryOf } = run.related ?? {};
    const before =
      retryOf === undefined || depth >= RETRIES_READ_MAX
        ? undefined
        : await this.findStored(retryOf);
    return before === undefined
      ? past
      : withCommittedBefore(past, await this.#pastOf(before, depth + 1));
  }

  async #withDryRuns(failed: PastRun, firstRun: InvocationId): Promise<PastRun> {
    const renamed = new Map(
      parseFamilyKeys(failed.family).keyNames.map(([now, first]) => [first, now]),
    );
    let past = failed;
    for (const { id, keyNames } of await this.sendingDryRuns.of(firstRun)) {
      const run = await this.find(id);
      if (run === undefined) continue;
      const events = withMovedNodes(await this.#eventsOf(run), new Map(keyNames));
      past = withSentBy(past, run, withMovedNodes(events, renamed));
    }
    return past;
  }

  /**
   * The outcomes that a run started with, if it ended while queued and so has no events. They are inferred
   * from its origin where possible.
   */
  async #givenAtStart({
    attempts,
    related,
    trigger,
    startedBy,
  }: RunRecord): Promise<Partial<PastRun>> {
    if (attempts > 0) return {};
    if (related?.retryOf === undefined) {
      const isKnown = (trigger ?? startedBy) !== undefined;
      return isKnown ? { given: new Map(), requestLog: EMPTY_REQUEST_LOG } : {};
    }
    // All of these use the node paths of the previous run.
    const { given, family, senders, dags, requestLog, keyedRequests } =
      (await this.findPast(related.retryOf)) ?? {};
    return { given, family, senders, dags, requestLog, keyedRequests };
  }

  #withEarlyPin(run: RunRecord): RunRecord {
    return this.#pinnedEarly.has(run.id) ? { ...run, isPinned: true } : run;
  }
}
