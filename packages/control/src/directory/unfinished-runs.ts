/**
 * Finds the unfinished accepted runs that match a filter, without building records for runs that do not
 * match.
 */
import type { InvocationId } from '@stormglass/core';
import type { Store } from '@stormglass/runtime';
import { findsUnfinished, isOfOrigin, isOfPeriod, type RunFilter } from '../ports/run-filter.ts';
import type { HistoryPort, RunPage } from '../ports/run-history.ts';
import { isTrial, type RunRecord } from '../protocol/run-record.ts';
import type { Cohort } from '../runs/cohorts.ts';
import type { InvocationService } from '../runs/invocation-service.ts';
import { runsNamed } from '../runs/name-index.ts';
import type { Run } from '../runs/run.ts';

interface SearchDependencies {
  readonly invocations: InvocationService;
  readonly store: Store;
  readonly history: Pick<HistoryPort, 'matcherOf'>;
  /** The runs that were pinned before their end. */
  readonly pinned: ReadonlySet<InvocationId>;
}

const NONE: RunPage = { runs: [], reached: 0 };

const needsRecord = ({ argument = '', name, pinned, calls, trials }: RunFilter): boolean =>
  argument !== '' || (name ?? pinned ?? calls ?? trials) !== undefined;

const cohortsOf =
  (filter: RunFilter) =>
  (cohort: Cohort): boolean =>
    isOfOrigin(cohort, filter) && cohort.isRestarted === (filter.restarted ?? cohort.isRestarted);

/** The runs in progress that may be among the newest `limit` matches. */
export function candidatesAmong(
  runs: readonly Run[],
  filter: RunFilter,
  limit: number,
): readonly Run[] {
  if (!findsUnfinished(filter, 'running')) return [];
  const found = runs.filter(
    ({ saved, program }) =>
      isOfPeriod(saved, filter) &&
      (filter.name === undefined || saved.name === filter.name) &&
      isOfOrigin({ program, trigger: saved.trigger, consistency: saved.consistency }, filter),
  );
  if (needsRecord(filter) || filter.restarted !== undefined) return found;
  return found.toSorted((a, b) => b.saved.ordinal - a.saved.ordinal).slice(0, limit);
}

/** The newest run of each program, and also its newest trial. */
export function newestOfEachProgram(runs: readonly Run[]): readonly Run[] {
  const [real, trials] = [new Map<string, Run>(), new Map<string, Run>()];
  for (const run of runs) {
    const newest = isTrial(run.saved) ? trials : real;
    const { text } = run.program;
    if (run.saved.ordinal > (newest.get(text)?.saved.ordinal ?? 0)) newest.set(text, run);
  }
  return [...real.values(), ...trials.values()];
}

export class SuspendedSearch {
  readonly #deps: SearchDependencies;

  constructor(deps: SearchDependencies) {
    this.#deps = deps;
  }

  async list(filter: RunFilter, limit: number): Promise<RunPage> {
    if (!findsUnfinished(filter, 'suspended')) return NONE;
    const { invocations, history, pinned } = this.#deps;
    const isMatch = history.matcherOf(filter);
    const matches = (run: RunRecord): boolean =>
      isMatch(run) && pinned.has(run.id) === (filter.pinned ?? pinned.has(run.id));
    const { before, from, to } = filter;
    const search = { before, from, to, matches, isOf: cohortsOf(filter) };
    const ids =
      filter.name === undefined ? filter.pinned && pinned : await this.#named(filter.name);
    const { runs, reached } = ids
      ? { runs: (await this.#listed(ids)).filter(matches), reached: 0 }
      : await invocations.accepted.store.suspended.list(search, limit);
    return {
      runs: runs.map((run) => (pinned.has(run.id) ? { ...run, isPinned: true } : run)),
      reached,
    };
  }

  /** The number of matching runs if the index has it, and otherwise the runs that a search finds. */
  async countOrList(filter: RunFilter): Promise<number | RunPage> {
    const { suspended } = this.#deps.invocations.accepted.store;
    const isByCohort =
      findsUnfinished(filter, 'suspended') &&
      !needsRecord(filter) &&
      (filter.from ?? filter.to) === undefined;
    const counted = isByCohort
      ? await suspended.count(cohortsOf(filter), filter.before)
      : undefined;
    return counted ?? this.list(filter, Infinity);
  }

  async #named(name: string): Promise<InvocationId[]> {
    const ids: InvocationId[] = [];
    for await (const id of runsNamed(this.#deps.store, name)) ids.push(id);
    return ids;
  }

  async #listed(ids: Iterable<InvocationId>): Promise<readonly RunRecord[]> {
    const { suspended } = this.#deps.invocations.accepted.store;
    const reads = Array.from(ids, async (id) => {
      const run = await suspended.load(id);
      return (run && (await suspended.listedAt(run.ordinal))) ?? [];
    });
    return (await Promise.all(reads)).flat();
  }
}
