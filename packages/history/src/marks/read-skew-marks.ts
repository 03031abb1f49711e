/**
 * The runs that are marked for read skew. Keys are compared as text first, so only the reads and merges of
 * keys that two runs have in common are parsed.
 */
import { isReadOf, lastReadsOf, missedKeyOf, type RunMarks } from '@stormglass/contract';
import { copyOfText, type InvocationId } from '@stormglass/core';
import { LRUCache } from 'lru-cache';
import type { BlockStore, EndedRun } from '../store/block-store.ts';
import {
  blocksOfRuns,
  eventsOfRun,
  eventsOfRunsIn,
  eventsWith,
  keyTextOf,
  type RecordOf,
  type StoredEvent,
} from '../store/stored-events.ts';
import { LOGGED_LATE_MS } from './stale-reads.ts';
import { BLOCKS_BACK_MAX, STALE_MS } from './write-skew-marks.ts';

type ReadSkewMarks = NonNullable<RunMarks['read-skew']>;
type Merge = RecordOf<'storage.merged'>;

const READS: ReadonlySet<string> = new Set(['cache.read']);
const rememberedByStore = new WeakMap<object, LRUCache<InvocationId, ReadSkewMarks>>();

const mayHaveSkew = ({ run }: EndedRun): boolean =>
  run.isTraced && run.status === 'succeeded' && run.consistency !== 'serializable';

const endMsOf = ({ run }: EndedRun): number => run.startedAtMs + run.durationUs / 1_000;

/** Identifies one write of a key, as a read and a merge both report it. */
const tagOf = ({ key, etag }: Pick<Merge, 'key' | 'etag'>): string => `${etag ?? ''} ${key}`;

/** The commits of several of these keys, by the tag of each of their writes. */
function commitsByTag(merges: readonly StoredEvent[], keyTexts: ReadonlySet<string>) {
  const wanted = merges.filter((merge) => keyTexts.has(keyTextOf(merge)));
  const writes = Map.groupBy(wanted, ({ invocation }) => invocation)
    .entries()
    .filter(([invocation, { length }]) => invocation !== undefined && length > 1)
    .flatMap(([, ofRun]) => {
      const records = ofRun
        .map(({ record }) => record())
        .filter((one) => one.kind === 'storage.merged');
      return Map.groupBy(records, ({ segment }) => segment).values();
    })
    .flatMap((commit) => commit.map((merge) => ({ merge, commit })));
  return Map.groupBy(writes, ({ merge }) =>
    tagOf({ ...merge, etag: merge.incomingEtag ?? merge.etag }),
  );
}

/** Judges runs that ended in one block. */
function marksOfBlock(
  store: BlockStore,
  block: number,
  runs: readonly EndedRun[],
  mergesIn: (block: number) => readonly StoredEvent[],
): ReadonlyMap<InvocationId | undefined, ReadSkewMarks> {
  const attempts = new Map(runs.map(({ run }) => [run.id, run.attempts]));
  const events = blocksOfRuns(store, runs)
    .toSorted((a, b) => a - b)
    .flatMap((id) => eventsOfRunsIn(store, id, attempts, READS));
  const readers = [...Map.groupBy(events, ({ invocation = '' }) => invocation)].filter(
    ([, reads]) => new Set(reads.map(keyTextOf)).size > 1,
  );
  if (readers.length === 0) return new Map();
  const sinceMs = Math.min(...runs.map(({ run }) => run.startedAtMs)) - STALE_MS;
  const first = Math.max(store.oldest, block - BLOCKS_BACK_MAX, store.openAt(sinceMs));
  const last = Math.min(
    store.newest,
    store.openAt(Math.max(...runs.map(endMsOf)) + LOGGED_LATE_MS),
  );
  const { epochMs } = store.clocksOf(block);
  const merges = Array.from({ length: Math.max(block, last) - first + 1 }, (_, at) =>
    mergesIn(first + at),
  )
    .flat()
    // Versions compare only within one start of the server.
    .filter((merge) => merge.epochMs === epochMs);
  const byTag = commitsByTag(merges, new Set(readers.flatMap(([, reads]) => reads.map(keyTextOf))));
  if (byTag.size === 0) return new Map();
  /** A run that has called `cloud.commit()` has made several commits, which a reader may see one by one. */
  const hasOneCommit = (id: InvocationId): boolean => {
    const { run } = store.find(id) ?? {};
    return (
      run !== undefined &&
      eventsOfRun(store, run).every(({ kind }) => kind !== 'invocation.committed')
    );
  };
  const marksOf = (id: InvocationId, own: readonly StoredEvent[]): ReadSkewMarks => {
    const reads = lastReadsOf(
      own.map(({ record }) => record()),
      attempts.get(id) ?? 0,
    );
    return [...reads.values()].flatMap((read) => {
      const { merge, commit = [] } =
        byTag.get(tagOf(read))?.find((one) => isReadOf(read, one.merge)) ?? {};
      const [key, other] = [missedKeyOf(reads, commit), merge?.invocation];
      return key !== undefined && other !== undefined && other !== id && hasOneCommit(other)
        ? { key: copyOfText(key), seen: copyOfText(read.key), other: copyOfText(other) }
        : [];
    });
  };
  return new Map(readers.map(([id, own]) => [id, marksOf(id, own)]));
}

/** The marks of those runs that have any. `isComplete` is false if the time was up before all were judged. */
export function readSkewsOf(
  store: BlockStore,
  runs: readonly EndedRun[],
  isLate: () => boolean = () => false,
) {
  const remembered = rememberedByStore.get(store.edition) ?? new LRUCache({ max: 50_000 });
  rememberedByStore.set(store.edition, remembered);
  const merges = new LRUCache<number, readonly StoredEvent[]>({
    max: 2 * BLOCKS_BACK_MAX,
    memoMethod: (block) =>
      eventsWith(store, block, ' storage.merged ').filter(({ kind }) => kind === 'storage.merged'),
  });
  const byRun = new Map<InvocationId, ReadSkewMarks>();
  let isComplete = true;
  for (const [block, ended] of Map.groupBy(runs.filter(mayHaveSkew), (one) => one.block)) {
    const open = ended.filter(({ run }) => !remembered.has(run.id));
    const isJudged = open.length > 0 && !isLate();
    isComplete &&= isJudged || open.length === 0;
    const found = isJudged ? marksOfBlock(store, block, open, (id) => merges.memo(id)) : undefined;
    for (const one of ended) {
      const { id } = one.run;
      const marks = remembered.get(id) ?? found?.get(id) ?? [];
      if (isJudged && Date.now() - endMsOf(one) > 2 * LOGGED_LATE_MS)
        remembered.set(copyOfText(id), marks);
      if (marks.length > 0) byRun.set(id, marks);
    }
  }
  return { byRun, isComplete };
}
