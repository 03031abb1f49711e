/**
 * The operations that the server calls on the history's thread.
 */
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { DefinitionKind, RunFilter, RunPage, RunRecord } from '@stormglass/control';
import { type InvocationId, type Key, must, oneAtATime } from '@stormglass/core';
import { BlockStore } from '../store/block-store.ts';
import type { Block } from '../store/block.ts';
import type { CachedStatesQuery } from '../keys/cached-states.ts';
import { Database } from '../store/database.ts';
import { FileRecords } from '../store/file-records.ts';
import type { HistoryRecord, RecordName } from '../store/history-records.ts';
import type { Erasure } from '../forgetting/erase.ts';
import type { SurveyQuery } from '../forgetting/survey.ts';
import type { KeyVersions, KeyVersionsQuery } from '../keys/key-versions.ts';
import {
  addPastValues,
  findPastValue,
  type PastValue,
  trimPastValues,
} from '../store/past-values.ts';
import { type PortableRun, portableText } from '../traces/portable-text.ts';
import type { Trace } from '../traces/read-trace.ts';
import type { MarkedRun } from '../marks/run-marks.ts';
import type { KeyPlaces } from '../keys/newest-writes.ts';
import type { TrafficGraph } from '../traffic/traffic-figures.ts';
import type { OverviewQuery } from '../traffic/traffic-overview.ts';
import { RecentAnswers } from './recent-answers.ts';
import type { TrafficQuery } from '../traffic/traffic-window.ts';
import type { ReadVersion } from '../keys/key-merges.ts';
import type { ReachSearch } from '../search/reach/reached-runs.ts';

export interface HistorySettings {
  readonly path: string;
  readonly bytesMax: number;
  /** Runs are forgotten when they have ended so long ago. By default their age does not matter. */
  readonly ageMsMax?: number | undefined;
  /** Characters of decompressed blocks kept in memory. */
  readonly cachedLengthMax?: number;
  /** The file is new, and is made from a store's records (`history-mirror.ts`). */
  readonly isMirrored?: boolean;
}

/** Loaded lazily: readers need the event schemas, which would slow down start-up. */
const readers = () => import('./readers.ts');
type Readers = Awaited<ReturnType<typeof readers>>;

export function makeHistoryService(settings: HistorySettings) {
  const { path, bytesMax, cachedLengthMax, isMirrored = false } = settings;
  const database = new Database(path, bytesMax);
  const store = new BlockStore(database, cachedLengthMax);
  const mirrored = isMirrored ? new FileRecords(store) : undefined;
  mirrored?.watch();
  store.isRebuilding = isMirrored;
  const records = (): FileRecords => must(mirrored, 'only a mirror asks for records');
  const runsAhead: string[] = [];
  const inTurn = oneAtATime();
  const overviewInTurn = oneAtATime();
  /** Runs one search per event-loop turn, so that appends and short queries can interleave. */
  const search = <T>(work: (loaded: Readers) => T): Promise<T> =>
    inTurn(() => nextTurn().then(readers).then(work));
  const searchInSteps = async <T>(steps: Generator<undefined, T>): Promise<T> => {
    for (;;) {
      const step = await search(() => steps.next());
      if (step.done === true) return step.value;
    }
  };
  const searchTrace = <T>(
    run: Pick<RunRecord, 'id' | 'firstBlock'>,
    withKeys: boolean,
    then: (trace: Trace, loaded: Readers) => T,
  ): Promise<T> =>
    search((loaded) => {
      const copy = run.firstBlock < store.oldest ? loaded.pinnedTrace(store, run.id) : undefined;
      return then(copy ?? loaded.readTrace(store, run, withKeys), loaded);
    });
  const reaches = new Map<number, Generator<undefined, unknown>>();
  const recent = {
    pages: new RecentAnswers<RunPage>(store),
    totals: new RecentAnswers<ReturnType<Readers['countRuns']>>(store),
    marks: new RecentAnswers<ReturnType<Readers['marksOfRuns']>>(store),
    summaries: new RecentAnswers<ReturnType<Readers['summariesOfRuns']>>(store),
    keyVersions: new RecentAnswers<KeyVersions>(store),
  };
  return {
    newest: () => ({
      block: store.newest,
      ordinal: store.lastOrdinalAt(store.newest),
      epochMs: store.clocksOf(store.newest).epochMs || 0,
    }),
    insertRecords: (stored: readonly HistoryRecord[]) => records().insert(stored),
    endRebuild: () => {
      store.isRebuilding = false;
    },
    takeChanges: () => records().takeChanges(),
    markChanged: (names: readonly RecordName[]) => records().markChanged(names),
    /** Runs in the background after start-up. Makes room, because the budget may have been lowered. */
    prepare: async () => {
      database.transaction(false, () => {
        trimPastValues(database);
        store.makeRoom();
      });
      await readers();
    },
    /** A slice of the next block's runs that goes before their `tail`. */
    sendAhead: (slice: string) => {
      runsAhead.push(slice);
    },
    append: (block: Block) => {
      const runs = { ...block.runs, tail: [...runsAhead.splice(0), ...block.runs.tail] };
      store.append({ ...block, runs });
    },
    addPastValues: (values: readonly PastValue[]) =>
      database.transaction(false, () => {
        addPastValues(database, values);
        store.makeRoom();
      }),
    pastValue: (key: Key, etag: string) => findPastValue(database, key, etag),
    copyTo: (copy: string) => database.copyTo(copy),
    status: () => store.status(),
    usage: () => ({
      used: database.usedBytes(),
      limit: database.bytesMax,
      oldestMs: database.number('SELECT closed_ms FROM blocks ORDER BY id LIMIT 1'),
    }),
    runCounts: (kind: DefinitionKind, id: string) => store.runCounts(kind, id),
    programs: () => store.programs(),
    known: (ids: readonly InvocationId[]) => store.known(ids),
    find: async (id: InvocationId): Promise<PortableRun | undefined> => {
      const run = (await readers()).pinnedRun(store, id) ?? store.find(id)?.run;
      return run && { ...run, output: portableText(run.output.join('')) };
    },
    pin: async (id: InvocationId, pinned: boolean) =>
      (await readers()).setPinned(store, id, pinned),
    list: (filter: RunFilter, limit: number) =>
      search(({ findRuns }) =>
        recent.pages.get([filter, limit], () => findRuns(store, filter, limit)),
      ),
    count: (filter: RunFilter, counted: readonly InvocationId[]) =>
      search(({ countRuns }) =>
        recent.totals.get([filter, counted], () => countRuns(store, filter, counted)),
      ),
    failures: (after: number) => search(({ failuresAfter }) => failuresAfter(store, after)),
    latest: (dags: readonly string[]) => search(({ latestRuns }) => latestRuns(store, dags)),
    marks: (runs: readonly MarkedRun[]) =>
      search(({ marksOfRuns }) => recent.marks.get(runs, () => marksOfRuns(store, runs))),
    summaries: (runs: readonly Pick<MarkedRun, 'id' | 'firstBlock'>[]) =>
      search(({ summariesOfRuns }) =>
        recent.summaries.get(runs, () => summariesOfRuns(store, runs)),
      ),
    keyVersions: (query: KeyVersionsQuery) =>
      search(({ readKeyVersions, outlastsBlocks }) =>
        recent.keyVersions.get(
          query,
          () => readKeyVersions(store, query),
          (page, first) => outlastsBlocks(store, query.key, page, first),
        ),
      ),
    versionCounts: (keys: readonly string[]) =>
      search(({ countKeyVersions }) => countKeyVersions(store, keys)),
    trace: (run: Pick<RunRecord, 'id' | 'firstBlock'>, withKeys: boolean) =>
      searchTrace(run, withKeys, (trace, { textOfTrace }) => {
        const text = textOfTrace(trace, withKeys);
        return { ...text, events: portableText(text.events) };
      }),
    tracedKeys: (run: Pick<RunRecord, 'id' | 'firstBlock'>) =>
      searchTrace(run, false, (trace, { keysOfTrace }) => keysOfTrace(trace)),
    traffic: async (query: TrafficQuery, graph: TrafficGraph) =>
      searchInSteps((await readers()).trafficFigures(store, query, graph)),
    trafficOverview: (query: OverviewQuery) =>
      overviewInTurn(async () => searchInSteps((await readers()).overviewFigures(store, query))),
    cachedStates: (query: CachedStatesQuery, nowMs: number) =>
      search(({ findCachedStates }) => findCachedStates(store, query, nowMs)),
    newestWrites: (keys: readonly KeyPlaces[]) =>
      search(({ newestWritesOf }) => newestWritesOf(store, keys)),
    /** @param id names the search for `cancelReach` */
    reach: async (id: number, query: ReachSearch) => {
      const steps = (await readers()).reachOf(store, query);
      reaches.set(id, steps);
      return searchInSteps(steps).finally(() => reaches.delete(id));
    },
    cancelReach: (id: number) => void reaches.get(id)?.return(undefined),
    writers: (versions: readonly ReadVersion[]) =>
      search(({ writersOf }) => writersOf(store, versions)),
    mergesAround: (key: Key, timeMs: number) =>
      search(({ mergesAround }) => mergesAround(store, key, timeMs)),
    survey: async (query: SurveyQuery) => searchInSteps((await readers()).survey(store, query)),
    erase: async (erasure: Erasure) => searchInSteps((await readers()).erase(store, erasure)),
    expire: async (
      beforeMs: number,
      spared: readonly InvocationId[],
      outlined: readonly InvocationId[] = [],
    ) => searchInSteps((await readers()).expire(store, beforeMs, spared, outlined)),
    close: () => search(() => database.close()),
  };
}

export type HistoryService = ReturnType<typeof makeHistoryService>;
