/**
 * The records of suspended runs, with indexes by due time, by node and for lists. No run is in memory,
 * but for the groups of those with a prompt, once somebody asks for them.
 */
import { utf8ToBytes } from '@noble/hashes/utils.js';
import { type InvocationId, type NodeId, oneAtATime, topNodeOf } from '@stormglass/core';
import { type Codec, type Store, type StoreEntry, waitsIn } from '@stormglass/runtime';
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
import { type Member, membersOf } from '../protocol/run-groups.ts';
import { listed, parseRuns, type RunRecord, runText } from '../protocol/run-record.ts';
import { RECORDS } from '../tables/all-tables.ts';
import { progressOf } from './waiting-record.ts';

const PREFIX = RECORDS.suspended.prefix;
const DUE_PREFIX = RECORDS.suspendedDue.prefix;
const LIST_PREFIX = RECORDS.suspendedList.prefix;
const NODE_PREFIX = RECORDS.suspendedAt.prefix;
const DIGITS = 16;
const PAGE = 500;
/** One search looks at this many runs, and then gives a cursor. */
const SEARCHED_MAX = 20_000;
/** A count reads an index entry of each run, so it is kept longer as it grows: ten seconds for 100,000. */
const COUNT_KEPT_MS_PER_RUN = 0.1;
/** After this many changes without a question, reading all runs anew is no dearer. */
const CHANGED_MAX = 20_000;

export const MARK = Uint8Array.of(1);

const sortable = (number: number): string =>
  String(Math.max(0, Math.ceil(number))).padStart(DIGITS, '0');
const dueKeyOf = ({ id, waiting }: WaitingRun): string =>
  `${DUE_PREFIX}${sortable(waiting.dueMs ?? 0)}/${id}`;
/** The newest comes first. */
const listKeyOf = (ordinal: number): string =>
  LIST_PREFIX + sortable(Number.MAX_SAFE_INTEGER - ordinal);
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
  /** The run's line in the queue. An entry of format 12 names none that exists. */
  readonly line: string;
}

export class SuspendedStore {
  readonly #cluster: ControlCluster;
  readonly #codec: Codec<AcceptedInvocation>;
  readonly #listCodec: Codec<z.infer<typeof listedRun>>;
  /** The counts that are still fresh, by prefix. */
  readonly #counts = new Map<string, { readonly runs: number; readonly untilMs: number }>();
  readonly #inTurn = oneAtATime();
  /** By ordinal: the runs that wait with a prompt, and those whose records may have changed. */
  #asking: { runs: Map<number, readonly Member[]>; changed: Set<number> } | undefined;

  constructor(cluster: ControlCluster) {
    this.#cluster = cluster;
    this.#codec = cluster.ports.codecOf((value) => acceptedInvocation.parse(value));
    this.#listCodec = cluster.ports.codecOf((value) => listedRun.parse(value));
  }

  /** @param shown the run as a list has it */
  entriesOf(run: WaitingRun, shown: RunRecord, line: string): readonly StoreEntry[] {
    const row = { run: runText(listed(shown)), waits: JSON.stringify(shown.waits) };
    return [
      { key: PREFIX + run.id, bytes: this.#codec.encode(run) },
      { key: dueKeyOf(run), bytes: utf8ToBytes(line) },
      { key: listKeyOf(run.ordinal), bytes: this.#listCodec.encode(row) },
      ...nodeKeysOf(run).map((key) => ({ key, bytes: MARK })),
    ];
  }

  keysOf(run: WaitingRun): readonly string[] {
    return [PREFIX + run.id, dueKeyOf(run), listKeyOf(run.ordinal), ...nodeKeysOf(run)];
  }

  /** @param dag its id */
  async countAt(dag: string, node: NodeId, nowMs: number): Promise<number> {
    for (const [prefix, { untilMs }] of this.#counts)
      if (untilMs <= nowMs) this.#counts.delete(prefix);
    const prefix = nodePrefixOf(dag, node);
    const known = this.#counts.get(prefix);
    if (known !== undefined) return known.runs;
    const runs = await this.#cluster.ownStore.count(prefix);
    this.#counts.set(prefix, { runs, untilMs: nowMs + Math.floor(runs * COUNT_KEPT_MS_PER_RUN) });
    return runs;
  }

  /** The runs of the DAG with this id that have an open wait, in pages. One may come several times. */
  async *idsOf(dag: string): AsyncGenerator<readonly InvocationId[]> {
    const range = { prefix: `${NODE_PREFIX}${dag}/`, limit: PAGE };
    let page = await this.#cluster.ownStore.scan(range);
    while (page.length > 0) {
      yield page.map(({ key }) => key.slice(key.lastIndexOf('/') + 1));
      page = await this.#cluster.ownStore.scan({ ...range, after: page.at(-1)?.key });
    }
  }

  async load(id: InvocationId): Promise<WaitingRun | undefined> {
    // A longer text is no id, and no key of the store either.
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

  /** The run as a list has it. */
  async listedAt(ordinal: number): Promise<RunRecord | undefined> {
    const bytes = await this.#cluster.ownStore.load(listKeyOf(ordinal));
    const row = bytes && this.#listCodec.decode(bytes);
    const [run] = parseRuns(row?.run ?? '');
    return row && run && { ...run, waits: JSON.parse(row.waits) };
  }

  /** Call when a write of the run's records has ended, even with a refusal: it may have taken effect. */
  onWritten({ ordinal }: WaitingRun): void {
    if ((this.#asking?.changed.add(ordinal).size ?? 0) > CHANGED_MAX) this.#asking = undefined;
  }

  /** Each run that waits with a prompt, in each of its groups. */
  asking(): Promise<readonly (readonly Member[])[]> {
    return this.#inTurn(() =>
      this.#updateAsking().catch((error: unknown) => {
        this.#asking = undefined;
        throw error;
      }),
    );
  }

  async #updateAsking(): Promise<readonly (readonly Member[])[]> {
    const isNew = this.#asking === undefined;
    const { runs, changed } = (this.#asking ??= { runs: new Map(), changed: new Set<number>() });
    const keep = (ordinal: number, run: RunRecord | undefined): void => {
      const members = run === undefined ? [] : membersOf(run);
      if (members.length > 0) runs.set(ordinal, members);
      else runs.delete(ordinal);
    };
    for (let before = isNew ? undefined : 0; before !== 0;) {
      const page = await this.list(before, () => true, PAGE);
      for (const run of page.runs) keep(run.ordinal, run);
      before = page.reached;
    }
    for (let left = Array.from(changed); left.length > 0; left = left.slice(PAGE)) {
      const reads = left.slice(0, PAGE).map(async (ordinal) => {
        changed.delete(ordinal);
        keep(ordinal, await this.listedAt(ordinal));
      });
      await Promise.all(reads);
    }
    return [...runs.values()];
  }

  /** Up to `limit` matching runs with an ordinal below `before`, newest first. */
  async list(
    before: number | undefined,
    matches: (run: RunRecord) => boolean,
    limit: number,
  ): Promise<RunPage> {
    const { ownStore: store, ports } = this.#cluster;
    const runs: RunRecord[] = [];
    let after = before === undefined ? undefined : listKeyOf(before);
    let reached = 0;
    for (let searched = 0; searched < SEARCHED_MAX;) {
      const pageSize = searched === 0 ? Math.min(limit, PAGE) : PAGE;
      const page = await store.scan({ prefix: LIST_PREFIX, after, limit: pageSize });
      for (const { bytes } of page) {
        if (ports.turns.isSliceOver()) await ports.turns.nextTurn();
        const row = this.#listCodec.decode(bytes);
        for (const run of parseRuns(row.run)) {
          reached = run.ordinal;
          if (matches(run)) runs.push({ ...run, waits: JSON.parse(row.waits) });
        }
        if (runs.length === limit) return { runs, reached };
      }
      if (page.length === 0) return { runs, reached: 0 };
      searched += page.length;
      after = page.at(-1)?.key;
    }
    return { runs, reached };
  }
}
