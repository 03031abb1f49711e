/**
 * The committed writes of keys, block by block, each with what its run had read. They are remembered once
 * they can no longer change, because views of traffic ask for the same blocks every second.
 */
import { type CommittedWrite, committedWriteOf, isRepeatedMerge } from '@stormglass/contract';
import { copyOfText, type InvocationId } from '@stormglass/core';
import { LRUCache } from 'lru-cache';
import { codeOf, type RunCode } from './run-code.ts';
import type { BlockStore, EndedRun } from '../store/block-store.ts';
import { isSettled } from './stale-reads.ts';
import {
  dropsIn,
  blocksOfRuns,
  eventsWith,
  keyTextOf,
  type StoredEvent,
} from '../store/stored-events.ts';

export interface Commit extends CommittedWrite, Pick<StoredEvent, 'block' | 'epochMs' | 'timeUs'> {
  /** The id of its run's DAG or function, once the run has ended. */
  readonly program: string | undefined;
  readonly code: RunCode | undefined;
  readonly startedAtMs: number | undefined;
  readonly endedAtMs: number | undefined;
  /** Its run failed or abandoned the attempt, after a flush. */
  readonly isAbandoned: boolean;
  /** Events of its run are missing, so it counts as a blind write. */
  readonly isIncomplete: boolean;
}

interface BlockCommits {
  /** In the order of the log. */
  readonly commits: readonly Commit[];
  /** The runs that wrote the key in this block, and did not commit it there. */
  readonly writers: readonly InvocationId[];
}

/** The events of one block that tell of commits. */
interface BlockIndex {
  /** Reads, writes and merges, by the key as JSON text. */
  readonly byKey: ReadonlyMap<string, readonly StoredEvent[]>;
  /** Triggers and omissions. */
  readonly byRun: ReadonlyMap<InvocationId | undefined, readonly StoredEvent[]>;
}

const COMMITS_REMEMBERED_MAX = 150_000;
const INDEXED_BLOCKS_MAX = 64;

const rememberedByStore = new WeakMap<object, LRUCache<string, BlockCommits>>();

const eventsOfKinds = (store: BlockStore, block: number, kinds: readonly StoredEvent['kind'][]) =>
  kinds.flatMap((kind) => eventsWith(store, block, ` ${kind} `).filter((one) => one.kind === kind));

const inLogOrder = (a: StoredEvent, b: StoredEvent): number => a.block - b.block || a.seq - b.seq;

/** Reads commits for one search. */
export class CommitReader {
  readonly store: BlockStore;
  readonly #remembered: LRUCache<string, BlockCommits>;
  readonly #unsettled = new Map<string, BlockCommits>();
  readonly #indexes = new LRUCache<number, BlockIndex>({ max: INDEXED_BLOCKS_MAX });
  readonly #runs = new Map<InvocationId, EndedRun | undefined>();

  constructor(store: BlockStore) {
    this.store = store;
    this.#remembered =
      rememberedByStore.get(store.edition) ??
      new LRUCache({
        maxSize: COMMITS_REMEMBERED_MAX,
        sizeCalculation: ({ commits }) => commits.length + 1,
      });
    rememberedByStore.set(store.edition, this.#remembered);
  }

  /** The keys, as JSON text, that were merged in the block, by these runs or by any. */
  mergedKeysIn(block: number, runs?: ReadonlySet<InvocationId | undefined>): readonly string[] {
    const merges = eventsOfKinds(this.store, block, ['storage.merged']);
    return [
      ...new Set(merges.filter((merge) => runs?.has(merge.invocation) ?? true).map(keyTextOf)),
    ];
  }

  /** `undefined` until the run has ended. */
  runOf(id: InvocationId): EndedRun | undefined {
    if (this.#runs.has(id)) return this.#runs.get(id);
    const block = this.store.find(id)?.block;
    this.#runs.set(id, undefined);
    if (block !== undefined)
      for (const run of this.store.runsOf(block)) this.#runs.set(run.id, { run, block });
    return this.#runs.get(id);
  }

  commitsIn(block: number, keyText: string): BlockCommits {
    const name = `${block} ${keyText}`;
    const known = this.#remembered.get(name) ?? this.#unsettled.get(name);
    if (known !== undefined) return known;
    const events = this.#indexOf(block).byKey.get(keyText) ?? [];
    const merges = events.filter(({ kind }) => kind === 'storage.merged');
    const ids = new Set(merges.flatMap(({ invocation }) => invocation ?? []));
    const ofRuns = this.#eventsOfRuns([...ids], block, keyText);
    const writers = events.flatMap(({ kind, invocation }) =>
      kind === 'cache.write' && invocation !== undefined && !ids.has(invocation) ? invocation : [],
    );
    const found = {
      commits: merges.flatMap((merge) => this.#commitOf(merge, ofRuns.get(merge.invocation))),
      writers: [...new Set(writers)].map(copyOfText),
    };
    const isFinal = found.commits.every(
      (commit) =>
        commit.invocation === undefined || (commit.program !== undefined && !commit.isIncomplete),
    );
    (isFinal ? this.#remembered : this.#unsettled).set(copyOfText(name), found);
    return found;
  }

  /** The siblings that the commit's run had read. Commits are remembered without them, to stay small. */
  siblingsReadBy({ invocation, block, read }: Commit, keyText: string) {
    if (invocation === undefined) return undefined;
    const record = this.#eventsOfRuns([invocation], block, keyText)
      .get(invocation)
      ?.find(({ kind, seq }) => kind === 'cache.read' && seq === read?.seq)
      ?.record();
    return record?.kind === 'cache.read' ? record.values : undefined;
  }

  #indexOf(block: number): BlockIndex {
    const { store } = this;
    const index = this.#indexes.get(block) ?? {
      byKey: Map.groupBy(
        eventsOfKinds(store, block, ['cache.read', 'cache.write', 'storage.merged']),
        keyTextOf,
      ),
      byRun: Map.groupBy(
        [
          ...eventsOfKinds(store, block, ['function.triggered', 'events.omitted']),
          ...dropsIn(store, block),
        ],
        ({ invocation }) => invocation,
      ),
    };
    this.#indexes.set(block, index);
    return index;
  }

  /** The accesses of the key, the triggers, drops and omissions of those of the runs that have ended. */
  #eventsOfRuns(ids: readonly InvocationId[], block: number, keyText: string) {
    const runs = ids.flatMap((id) => this.runOf(id) ?? []);
    const wanted = new Set<InvocationId | undefined>(runs.map(({ run }) => run.id));
    const isInOneBlock = runs.every((run) => run.run.firstBlock === block && run.block === block);
    const blocks = isInOneBlock ? [block] : blocksOfRuns(this.store, runs);
    const events = blocks.flatMap((blockId) => {
      const { byKey, byRun } = this.#indexOf(blockId);
      return [
        ...(byKey.get(keyText) ?? []).filter(({ invocation }) => wanted.has(invocation)),
        ...runs.flatMap(({ run }) => byRun.get(run.id) ?? []),
      ];
    });
    return Map.groupBy(events.toSorted(inLogOrder), ({ invocation }) => invocation);
  }

  #commitOf(merge: StoredEvent, events: readonly StoredEvent[] = []): readonly Commit[] {
    const merged = merge.record();
    if (merged.kind !== 'storage.merged' || isRepeatedMerge(merged)) return [];
    const { block, epochMs, timeUs, invocation } = merge;
    const run = invocation === undefined ? undefined : this.runOf(invocation)?.run;
    const hasOmissions = events.some(({ kind }) => kind === 'events.omitted');
    const hasReads = events.some(({ kind }) => kind === 'cache.read');
    const needed = events.filter(
      (event) =>
        inLogOrder(event, merge) < 0 &&
        (event.kind === 'cache.write' ||
          event.kind === 'function.finished' ||
          (hasReads && !hasOmissions && event.kind !== 'storage.merged')),
    );
    const write = committedWriteOf(
      merged,
      needed.map(({ record }) => record()),
    );
    const isOverdue = invocation !== undefined && (run !== undefined || isSettled(merge));
    return [
      {
        ...write,
        block,
        epochMs,
        timeUs,
        program: run && copyOfText(run.program.id),
        code: run && codeOf(run),
        startedAtMs: run?.startedAtMs,
        endedAtMs: run && run.startedAtMs + run.durationUs / 1_000,
        isAbandoned: run?.status !== 'succeeded' || write.event?.attempt !== run.attempts,
        isIncomplete: hasOmissions || (isOverdue && write.event === undefined),
      },
    ];
  }
}
