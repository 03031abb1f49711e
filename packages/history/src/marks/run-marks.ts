/**
 * Which runs had a stale read, met siblings, lost an update, had a skew or repeated a request. Derived
 * from the recorded events on request, so that recording costs nothing more and blocks of every release
 * answer alike.
 */
import type { EventRecord, RunMarks } from '@stormglass/contract';
import type { FilterMark, RunRecord } from '@stormglass/control';
import { copyOfText, type InvocationId, type Key } from '@stormglass/core';
import { LRUCache } from 'lru-cache';
import type { BlockStore, EndedRun } from '../store/block-store.ts';
import { CommitReader } from './key-commits.ts';
import { type LostUpdateMark, lostUpdatesIn, lostUpdatesOfTrace } from './lost-update-marks.ts';
import { pinnedTrace } from '../traces/pins.ts';
import { readSkewsOf } from './read-skew-marks.ts';
import { REPEATED_FIELD, repeatersIn } from './repeated-request-marks.ts';
import { isSettled, type RecordedRead, staleAmong, staleKeysOfTrace } from './stale-reads.ts';
import {
  blocksOfRuns,
  eventsOfRun,
  eventsWith,
  RUN_MS_MAX,
  searchDeadline,
  SIBLINGS_FIELD,
  type StoredEvent,
} from '../store/stored-events.ts';
import { writeSkewsOf } from './write-skew-marks.ts';

export type MarkedRun = Pick<RunRecord, 'id' | 'firstBlock' | 'startedAtMs' | 'consistency'>;

/** The marks that are found from the records of runs, and not from the events of one block. */
export type SkewMark = 'write-skew' | 'read-skew';

const KEYS_PER_MARK_MAX = 5;
/** Reads that are judged together. The deadline of a search is checked between two batches. */
const BATCH_READS = 4_000;
const BATCH_BLOCKS = 256;
/** Blocks whose commits are judged together. */
const BATCH_COMMIT_BLOCKS = 16;

const UNKNOWN: RunMarks = { stale: [], siblings: [], 'lost-update': [], incomplete: true };

/** Lists are polled, and what is known of an ended run or a closed block soon stops changing. */
interface Remembered {
  readonly marks: LRUCache<InvocationId, RunMarks>;
  readonly staleRuns: LRUCache<number, readonly InvocationId[]>;
}
const rememberedByStore = new WeakMap<object, Remembered>();

function rememberedOf(store: BlockStore): Remembered {
  const remembered = rememberedByStore.get(store.edition) ?? {
    marks: new LRUCache({ maxSize: 1_000, sizeCalculation: () => 1 }),
    staleRuns: new LRUCache({ maxSize: 50_000, sizeCalculation: ({ length }) => length + 1 }),
  };
  rememberedByStore.set(store.edition, remembered);
  return remembered;
}

const hasSiblings = (record: EventRecord): boolean =>
  (record.kind === 'cache.read' || record.kind === 'storage.merged') && (record.siblings ?? 0) > 1;

const keysOf = (records: readonly EventRecord[]): readonly Key[] =>
  records.flatMap((record) => ('key' in record ? (record.key ?? []) : []));

const firstFew = (keys: readonly Key[]): Key[] => [...new Set(keys)].slice(0, KEYS_PER_MARK_MAX);

function marksFrom(
  kinds: readonly string[],
  stale: readonly Key[],
  own: readonly EventRecord[],
  lostUpdates: readonly LostUpdateMark[],
): RunMarks {
  const isComplete =
    kinds.includes('invocation.started') &&
    kinds.includes('invocation.finished') &&
    !kinds.includes('events.omitted');
  const repeated = own.flatMap((one) => (one.kind === 'log' ? (one.repeatedRequest ?? []) : []));
  return {
    stale: firstFew(stale),
    siblings: firstFew(keysOf(own.filter(hasSiblings))),
    'lost-update': [
      ...new Map(lostUpdates.map((update) => [update.key, update]))
        .values()
        .take(KEYS_PER_MARK_MAX),
    ],
    ...(repeated.length > 0 && { 'repeated-request': repeated.slice(0, KEYS_PER_MARK_MAX) }),
    ...(!isComplete && { incomplete: true }),
  };
}

/** For a run whose blocks are gone. Only a pinned one still has its events. */
function marksOfCopy(store: BlockStore, id: InvocationId): RunMarks {
  const { events = [], othersOmitted = false } = pinnedTrace(store, id) ?? {};
  const own = events.filter(({ of }) => of === undefined);
  const kinds = own.map(({ kind }) => kind);
  const marks = marksFrom(kinds, staleKeysOfTrace(events), own, lostUpdatesOfTrace(id, events));
  return othersOmitted ? { ...marks, incomplete: true } : marks;
}

interface RunEvents {
  readonly run: MarkedRun;
  readonly events: readonly StoredEvent[];
}

function marksOfBatch(
  store: BlockStore,
  batch: readonly RunEvents[],
): readonly (readonly [InvocationId, RunMarks])[] {
  const reads = batch.flatMap(({ run, events }) =>
    events
      .filter(({ kind }) => kind === 'cache.read')
      .map((event) => ({ event, sinceMs: run.startedAtMs })),
  );
  const stale = new Set(staleAmong(store, reads));
  const merges = batch.flatMap(({ events }) =>
    events.filter(({ kind }) => kind === 'storage.merged'),
  );
  const lostUpdates = lostUpdatesIn(
    new CommitReader(store),
    new Set(merges.map(({ block }) => block)),
    new Set(reads.map(({ event }) => event.invocation)),
  );
  return batch.map(({ run, events }) => {
    const kinds = events.map(({ kind }) => kind);
    const marks = marksFrom(
      kinds,
      keysOf(events.filter((event) => stale.has(event)).map(({ record }) => record())),
      events
        .filter(({ text }) => text.includes(SIBLINGS_FIELD) || text.includes(REPEATED_FIELD))
        .map(({ record }) => record()),
      lostUpdates.byRun.get(run.id) ?? [],
    );
    const isFinal = events.every(isSettled) && !lostUpdates.open.has(run.id);
    if (kinds.includes('invocation.finished') && isFinal)
      rememberedOf(store).marks.set(copyOfText(run.id), marks);
    return [run.id, marks];
  });
}

/** The marks of each run, in the same order. Runs that the search had no time for are `incomplete`. */
export function marksOfRuns(store: BlockStore, runs: readonly MarkedRun[]): readonly RunMarks[] {
  const isLate = searchDeadline();
  const { oldest } = store;
  const found = new Map<InvocationId, RunMarks>();
  const batch: RunEvents[] = [];
  const judgeBatch = (): void => {
    for (const [id, marks] of marksOfBatch(store, batch.splice(0))) found.set(id, marks);
  };
  for (const run of runs) {
    const known = rememberedOf(store).marks.get(run.id);
    if (known !== undefined) found.set(run.id, known);
    else if (isLate()) continue;
    else if (run.firstBlock < oldest) found.set(run.id, marksOfCopy(store, run.id));
    else batch.push({ run, events: eventsOfRun(store, run) });
    if (batch.reduce((sum, { events }) => sum + events.length, 0) > BATCH_READS) judgeBatch();
  }
  judgeBatch();
  // A run that is still going can add this mark, so it is not remembered with the others.
  const ended = store.findAll(runs.map(({ id }) => id));
  const [skews, readSkews] = [
    writeSkewsOf(store, ended, isLate),
    readSkewsOf(store, ended, isLate),
  ];
  return runs.map(({ id, consistency }) => {
    const torn = new Map(readSkews.byRun.get(id)?.map((mark) => [mark.key, mark]));
    const byKey = new Map(skews.byRun.get(id)?.map(({ key, other }) => [key, { key, other }]));
    return {
      ...(found.get(id) ?? UNKNOWN),
      ...(byKey.size > 0 && { 'write-skew': [...byKey.values().take(KEYS_PER_MARK_MAX)] }),
      ...(torn.size > 0 && { 'read-skew': [...torn.values().take(KEYS_PER_MARK_MAX)] }),
      ...(consistency === 'serializable' && { stale: [] }),
      ...(!(skews.isComplete && readSkews.isComplete) && { incomplete: true }),
    };
  });
}

const runsOf = (events: readonly StoredEvent[]): readonly InvocationId[] =>
  [...new Set(events.flatMap(({ invocation }) => invocation ?? []))].map(copyOfText);

const readsIn = (store: BlockStore, block: number): readonly StoredEvent[] =>
  eventsWith(store, block, ' cache.read ').filter(({ kind }) => kind === 'cache.read');

/** Adds to each read of a block the time at which its run began. */
function withStarts(
  store: BlockStore,
  block: number,
  reads: readonly StoredEvent[],
): readonly RecordedRead[] {
  if (reads.length === 0) return [];
  const startsMs = new Map(
    eventsWith(store, block, ' invocation.started ')
      .filter(({ kind, text }) => kind === 'invocation.started' && !text.includes('"cause":'))
      .map(({ invocation, timeUs }) => [invocation, timeUs / 1_000]),
  );
  return reads.map((event) => {
    const { invocation = '', timeUs } = event;
    const sinceMs =
      startsMs.get(invocation) ??
      store.find(invocation)?.run.startedAtMs ??
      timeUs / 1_000 - RUN_MS_MAX;
    startsMs.set(invocation, sinceMs);
    return { event, sinceMs };
  });
}

/** Judges all reads of some blocks, and remembers the stale runs of those that can no longer change. */
function judgeBlocks(
  store: BlockStore,
  readsByBlock: ReadonlyMap<number, readonly RecordedRead[]>,
): ReadonlyMap<number, readonly InvocationId[]> {
  const stale = staleAmong(store, [...readsByBlock.values()].flat());
  const byBlock = Map.groupBy(stale, (event) => event.block);
  const found = new Map<number, readonly InvocationId[]>();
  for (const [block, reads] of readsByBlock) {
    const runs = runsOf(byBlock.get(block) ?? []);
    found.set(block, runs);
    if (reads.every(({ event }) => isSettled(event)))
      rememberedOf(store).staleRuns.set(block, runs);
  }
  return found;
}

/** Searches go backwards, so the blocks before this one are judged along with it. */
function staleRunsUpTo(
  store: BlockStore,
  block: number,
): ReadonlyMap<number, readonly InvocationId[]> {
  const { staleRuns } = rememberedOf(store);
  const known = staleRuns.get(block);
  if (known !== undefined) return new Map([[block, known]]);
  const first = Math.max(store.oldest, block - BATCH_BLOCKS);
  const batch = new Map<number, readonly RecordedRead[]>();
  let count = 0;
  for (
    let current = block;
    current >= first && count < BATCH_READS && !staleRuns.has(current);
    current -= 1
  ) {
    const reads = withStarts(store, current, readsIn(store, current));
    batch.set(current, reads);
    count += reads.length;
  }
  return judgeBlocks(store, batch);
}

const runsWithSiblingsIn = (store: BlockStore, block: number): readonly InvocationId[] =>
  runsOf(eventsWith(store, block, SIBLINGS_FIELD).filter(({ record }) => hasSiblings(record())));

/** Searches go backwards, so the blocks before this one are judged along with it. */
function lostUpdateRunsUpTo(
  reader: CommitReader,
  block: number,
): ReadonlyMap<number, readonly InvocationId[]> {
  const length = Math.min(BATCH_COMMIT_BLOCKS, block - reader.store.oldest + 1);
  const blocks = Array.from({ length }, (_, back) => block - back);
  const { byBlock } = lostUpdatesIn(reader, blocks);
  return new Map(blocks.map((blockId) => [blockId, byBlock.get(blockId) ?? []]));
}

/** For one search: a function from a written block to the runs that its events give the mark. */
export function markedRunsFinder(
  store: BlockStore,
  mark: Exclude<FilterMark, SkewMark>,
): (block: number) => readonly InvocationId[] {
  let batch: ReadonlyMap<number, readonly InvocationId[]> = new Map();
  const reader = new CommitReader(store);
  return (block) => {
    if (mark === 'siblings') return runsWithSiblingsIn(store, block);
    if (mark === 'repeated-request') return repeatersIn(store, block);
    if (!batch.has(block))
      batch = mark === 'stale' ? staleRunsUpTo(store, block) : lostUpdateRunsUpTo(reader, block);
    return batch.get(block) ?? [];
  };
}

/** The ids of those of the runs that have the mark, and possibly of other runs that have it. */
export function markedAmong(
  store: BlockStore,
  runs: readonly EndedRun[],
  mark: FilterMark,
): readonly InvocationId[] {
  if (mark === 'write-skew') return [...writeSkewsOf(store, runs).byRun.keys()];
  if (mark === 'read-skew') return [...readSkewsOf(store, runs).byRun.keys()];
  const blocks = blocksOfRuns(store, runs);
  if (mark === 'siblings') return blocks.flatMap((block) => runsWithSiblingsIn(store, block));
  if (mark === 'repeated-request') return blocks.flatMap((block) => repeatersIn(store, block));
  if (mark === 'lost-update') {
    const ids = new Set(runs.map(({ run }) => run.id));
    return [...lostUpdatesIn(new CommitReader(store), blocks, ids).byRun.keys()];
  }
  const startsMs = new Map(runs.map(({ run }) => [run.id, run.startedAtMs]));
  const known: (readonly InvocationId[])[] = [];
  const whole = new Map<number, readonly RecordedRead[]>();
  const parts: (readonly RecordedRead[])[] = [];
  for (const block of blocks) {
    const remembered = rememberedOf(store).staleRuns.get(block);
    if (remembered !== undefined) {
      known.push(remembered);
      continue;
    }
    const reads = readsIn(store, block);
    const own = reads.flatMap((event) => {
      const sinceMs = startsMs.get(event.invocation ?? '');
      return sinceMs === undefined ? [] : [{ event, sinceMs }];
    });
    // The verdict on a whole block is remembered, which is worth up to twice the work.
    if (2 * own.length >= reads.length) whole.set(block, withStarts(store, block, reads));
    else parts.push(own);
  }
  const judged = judgeBlocks(store, whole).values();
  return [...known, ...judged, runsOf(staleAmong(store, parts.flat()))].flat();
}
