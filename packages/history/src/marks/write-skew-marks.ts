/**
 * The runs that are marked for write skew. A pair is found from the run that ended later, so a block's pairs
 * never change once its events have come. Keys are compared as text first, and few runs are ever parsed.
 */
import {
  type EventKind,
  isScan,
  prefixOfScan,
  type RestingWrite,
  restingWritesOf,
  type RunMarks,
  writeSkewBetween,
} from '@stormglass/contract';
import { copyOfText, type InvocationId, type Key } from '@stormglass/core';
import { LRUCache } from 'lru-cache';
import type { BlockStore, EndedRun } from '../store/block-store.ts';
import {
  blocksOfRuns,
  EVENTS_AWAITED_MS,
  eventsOfRun,
  eventsOfRunsIn,
  keyTextOf,
  type LocatedRun,
  RUN_MS_MAX,
  type StoredEvent,
} from '../store/stored-events.ts';

type WriteSkewMark = NonNullable<RunMarks['write-skew']>[number];

/** The mark of one run. Each skew has two. */
export interface MarkedForSkew extends WriteSkewMark {
  readonly invocation: InvocationId;
}

/** A cache can miss the write of a run that has ended shortly before. */
export const STALE_MS = 1_000;
/** A run is compared with the newest of its rivals, and with those of this many blocks. */
const RIVALS_MAX = 20;
export const BLOCKS_BACK_MAX = 256;
/** All pairs of a run's writes and reads are compared. */
const ACCESSES_MAX = 200;

const FOOTPRINT_KINDS: ReadonlySet<string> = new Set<EventKind>([
  'cache.read',
  'keys.listed',
  'keys.queried',
  'storage.merged',
  'invocation.finished',
]);
const ACCESS_KINDS: ReadonlySet<EventKind> = new Set<EventKind>([
  'cache.read',
  'cache.write',
  'keys.listed',
  'keys.queried',
  'storage.merged',
  'function.triggered',
  'function.finished',
]);

/** The keys that a run read and committed, as JSON text. A prefix lacks the closing quote. */
interface Footprint {
  readonly run: LocatedRun['run'];
  readonly reads: ReadonlySet<string>;
  readonly prefixes: readonly string[];
  readonly writes: readonly string[];
  readonly firstReadMs: number;
  readonly committedMs: number;
}

/** The runs that ended in one block and both read and wrote, the newest first. */
interface Footprints {
  readonly runs: readonly Footprint[];
  readonly read: ReadonlySet<string>;
  readonly written: ReadonlySet<string>;
  readonly hasLists: boolean;
  readonly epochMs: number;
  /** No more events of its runs are expected. */
  readonly isFinal: boolean;
}

function footprintOf(run: LocatedRun['run'], events: readonly StoredEvent[]): Footprint[] {
  const {
    'cache.read': reads = [],
    'keys.listed': lists = [],
    'keys.queried': queries = [],
    'storage.merged': merges = [],
  } = Object.groupBy(events, ({ kind }) => kind);
  const first = events.find(
    ({ kind }) => kind === 'cache.read' || kind === 'keys.listed' || kind === 'keys.queried',
  );
  const last = merges.at(-1);
  if (first === undefined || last === undefined || events.length > ACCESSES_MAX) return [];
  const keysOf = (some: readonly StoredEvent[]) => some.map(keyTextOf).map(copyOfText);
  return [
    {
      run: { id: copyOfText(run.id), firstBlock: run.firstBlock, startedAtMs: run.startedAtMs },
      reads: new Set(keysOf(reads)),
      prefixes: [...lists, ...queries].flatMap(({ record }) => {
        const list = record();
        return isScan(list) ? JSON.stringify(prefixOfScan(list)).slice(0, -1) : [];
      }),
      writes: keysOf(merges),
      firstReadMs: first.timeUs / 1_000,
      committedMs: last.timeUs / 1_000,
    },
  ];
}

const closedMsOf = (store: BlockStore, block: number): number =>
  store.database.number('SELECT closed_ms FROM blocks WHERE id = ?', block);

function footprintsIn(store: BlockStore, block: number): Footprints {
  const ended = store.runsOf(block).filter((run) => run.isTraced && run.status === 'succeeded');
  const ids = new Set(ended.map(({ id }) => id));
  const located = ended.map((run) => ({ run, block }));
  const blocks = ended.length === 0 ? [] : blocksOfRuns(store, located).toSorted((a, b) => a - b);
  const byRun = Map.groupBy(
    blocks.flatMap((blockId) => eventsOfRunsIn(store, blockId, ids, FOOTPRINT_KINDS)),
    ({ invocation }) => invocation,
  );
  const runs = ended.flatMap((run) => footprintOf(run, byRun.get(run.id) ?? [])).toReversed();
  const hasEnd = (id: InvocationId) =>
    byRun.get(id)?.some(({ kind }) => kind === 'invocation.finished') === true;
  return {
    runs,
    read: new Set(runs.flatMap(({ reads }) => [...reads])),
    written: new Set(runs.flatMap(({ writes }) => writes)),
    hasLists: runs.some(({ prefixes }) => prefixes.length > 0),
    epochMs: store.clocksOf(block).epochMs,
    isFinal:
      ids.values().every(hasEnd) || Date.now() - closedMsOf(store, block) > EVENTS_AWAITED_MS,
  };
}

const isListed = ({ prefixes }: Footprint, key: string): boolean =>
  prefixes.some((prefix) => key.startsWith(prefix));

/** Whether each read a key that the other wrote, and not only one and the same. */
function mayBeSkewed(a: Footprint, b: Footprint): boolean {
  if (b.committedMs + STALE_MS < a.firstReadMs) return false;
  const readBy = (reader: Footprint, { writes }: Footprint) =>
    writes.filter((key) => reader.reads.has(key) || isListed(reader, key));
  const [theirs, own] = [readBy(a, b), readBy(b, a)];
  return theirs.some((x) => own.some((y) => x !== y || isListed(a, x) || isListed(b, y)));
}

/** Spares a hot key's runs the comparison with each other. */
function mayHaveRivalIn(footprint: Footprint, { read, written, hasLists }: Footprints): boolean {
  if (hasLists || footprint.prefixes.length > 0) return true;
  const contested = footprint.writes.filter((key) => read.has(key));
  return footprint.reads.values().some((x) => written.has(x) && contested.some((y) => x !== y));
}

interface Remembered {
  readonly footprints: LRUCache<number, Footprints>;
  readonly marks: LRUCache<number, readonly MarkedForSkew[]>;
}
const rememberedByStore = new WeakMap<object, Remembered>();

/** Finds write skew for one search. */
export class SkewFinder {
  readonly #store: BlockStore;
  readonly #remembered: Remembered;
  readonly #unsettled = new Map<number, Footprints>();
  readonly #writes = new LRUCache<InvocationId, readonly RestingWrite[]>({ max: 1_000 });

  constructor(store: BlockStore) {
    this.#store = store;
    this.#remembered = rememberedByStore.get(store.edition) ?? {
      footprints: new LRUCache({
        maxSize: 100_000,
        sizeCalculation: ({ runs }) =>
          runs.reduce((sum, { reads, writes }) => sum + reads.size + writes.length, 1),
      }),
      marks: new LRUCache({ maxSize: 100_000, sizeCalculation: ({ length }) => length + 1 }),
    };
    rememberedByStore.set(store.edition, this.#remembered);
  }

  /** Whether {@link endingIn} costs nothing. */
  knows(block: number): boolean {
    return this.#remembered.marks.has(block);
  }

  /** The marks of the skews whose later run ended in the block. */
  endingIn(block: number): readonly MarkedForSkew[] {
    const known = this.#remembered.marks.get(block);
    if (known !== undefined) return known;
    const own = this.#footprintsOf(block);
    const earlier = this.#footprintsBefore(block, own);
    const marks = own.runs.flatMap((run, at) =>
      [{ ...own, runs: own.runs.slice(at + 1) }, ...earlier]
        .values()
        .filter((some) => mayHaveRivalIn(run, some))
        .flatMap(({ runs }) => runs)
        .filter((other) => mayBeSkewed(run, other))
        .take(RIVALS_MAX)
        .flatMap((other) => this.#marksOf(run, other))
        .toArray(),
    );
    if ([own, ...earlier].every(({ isFinal }) => isFinal)) this.#remembered.marks.set(block, marks);
    return marks;
  }

  /** The blocks in which a skew of these runs can end: their own, and those of runs that overlap them. */
  blocksFor(runs: readonly Pick<EndedRun, 'block'>[]): readonly number[] {
    const store = this.#store;
    const select = store.database.statement(
      'SELECT id FROM blocks WHERE id > ? AND id <= ? AND min_started_ms <= ?',
    );
    const blocks = [...new Set(runs.map(({ block }) => block))].flatMap((block) => {
      const closedMs = closedMsOf(store, block);
      const last = Math.min(block + BLOCKS_BACK_MAX, store.openAt(closedMs + RUN_MS_MAX));
      return [block, ...select.all(block, last, closedMs + STALE_MS).map(({ id }) => Number(id))];
    });
    return [...new Set(blocks)];
  }

  #footprintsOf(block: number): Footprints {
    const { footprints } = this.#remembered;
    const known = footprints.get(block) ?? this.#unsettled.get(block);
    if (known !== undefined) return known;
    const found = footprintsIn(this.#store, block);
    (found.isFinal ? footprints : this.#unsettled).set(block, found);
    return found;
  }

  /** Newest first. Versions compare only within one start of the server. */
  #footprintsBefore(block: number, { runs, epochMs }: Footprints): readonly Footprints[] {
    if (runs.length === 0) return [];
    const store = this.#store;
    const sinceMs = runs.reduce((min, { firstReadMs }) => Math.min(min, firstReadMs), Infinity);
    const first = Math.max(store.oldest, block - BLOCKS_BACK_MAX, store.openAt(sinceMs - STALE_MS));
    return Array.from({ length: block - first }, (_, back) =>
      this.#footprintsOf(block - 1 - back),
    ).filter((some) => some.epochMs === epochMs);
  }

  #writesOf({ run }: Footprint): readonly RestingWrite[] {
    const writes =
      this.#writes.get(run.id) ??
      restingWritesOf(
        eventsOfRun(this.#store, run)
          .filter(({ kind }) => ACCESS_KINDS.has(kind))
          .map(({ record }) => record()),
      );
    this.#writes.set(run.id, writes);
    return writes;
  }

  #marksOf(a: Footprint, b: Footprint): readonly MarkedForSkew[] {
    const keys = writeSkewBetween(this.#writesOf(a), this.#writesOf(b));
    const mark = (own: Footprint, rival: Footprint, key: Key) => ({
      invocation: own.run.id,
      key: copyOfText(key),
      other: rival.run.id,
    });
    return keys === undefined ? [] : [mark(a, b, keys[0]), mark(b, a, keys[1])];
  }
}

/**
 * The marks of these runs, and possibly of others. `isComplete` is false if the time was up before all were
 * found.
 */
export function writeSkewsOf(
  store: BlockStore,
  runs: readonly Pick<EndedRun, 'block'>[],
  isLate: () => boolean = () => false,
) {
  const finder = new SkewFinder(store);
  const marks: (readonly MarkedForSkew[])[] = [];
  let isComplete = true;
  for (const block of finder.blocksFor(runs)) {
    if (finder.knows(block) || !isLate()) marks.push(finder.endingIn(block));
    else isComplete = false;
  }
  return { byRun: Map.groupBy(marks.flat(), ({ invocation }) => invocation), isComplete };
}
