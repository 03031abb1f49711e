/**
 * Counts and lists the runs that need attention (docs/studio/debugging.md#to-do).
 */
import type { RunGroupList } from '@stormglass/contract';
import type { ControlPorts } from '../ports/ports.ts';
import { isOfTargets, type TargetFilter } from '../ports/run-filter.ts';
import type { HistoryPort, RunPage } from '../ports/run-history.ts';
import { type Group, type Member, membersOf } from '../protocol/run-groups.ts';
import { listed, type RunRecord } from '../protocol/run-record.ts';
import type { Concerns } from '../runs/concerns.ts';
import type { RunSideRecords } from '../runs/run-side-records.ts';
import type { RunStore } from '../runs/run-store.ts';
import { ConcernedRuns, type RunFinder } from './concerned-runs.ts';
import { FailedRuns } from './failed-runs.ts';
import type { Supersessions } from './supersessions.ts';
import { keptMsOf } from '../runs/inherited-requests.ts';
import { type InvocationId } from '@stormglass/core';

export interface CountedGroup extends Group {
  cause: string;
  /** For a concern: the status of its newest run. */
  runStatus?: string | undefined;
  runs: number;
  fromMs: number;
  toMs: number;
}

type Totals = Omit<RunGroupList, 'groups' | 'omitted'>;

interface GroupOptions {
  /** Leaves out the failed runs that need no action. */
  readonly needsPerson?: boolean | undefined;
  /** Adds the runs that have a concern: those that have succeeded, or all. */
  readonly with?: 'succeeded' | 'concerns' | undefined;
}

interface Choice extends GroupOptions {
  readonly targets: readonly TargetFilter[];
  readonly isWanted: (group: Group) => boolean;
}

interface RunGroupsDependencies extends RunFinder {
  readonly history: HistoryPort;
  readonly store: Pick<RunStore, 'retries' | 'suspended'>;
  readonly dismissals: RunSideRecords<true>;
  readonly concerns: Concerns;
  readonly supersessions: Supersessions;
  /** Resolves when the responses that runs have committed so far have settled their entries. */
  readonly whenSettled: () => Promise<void>;
  readonly turns: ControlPorts['turns'];
  /** The failed runs that the history may lack. */
  readonly recentFailures: () => Promise<readonly RunRecord[]>;
}

/**
 * How many runs to count between checks of the time slice. Reading the clock costs more than counting a run.
 */
const RUNS_PER_LOOK = 1_024;

/**
 * How many of the newest failed deliveries are looked up while a reader waits. The periodic sweep covers all.
 */
const DELIVERIES_PER_READ_MAX = 2_000;

/** Concerns sort before failures. They are reported nowhere else, so they must not be buried. */
const URGENCY = ['suspended', 'succeeded', 'failed'];

const mostUrgentFirst = (a: CountedGroup, b: CountedGroup): number =>
  URGENCY.indexOf(a.status) - URGENCY.indexOf(b.status) || b.runs - a.runs || b.toMs - a.toMs;

/** The runs whose work a later failed delivery has taken over, as a retry does. */
function redeliveredAmong(runs: readonly Member[]): ReadonlySet<InvocationId> {
  const later = new Map<string, Member>();
  const found = new Set<InvocationId>();
  const deliveries = runs.filter(({ deliveryKey }) => deliveryKey !== undefined);
  for (const run of deliveries.toSorted((a, b) => b.ordinal - a.ordinal)) {
    const { id, deliveryKey: key = '', startedAtMs, needsNobody } = run;
    const next = later.get(key);
    if (next !== undefined && next.startedAtMs - startedAtMs <= keptMsOf(key)) found.add(id);
    if (!needsNobody) later.set(key, run);
  }
  return found;
}

export class RunGroups {
  readonly failed: FailedRuns;
  readonly #concerned: ConcernedRuns;
  readonly #deps: RunGroupsDependencies;

  constructor(deps: RunGroupsDependencies) {
    this.#deps = deps;
    this.failed = new FailedRuns(deps.history);
    this.#concerned = new ConcernedRuns(deps.concerns, deps);
  }

  /** Call when the history has erased these runs. */
  remove(ids: readonly string[]): Promise<void> {
    this.#concerned.onChanged(ids);
    return this.failed.remove(ids);
  }

  async count(
    targets: readonly TargetFilter[],
    options: GroupOptions = {},
  ): Promise<Totals & { groups: CountedGroup[] }> {
    const groups = new Map<string, CountedGroup>();
    const isWanted = ({ target }: Group): boolean => isOfTargets(target, targets);
    const totals = await this.#visit(
      { ...options, targets, isWanted },
      ({ group, text, startedAtMs, runStatus }) => {
        let counted = groups.get(group.id);
        if (counted === undefined) {
          counted = { ...group, cause: text, runs: 0, fromMs: startedAtMs, toMs: startedAtMs };
          groups.set(group.id, counted);
        }
        if (counted.cause !== text) counted.cause = group.cause;
        if (startedAtMs >= counted.toMs) counted.runStatus = runStatus;
        counted.runs += 1;
        counted.fromMs = Math.min(counted.fromMs, startedAtMs);
        counted.toMs = Math.max(counted.toMs, startedAtMs);
      },
    );
    return { ...totals, groups: [...groups.values()].toSorted(mostUrgentFirst) };
  }

  /** The runs in the wanted groups, once for each of their groups. */
  async members(isWanted: Choice['isWanted'] = () => true): Promise<readonly Member[]> {
    const members: Member[] = [];
    await this.#visit({ targets: [], isWanted, needsPerson: true, with: 'concerns' }, (member) =>
      members.push(member),
    );
    return members;
  }

  /** The group's runs with an ordinal above `after`, oldest first. `reached` is 0 on the last page. */
  async list(
    group: string,
    after: number,
    limit: number,
    options: GroupOptions = {},
  ): Promise<RunPage & { total: number }> {
    const { store, find } = this.#deps;
    const members: Member[] = [];
    await this.#visit({ ...options, targets: [], isWanted: ({ id }) => id === group }, (member) => {
      if (member.ordinal > after) members.push(member);
    });
    const page = members.toSorted((a, b) => a.ordinal - b.ordinal).slice(0, limit);
    const found = await Promise.all(
      page.map(({ id, ordinal, group: { status } }) =>
        status === 'suspended' ? store.suspended.listedAt(ordinal) : find(id),
      ),
    );
    return {
      runs: found.filter((run) => run !== undefined).map(listed),
      reached: members.length > limit ? (page.at(-1)?.ordinal ?? 0) : 0,
      total: members.length,
    };
  }

  /** The failed runs whose work another run with the same idempotency key has done. */
  async supersededRuns(): Promise<ReadonlySet<string>> {
    return this.#supersededAmong((await this.#allFailed()).runs);
  }

  /** Looks up every failed delivery, while the idempotency record of a redelivery still exists. */
  async sweepDeliveries(): Promise<void> {
    const { runs } = await this.#allFailed();
    await this.#deps.supersessions.update(await this.#openDeliveries(runs));
  }

  async #allFailed(): ReturnType<FailedRuns['all']> {
    // Read memory first, because a run leaves memory once the history has it.
    return this.failed.all((await this.#deps.recentFailures()).flatMap(membersOf));
  }

  /** The failed runs that a redelivery can still supersede, newest first. */
  async #openDeliveries(failed: readonly Member[]): Promise<readonly Member[]> {
    const { store, supersessions } = this.#deps;
    const settled = await Promise.all([store.retries.sequels.ids(), supersessions.links.ids()]);
    return failed
      .filter(
        ({ id, deliveryKey }) => deliveryKey !== undefined && !settled.some((ids) => ids.has(id)),
      )
      .toSorted((a, b) => b.ordinal - a.ordinal);
  }

  async #supersededAmong(failed: readonly Member[]): Promise<ReadonlySet<string>> {
    const { supersessions } = this.#deps;
    const open = await this.#openDeliveries(failed);
    await supersessions.updateForDisplay(open.slice(0, DELIVERIES_PER_READ_MAX));
    return supersessions.links.ids();
  }

  /**
   * Calls `visit` for each unsettled run in the wanted groups. All wanted groups must belong to `targets`.
   */
  async #visit(
    { targets, isWanted, needsPerson = false, with: added }: Choice,
    visit: (run: Member) => void,
  ): Promise<Totals> {
    const { store, dismissals, turns } = this.#deps;
    await this.#deps.whenSettled();
    const { runs, exact } = await this.#allFailed();
    const superseded = await this.#supersededAmong(runs.filter(({ group }) => isWanted(group)));
    const [asking, retried, cancelled, dismissed] = await Promise.all([
      store.suspended.asking.of(targets),
      store.retries.sequels.ids(),
      store.retries.cancelled.ids(),
      dismissals.ids(),
    ]);
    const totals = { suspended: 0, failed: 0, retried: 0, dismissed: 0, hidden: 0, exact };
    let seen = 0;
    const isSliceOver = (): boolean => (seen += 1) % RUNS_PER_LOOK === 0 && turns.isSliceOver();
    for (const members of asking) {
      if (isSliceOver()) await turns.nextTurn();
      const wanted = members.filter(({ group }) => isWanted(group));
      if (wanted.length > 0) totals.suspended += 1;
      for (const member of wanted) visit(member);
    }
    const redelivered = redeliveredAmong(runs);
    for (const run of runs) {
      if (isSliceOver()) await turns.nextTurn();
      if (!isWanted(run.group) || cancelled.has(run.id)) continue;
      const isReplaced = superseded.has(run.id) || redelivered.has(run.id);
      if (isReplaced && !retried.has(run.id)) continue;
      const state = retried.has(run.id)
        ? 'retried'
        : dismissed.has(run.id)
          ? 'dismissed'
          : needsPerson && run.needsNobody
            ? 'hidden'
            : 'failed';
      totals[state] += 1;
      if (state === 'failed') visit(run);
    }
    const concerned = { succeeded: 0, concerns: 0 };
    for (const members of added === undefined
      ? []
      : await this.#concerned.all(this.failed.oldestBlock)) {
      if (isSliceOver()) await turns.nextTurn();
      const [first] = members;
      const hasSucceeded = first?.runStatus === 'succeeded';
      if (first === undefined || (added === 'succeeded' && !hasSucceeded)) continue;
      const isRetried = retried.has(first.id) && !cancelled.has(first.id);
      const wanted = members.filter(
        ({ group, passesToRetry }) => isWanted(group) && !(isRetried && passesToRetry === true),
      );
      const open = wanted.filter(({ isDismissed }) => isDismissed !== true);
      if (open.length > 0) {
        concerned.concerns += 1;
        concerned.succeeded += Number(hasSucceeded);
      } else if (wanted.length > 0 && hasSucceeded) totals.dismissed += 1;
      for (const member of open)
        visit(cancelled.has(first.id) ? { ...member, runStatus: 'cancelled' } : member);
    }
    return {
      ...totals,
      hidden: needsPerson ? totals.hidden : undefined,
      ...(added !== undefined && { succeeded: concerned.succeeded }),
      ...(added === 'concerns' && { concerns: concerned.concerns }),
    };
  }
}
