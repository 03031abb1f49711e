/**
 * The groups of the runs that wait with a prompt. A DAG's runs are read when they are first requested. After
 * that, only the runs that have changed are read.
 */
import { oneAtATime } from '@stormglass/core';
import { isOfTargets, type TargetFilter } from '../ports/run-filter.ts';
import { type Member, membersOf } from '../protocol/run-groups.ts';
import type { RunRecord } from '../protocol/run-record.ts';
import type { Cohort } from './cohorts.ts';

const PAGE = 500;
/** After this many changes without a query, rereading all runs costs no more than reading the changes. */
const CHANGED_MAX = 20_000;

interface Source {
  /** `undefined` while the index of cohorts is incomplete. */
  readonly cohorts: () => Promise<readonly Cohort[] | undefined>;
  /** The runs of these cohorts, and maybe others. */
  readonly pagesOf: (isOf: (cohort: Cohort) => boolean) => AsyncIterable<readonly RunRecord[]>;
  readonly listedAt: (ordinal: number) => Promise<RunRecord | undefined>;
}

interface Known {
  /** By the id of the DAG, and then by ordinal. */
  readonly runs: Map<string, Map<number, readonly Member[]>>;
  /** The ids of the DAGs whose runs have been read. */
  readonly read: Set<string>;
  hasAll: boolean;
  /** By ordinal, the DAG of each run whose records may have changed. */
  readonly changed: Map<number, string>;
}

function keep({ runs }: Known, dag: string, ordinal: number, run: RunRecord | undefined): void {
  const members = run === undefined ? [] : membersOf(run);
  const ofDag = runs.get(dag) ?? new Map<number, readonly Member[]>();
  if (members.length > 0) runs.set(dag, ofDag.set(ordinal, members));
  else if (ofDag.delete(ordinal) && ofDag.size === 0) runs.delete(dag);
}

export class AskingRuns {
  readonly #source: Source;
  readonly #inTurn = oneAtATime();
  #known: Known | undefined;

  constructor(source: Source) {
    this.#source = source;
  }

  /** Call after every write of the run's records, even a refused one, which may still have taken effect. */
  onWritten(dag: string, ordinal: number): void {
    if ((this.#known?.changed.set(ordinal, dag).size ?? 0) > CHANGED_MAX) this.#known = undefined;
  }

  /** Each run of these targets that waits with a prompt, in each of its groups. */
  of(targets: readonly TargetFilter[]): Promise<readonly (readonly Member[])[]> {
    return this.#inTurn(() =>
      this.#update(targets).catch((error: unknown) => {
        this.#known = undefined;
        throw error;
      }),
    );
  }

  async #update(targets: readonly TargetFilter[]): Promise<readonly (readonly Member[])[]> {
    const { cohorts, pagesOf, listedAt } = this.#source;
    this.#known ??= { runs: new Map(), read: new Set(), hasAll: false, changed: new Map() };
    const known = this.#known;
    const isWanted = (id: string): boolean => isOfTargets({ kind: 'dag', id }, targets);
    const isUnread = ({ program: { id }, hasPrompt }: Cohort): boolean =>
      hasPrompt && isWanted(id) && !known.read.has(id);
    const all = await cohorts();
    const unread = all?.filter(isUnread) ?? [];
    if (!known.hasAll && (all === undefined || unread.length > 0)) {
      for await (const page of pagesOf(isUnread))
        for (const run of page) keep(known, run.program.id, run.ordinal, run);
      for (const { program } of unread) known.read.add(program.id);
      known.hasAll = all === undefined;
    }
    const changed = [...known.changed].filter(([, dag]) => isWanted(dag));
    for (let at = 0; at < changed.length; at += PAGE) {
      const reads = changed.slice(at, at + PAGE).map(async ([ordinal, dag]) => {
        known.changed.delete(ordinal);
        keep(known, dag, ordinal, await listedAt(ordinal));
      });
      await Promise.all(reads);
    }
    return [...known.runs].flatMap(([dag, runs]) => (isWanted(dag) ? [...runs.values()] : []));
  }
}
