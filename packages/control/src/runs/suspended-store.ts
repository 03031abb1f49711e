/**
 * The records of suspended runs, with indexes by due time, by node, by ordinal and by cohort. Nothing is kept
 * in memory per run, except the groups of runs with a prompt, once they have been requested.
 */
import { utf8ToBytes } from '@noble/hashes/utils.js';
import { type InvocationId, type NodeId, topNodeOf } from '@stormglass/core';
import { type Codec, skipDamaged, type Store, type StoreEntry, waitsIn } from '@stormglass/runtime';
import type * as z from 'zod';
import type { ControlCluster } from '../ports/cluster.ts';
import type { RunPage } from '../ports/run-history.ts';
import {
  type AcceptedInvocation,
  acceptedInvocation,
  isWaitingRun,
  listedRun,
  type WaitingRun,
} from '../protocol/accepted-records.ts';
import { parseProgram } from '../protocol/program.ts';
import { listed, parseRuns, type RunRecord, runText } from '../protocol/run-record.ts';
import { RECORDS } from '../tables/all-tables.ts';
import { AskingRuns } from './asking-runs.ts';
import { CohortIndex, MARK } from './cohort-index.ts';
import { type Cohort, cohortKeyOf, ordinalsOf, type Period, placeOf, sortable } from './cohorts.ts';
import { KeyCounts } from './key-counts.ts';
import { progressOf } from './waiting-record.ts';

export { MARK };

const PREFIX = RECORDS.suspended.prefix;
const DUE_PREFIX = RECORDS.suspendedDue.prefix;
const LIST_PREFIX = RECORDS.suspendedList.prefix;
const NODE_PREFIX = RECORDS.suspendedAt.prefix;
const PAGE = 500;
/** A search examines at most this many runs, and then returns a cursor. */
const SEARCHED_MAX = 20_000;

const dueKeyOf = ({ id, waiting }: WaitingRun): string =>
  `${DUE_PREFIX}${sortable(waiting.dueMs ?? 0)}/${id}`;
const listKeyOf = (ordinal: number): string => LIST_PREFIX + placeOf(ordinal);
const nodePrefixOf = (dag: string, node: NodeId): string => `${NODE_PREFIX}${dag}/${node}/`;

/** One key for each node of the run's own DAG that has an open wait at any depth. */
function nodeKeysOf(run: WaitingRun): readonly string[] {
  const { id: dag } = parseProgram(run.program);
  const nodes = new Set(waitsIn(progressOf(run).given).map(([path]) => topNodeOf(path)));
  return Array.from(nodes, (node) => nodePrefixOf(dag, node) + run.id);
}

export const countSuspended = (store: Store): Promise<number> => store.count(PREFIX);

export const hasSuspended = async (store: Store): Promise<boolean> =>
  (await store.scan({ prefix: DUE_PREFIX, limit: 1 })).length > 0;

export interface Due {
  readonly key: string;
  readonly id: InvocationId;
  readonly dueMs: number;
  /** The run's line in the queue. A stored entry may name a line that does not exist. */
  readonly line: string;
}

/** Narrows what a list reads. Other runs may still be passed to `matches`, which makes the final decision. */
export interface Search extends Period {
  readonly isOf: (cohort: Cohort) => boolean;
  readonly matches: (run: RunRecord) => boolean;
}

export class SuspendedStore {
  readonly index: CohortIndex;
  readonly asking: AskingRuns;
  readonly #cluster: ControlCluster;
  readonly #codec: Codec<AcceptedInvocation>;
  readonly #listCodec: Codec<z.infer<typeof listedRun>>;
  readonly #counts: KeyCounts;

  constructor(cluster: ControlCluster) {
    this.#cluster = cluster;
    this.#codec = cluster.ports.codecOf((value) => acceptedInvocation.parse(value));
    this.#listCodec = cluster.ports.codecOf((value) => listedRun.parse(value));
    this.#counts = new KeyCounts(cluster);
    this.index = new CohortIndex(cluster, this.#counts);
    this.asking = new AskingRuns({
      cohorts: () => this.index.cohorts(),
      pagesOf: (isOf) => this.#pagesOf({ isOf }, PAGE),
      listedAt: (ordinal) => this.listedAt(ordinal),
    });
  }

  /** @param shown the run as a list shows it */
  entriesOf(run: WaitingRun, shown: RunRecord, line: string): readonly StoreEntry[] {
    const row = { run: runText(listed(shown)), waits: JSON.stringify(shown.waits) };
    return [
      { key: PREFIX + run.id, bytes: this.#codec.encode(run) },
      { key: dueKeyOf(run), bytes: utf8ToBytes(line) },
      { key: listKeyOf(run.ordinal), bytes: this.#listCodec.encode(row) },
      ...this.#countedKeysOf(run).map((key) => ({ key, bytes: MARK })),
      ...this.index.unsavedMark(),
    ];
  }

  keysOf(run: WaitingRun): readonly string[] {
    return [PREFIX + run.id, dueKeyOf(run), listKeyOf(run.ordinal), ...this.#countedKeysOf(run)];
  }

  /**
   * Call as a write begins that replaces the records of `before` by those of `after`.
   * @returns the function to call when the write has ended
   */
  follow(
    before: WaitingRun | undefined,
    after: WaitingRun | undefined,
  ): (isSaved: boolean) => void {
    const keysOf = (run?: WaitingRun) => new Set(run && this.#countedKeysOf(run));
    const onEnded = this.index.follow(keysOf(before), keysOf(after));
    return (isSaved) => {
      onEnded(isSaved);
      const { ordinal = 0 } = after ?? before ?? {};
      // A run of a deleted DAG may have moved to the one that has its name.
      const dags = [before, after].flatMap((run) => (run ? parseProgram(run.program).id : []));
      for (const dag of new Set(dags)) this.asking.onWritten(dag, ordinal);
    };
  }

  #countedKeysOf(run: WaitingRun): readonly string[] {
    return [...nodeKeysOf(run), cohortKeyOf(run)];
  }

  /** The runs of the DAG with this id that wait at the node, or in a call below it. */
  countAt(dag: string, node: NodeId): Promise<number> {
    return this.#counts.count(nodePrefixOf(dag, node));
  }

  /** The runs of these cohorts with an ordinal below `before`; `undefined` while the index lacks runs. */
  async count(isOf: Search['isOf'], before?: number): Promise<number | undefined> {
    const cohorts = (await this.index.cohorts())?.filter(isOf);
    if (cohorts === undefined) return undefined;
    const counts = await Promise.all(cohorts.map(({ folder }) => this.#counts.count(folder)));
    let runs = counts.reduce((sum, count) => sum + count, 0);
    if (before === undefined) return runs;
    // Subtract the newer runs. There are few of them, because they are only the pages before this cursor.
    for await (const page of ordinalsOf(this.#cluster.ownStore, cohorts, {}, PAGE)) {
      const newer = page.filter((ordinal) => ordinal >= before).length;
      runs -= newer;
      if (newer < page.length) break;
    }
    return Math.max(0, runs);
  }

  /** The runs of the DAG with this id that have an open wait, in pages. A run may appear several times. */
  async *idsOf(dag: string): AsyncGenerator<readonly InvocationId[]> {
    const range = { prefix: `${NODE_PREFIX}${dag}/`, limit: PAGE };
    let page = await this.#cluster.ownStore.scan(range);
    while (page.length > 0) {
      yield page.map(({ key }) => key.slice(key.lastIndexOf('/') + 1));
      page = await this.#cluster.ownStore.scan({ ...range, after: page.at(-1)?.key });
    }
  }

  async load(id: InvocationId): Promise<WaitingRun | undefined> {
    // A longer string is not an id, and is not a valid store key either.
    const bytes = id.length > 100 ? undefined : await this.#cluster.ownStore.load(PREFIX + id);
    const run = bytes && this.#codec.decode(bytes);
    return run && isWaitingRun(run) ? run : undefined;
  }

  /** The runs that are due first, in that order. */
  async firstDue(limit: number, after?: string): Promise<readonly Due[]> {
    const entries = await this.#cluster.ownStore.scan({ prefix: DUE_PREFIX, after, limit });
    return entries.map(({ key, bytes }) => {
      const [dueMs, id = ''] = key.slice(DUE_PREFIX.length).split('/');
      return { key, id, dueMs: Number(dueMs), line: String.fromCodePoint(...bytes) };
    });
  }

  /** The run as a list shows it. */
  async listedAt(ordinal: number): Promise<RunRecord | undefined> {
    const bytes = await this.#cluster.ownStore.load(listKeyOf(ordinal)).catch(skipDamaged);
    return bytes && this.#listedOf(bytes);
  }

  /** The oldest suspended run, as a list shows it. Reads only one entry. */
  async oldest(): Promise<RunRecord | undefined> {
    const range = { prefix: LIST_PREFIX, isDescending: true, limit: 1, onDamaged: () => undefined };
    const [last] = await this.#cluster.ownStore.scan(range);
    return last && this.#listedOf(last.bytes);
  }

  /**
   * The newest run of each of these cohorts. While the index is incomplete, returns the newest page of all
   * runs.
   */
  async newestOfEach(isOf: Search['isOf']): Promise<readonly RunRecord[]> {
    const cohorts = (await this.index.cohorts())?.filter(isOf);
    if (cohorts === undefined) return (await this.list({ isOf, matches: () => true }, PAGE)).runs;
    const newestOf = async (cohort: Cohort) => {
      for await (const page of this.#pagesOfCohorts([cohort], {}, 1))
        if (page.length > 0) return page.slice(0, 1);
      return [];
    };
    return (await Promise.all(cohorts.map(newestOf))).flat();
  }

  /** Up to `limit` matching runs, newest first. */
  async list(search: Search, limit: number): Promise<RunPage> {
    const { turns } = this.#cluster.ports;
    const runs: RunRecord[] = [];
    let searched = 0;
    for await (const page of this.#pagesOf(search, Math.min(limit, PAGE)))
      for (const run of page) {
        if (turns.isSliceOver()) await turns.nextTurn();
        if (search.matches(run)) runs.push(run);
        searched += 1;
        if (runs.length === limit || searched === SEARCHED_MAX)
          return { runs, reached: run.ordinal };
      }
    return { runs, reached: 0 };
  }

  /** Newest first. The pages begin with `wanted` runs, and grow. */
  async *#pagesOf(
    { isOf, ...period }: Omit<Search, 'matches'>,
    wanted: number,
  ): AsyncGenerator<readonly RunRecord[]> {
    const { ownStore: store, ports } = this.#cluster;
    const cohorts = await this.index.cohorts();
    const { before, from, to } = period;
    if (cohorts !== undefined && !(cohorts.every(isOf) && (from ?? to) === undefined)) {
      yield* this.#pagesOfCohorts(cohorts.filter(isOf), period, wanted);
      return;
    }
    let after = before === undefined ? undefined : listKeyOf(before);
    for (let limit = wanted; ; limit = Math.min(2 * limit, PAGE)) {
      if (ports.turns.isSliceOver()) await ports.turns.nextTurn();
      const page = await store.scan({ prefix: LIST_PREFIX, after, limit });
      if (page.length === 0) return;
      yield page.flatMap(({ bytes }) => this.#listedOf(bytes) ?? []);
      after = page.at(-1)?.key;
    }
  }

  async *#pagesOfCohorts(
    cohorts: readonly Cohort[],
    period: Period,
    wanted: number,
  ): AsyncGenerator<readonly RunRecord[]> {
    const { ownStore: store, ports } = this.#cluster;
    let read = 0;
    for await (const ordinals of ordinalsOf(store, cohorts, period, wanted))
      for (const left = [...ordinals]; left.length > 0;) {
        if (ports.turns.isSliceOver()) await ports.turns.nextTurn();
        const some = left.splice(0, Math.min(read < wanted ? wanted - read : read, PAGE));
        read += some.length;
        const runs = await Promise.all(some.map((ordinal) => this.listedAt(ordinal)));
        yield runs.filter((run) => run !== undefined);
      }
  }

  #listedOf(bytes: Uint8Array): RunRecord | undefined {
    const row = this.#listCodec.decode(bytes);
    const [run] = parseRuns(row.run);
    return run && { ...run, waits: JSON.parse(row.waits) };
  }
}
