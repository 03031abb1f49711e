/**
 * Adds the seconds of a window up to the figures of a DAG's traffic.
 */
import type { DagTraffic, TrafficKey, TrafficNode } from '@stormglass/contract';
import { allLevels, type Key } from '@stormglass/core';
import type { BlockStore } from '../store/block-store.ts';
import { DurationHistogram } from './duration-histogram.ts';
import { shownEventsOf } from './sampled-runs.ts';
import { FAILED_RUNS_MAX, type TrafficSecond } from './traffic-second.ts';
import { edgeName, largest, type ReadCounts, TrafficTally } from './traffic-tally.ts';
import type { UpdateFigures } from './traffic-updates.ts';
import { atLastTraffic, RATE_SECONDS, type TrafficQuery, TrafficWindow } from './traffic-window.ts';
import { isNewestProgram } from './traffic-selection.ts';

const KEYS_LISTED_MAX = 10;
/** A run stays in the sample for this long, so that a viewer learns of a later verdict on its update. */
const SAMPLED_SECONDS = 3;
/** Beside the listed keys, this many of the most updated ones are searched for lost updates. */
export const KEYS_JUDGED_MAX = 10;

/** The nodes and edges that the figures are wanted for. */
export interface TrafficGraph {
  readonly nodes: readonly string[];
  readonly edges: readonly {
    readonly from: string;
    readonly to: string;
    /** The indices of the edges between the two nodes, if a run may take only some of them. */
    readonly branches?: readonly number[] | undefined;
  }[];
}

/** The history does not know which failed runs have been settled, so it names them. Absent without any. */
export interface WithFailedRuns {
  readonly failedRuns?: readonly string[] | undefined;
}

/** @param parts oldest first */
export function failedRunsOf(parts: readonly WithFailedRuns[]): WithFailedRuns {
  const failedRuns = parts.flatMap((part) => part.failedRuns ?? []).slice(-FAILED_RUNS_MAX);
  return failedRuns.length === 0 ? {} : { failedRuns };
}

/** The part of the answer that the history knows. */
export interface TrafficFigures extends Omit<DagTraffic, 'dag' | 'keys'>, WithFailedRuns {
  readonly keys: readonly Omit<TrafficKey, 'store' | 'caches' | 'versions'>[];
}

const sumOf = (seconds: readonly TrafficSecond[], count: (one: TrafficSecond) => number): number =>
  seconds.reduce((sum, second) => sum + count(second), 0);

/** The tally of all traced runs, as the judged ones let it be estimated; `undefined` if it is unknown. */
function estimate(seconds: readonly TrafficSecond[]): TrafficTally | undefined {
  const judged = seconds.filter((second) => second.judged > 0);
  if (judged.length === 0 && seconds.some(({ runs }) => runs > 0)) return undefined;
  // The seconds without a judged run are taken to be like the others.
  const factor = sumOf(seconds, ({ traced }) => traced) / sumOf(judged, ({ traced }) => traced);
  const tally = new TrafficTally();
  for (const second of judged) tally.add(second.tally, (factor * second.traced) / second.judged);
  return tally;
}

export const readFigures = ({ hit, miss, stale }: ReadCounts, weight = 1) => ({
  hits: Math.round(hit * weight),
  misses: Math.round(miss * weight),
  stale: Math.round(stale * weight),
});

const NO_READS: ReadCounts = { hit: 0, miss: 0, stale: 0 };

const rateOf = (count = 0): number => Math.round((10 * count) / RATE_SECONDS) / 10;

function secondFigures(summary: TrafficSecond, forgottenMs: number): DagTraffic['series'][number] {
  const { second, runs, failed, p95Ms, judged, traced, tally } = summary;
  return {
    at: new Date(second * 1_000).toISOString(),
    runs,
    failed,
    p95Ms,
    ...(judged > 0 && readFigures(tally.reads, traced / judged)),
    ...(runs === 0 && readFigures(NO_READS)),
    ...(!summary.isSettled && { provisional: true }),
    ...(second * 1_000 <= forgottenMs && { incomplete: true }),
  };
}

function nodeFigures(id: string, all?: TrafficTally, recent?: TrafficTally): TrafficNode {
  if (all === undefined) return { id };
  const { calls = 0, errors = 0, durations, reads = NO_READS } = all.nodes.get(id) ?? {};
  return {
    id,
    calls: Math.round(calls),
    callsPerSecond: recent && rateOf(recent.nodes.get(id)?.calls),
    errors: Math.round(errors),
    p95Ms: durations?.p95Ms(),
    ...readFigures(reads),
  };
}

function sparedOf({ spared, trips }: TrafficTally): Pick<DagTraffic, 'spared'> {
  const [hits, misses] = [Math.round(spared.count), Math.round(trips.count)];
  if (hits + misses === 0) return {};
  return {
    spared: { hits, misses, hitMs: spared.percentileMs(50), missMs: trips.percentileMs(50) },
  };
}

const keyOf = (keyText: string): Key => JSON.parse(keyText);

function contentionOf({
  contended,
  onlyRead,
  lockWaits,
}: TrafficTally): Pick<DagTraffic, 'contention'> {
  const [keyText] = largest(contended, 1)[0] ?? [];
  if (keyText === undefined) return {};
  return {
    contention: {
      key: keyOf(keyText),
      lockWaits: Math.round(lockWaits),
      ...(onlyRead.has(keyText) && { isOnlyRead: true }),
    },
  };
}

type Updates = ReadonlyMap<string, UpdateFigures>;

function lostUpdatesAt(node: string, updates: Updates): Pick<TrafficNode, 'lostUpdates'> {
  const lostUpdates = [...updates]
    .map(([keyText, { lostByNode }]) => ({
      key: keyOf(keyText),
      updates: lostByNode.get(node) ?? 0,
    }))
    .filter((one) => one.updates > 0)
    .toSorted((a, b) => b.updates - a.updates);
  return lostUpdates.length === 0 ? {} : { lostUpdates };
}

function updateFigures(figures: UpdateFigures | undefined) {
  const { updates = 0, lostUpdates = 0, lostUpdateRun, isIncomplete = false } = figures ?? {};
  const { merges = 0, overlapping = 0 } = figures ?? {};
  return {
    updates,
    lostUpdates,
    lostUpdateRun,
    ...(merges > 0 && { merges }),
    ...(overlapping > 0 && { overlapping }),
    ...(isIncomplete && { incomplete: true }),
  };
}

/** The figures that the records of all runs give. */
function recordFigures(seconds: readonly TrafficSecond[], query: TrafficQuery) {
  const { draft } = query;
  const durations = new DurationHistogram();
  for (const second of seconds) durations.addAll(second.durations);
  const runs = sumOf(seconds, (second) => second.runs);
  const outdated = sumOf(seconds, ({ programs }) =>
    programs
      .entries()
      .reduce((sum, [text, count]) => (isNewestProgram(text, query) ? sum : sum + count), 0),
  );
  const sinceMs = seconds.reduce((min, second) => Math.min(min, second.sinceMs), Infinity);
  return {
    runs,
    failed: sumOf(seconds, ({ failed }) => failed),
    ...failedRunsOf(seconds),
    restarted: sumOf(seconds, ({ restarted }) => restarted),
    p95Ms: durations.p95Ms(),
    levels: allLevels
      .map((consistency) => ({
        consistency,
        runs: sumOf(seconds, ({ levels }) => levels.get(consistency) ?? 0),
      }))
      .filter((level) => level.runs > 0)
      .toSorted((a, b) => b.runs - a.runs),
    ...(runs > 0 && { since: new Date(sinceMs).toISOString() }),
    ...(draft === undefined && outdated > 0 && { outdated }),
  };
}

/** The most read keys. Among equals, those that the DAG updates come first. */
function hottestOf({ keys, puts }: TrafficTally): readonly (readonly [string, number])[] {
  const putsOf = (keyText: string): number => puts.get(keyText) ?? 0;
  return [...keys]
    .toSorted(([a, m], [b, n]) => n - m || putsOf(b) - putsOf(a) || (a < b ? -1 : 1))
    .slice(0, KEYS_LISTED_MAX);
}

function sampleOf(
  store: BlockStore,
  window: TrafficWindow,
  updates: Updates,
): DagTraffic['sample'] {
  const sampled = window.recent.slice(0, SAMPLED_SECONDS).toReversed();
  for (const second of window.seconds) if (!sampled.includes(second)) second.forgetShown();
  return sampled.map((summary) => ({
    at: new Date(summary.second * 1_000).toISOString(),
    traced: summary.traced,
    runs: summary.shownRuns(store).map(({ invocation, events }) => ({
      invocation,
      events: shownEventsOf(events, (key) => updates.has(JSON.stringify(key))).map((event) =>
        event.kind === 'storage.merged' &&
        updates.get(JSON.stringify(event.key))?.isLost(invocation)
          ? { ...event, lost: true }
          : event,
      ),
    })),
  }));
}

/** Yields after each piece of work, so that the thread can append blocks in between. */
export function* trafficFigures(
  store: BlockStore,
  asked: TrafficQuery,
  graph: TrafficGraph,
): Generator<undefined, TrafficFigures> {
  const { query, stoppedAt } =
    asked.lastTraffic === true ? yield* atLastTraffic(store, asked) : { query: asked };
  const window = new TrafficWindow(store, query);
  yield* window.summarise();
  const { seconds } = window;
  const [all, recent] = [estimate(seconds), estimate(window.recent)];
  const hottest = all === undefined ? [] : hottestOf(all);
  const updated =
    all === undefined
      ? []
      : [
          ...hottest.filter(
            ([keyText]) =>
              all.puts.has(keyText) || (query.draft !== undefined && all.merges.has(keyText)),
          ),
          ...largest(all.puts, KEYS_JUDGED_MAX),
        ];
  const updates = yield* window.countUpdates([...new Map(updated).keys()]);
  // A repair is judged by the key that lost updates, however seldom that is read.
  const tried = query.draft === undefined ? [] : updated.map(([keyText]) => keyText);
  const listed = new Set([...hottest.map(([keyText]) => keyText), ...tried]);
  const forgottenMs = store.database.number('SELECT until_ms FROM dropped');
  const truncated = sumOf(seconds, (second) => second.truncated);
  const repeatedRequests = (all?.requests ?? 0) > 0 ? window.countRepeatedRequests() : 0;
  return {
    seconds: asked.seconds,
    ...(stoppedAt !== undefined && { stoppedAt: new Date(stoppedAt * 1_000).toISOString() }),
    ...recordFigures(seconds, query),
    requests: all && Math.round(all.requests),
    ...(repeatedRequests > 0 && { repeatedRequests }),
    judged: sumOf(seconds, ({ judged }) => judged),
    untraced: sumOf(seconds, ({ runs, traced }) => runs - traced),
    ...(truncated > 0 && { truncated }),
    series: seconds.map((second) => secondFigures(second, forgottenMs)),
    nodes: graph.nodes.map((id) => ({
      ...nodeFigures(id, all, recent),
      ...lostUpdatesAt(id, updates),
    })),
    edges: graph.edges.map(({ branches, ...edge }) => ({
      ...edge,
      calls: all && Math.round(all.edges.get(edgeName(edge)) ?? 0),
      callsPerSecond: all && recent && rateOf(recent.edges.get(edgeName(edge))),
      branches: branches?.map((index) => ({
        index,
        calls: all && Math.round(all.edges.get(edgeName({ ...edge, index })) ?? 0),
        callsPerSecond: all && recent && rateOf(recent.edges.get(edgeName({ ...edge, index }))),
      })),
    })),
    caches: Array.from(all?.caches ?? [], ([worker, reads]) => ({ worker, ...readFigures(reads) })),
    ...(all && sparedOf(all)),
    ...(all && contentionOf(all)),
    sample: sampleOf(store, window, updates),
    keys: Array.from(listed, (keyText) => ({
      key: keyOf(keyText),
      reads: Math.round(all?.keys.get(keyText) ?? 0),
      readsPerSecond: rateOf(recent?.keys.get(keyText)),
      ...updateFigures(updates.get(keyText)),
    })),
  };
}
