/**
 * Adds the intervals of a window up to one row for each DAG, function and trigger of a space.
 */
import type { TrafficOverview, TrafficRow } from '@stormglass/contract';
import {
  type DefinitionKind,
  isTrial,
  type Program,
  type RunRecord,
  type VersionReference,
} from '@stormglass/control';
import { LRUCache } from 'lru-cache';
import type { BlockStore } from '../store/block-store.ts';
import { DurationHistogram } from './duration-histogram.ts';
import { CommitReader } from '../marks/key-commits.ts';
import { updatesOfKey } from '../marks/key-updates.ts';
import { searchDeadline } from '../store/stored-events.ts';
import {
  failedRunsOf,
  KEYS_JUDGED_MAX,
  readFigures,
  type WithFailedRuns,
} from './traffic-figures.ts';
import { TrafficInterval, type TrafficSum } from './traffic-interval.ts';
import { FAILED_RUNS_MAX } from './traffic-second.ts';
import { dagCallName, increase, largest, TrafficTally } from './traffic-tally.ts';
import { REMEMBERED_MS } from './traffic-window.ts';
import { repeatersSince } from '../marks/repeated-request-marks.ts';
import { SkewFinder } from '../marks/write-skew-marks.ts';

const INTERVALS_MAX = 30;
const INTERVALS_REMEMBERED_MAX = 4 * INTERVALS_MAX;
/** The time for judging events, and as much again for the updates of keys. */
const JUDGING_MS = 1_000;
/** The time for comparing runs. The next query continues with the blocks that are left. */
const COMPARING_MS = 300;

export interface OverviewQuery {
  readonly seconds: number;
  /** By the clock that closes blocks. All blocks closed until then have been appended. */
  readonly nowMs: number;
  readonly dags: readonly VersionReference[];
  readonly functions: readonly VersionReference[];
  readonly triggers: readonly string[];
}

const rememberedByStore = new WeakMap<object, LRUCache<string, TrafficInterval>>();

function intervalOf(store: BlockStore, first: number, seconds: number): TrafficInterval {
  const remembered =
    rememberedByStore.get(store.edition) ??
    new LRUCache({ max: INTERVALS_REMEMBERED_MAX, ttl: REMEMBERED_MS, ttlAutopurge: true });
  rememberedByStore.set(store.edition, remembered);
  const name = `${first} ${seconds}`;
  const interval = remembered.get(name) ?? new TrafficInterval(first, seconds);
  remembered.set(name, interval);
  return interval;
}

function deadline(afterMs = JUDGING_MS): () => boolean {
  const untilMs = performance.now() + afterMs;
  return () => performance.now() > untilMs;
}

/** A sum, with the index of its interval. */
interface Part {
  readonly at: number;
  readonly sum: TrafficSum;
}

const total = (parts: readonly Part[], count: (sum: TrafficSum) => number): number =>
  parts.reduce((all, { sum }) => all + count(sum), 0);

/** The weight of the tallies, with which the seconds without a judged run are taken to be like the others. */
const weightOf = (parts: readonly Part[]): number =>
  total(parts, ({ traced }) => traced) / total(parts, ({ tallied }) => tallied) || 0;

/** The runs of one DAG, function or trigger. */
class Row {
  readonly parts: readonly Part[];
  readonly #tally = new TrafficTally();
  lostUpdates = 0;
  writeSkews = 0;
  repeatedRequests = 0;
  isIncomplete: boolean;

  constructor(parts: readonly Part[] = []) {
    this.parts = parts;
    const weight = weightOf(parts);
    // The runs that are not judged yet may have updated other keys.
    this.isIncomplete = weight > 1;
    for (const { sum } of parts) if (sum.judged > 0) this.#tally.add(sum.tally, weight);
  }

  /** The most updated keys as JSON text, with their updates. */
  get updated(): readonly (readonly [string, number])[] {
    return largest(this.#tally.puts, KEYS_JUDGED_MAX);
  }

  figures(name: string, intervals: number): TrafficRow & WithFailedRuns {
    const { parts } = this;
    const durations = new DurationHistogram();
    for (const { sum } of parts) durations.addAll(sum.durations);
    const [runs, judged] = [total(parts, (sum) => sum.runs), total(parts, (sum) => sum.judged)];
    const byInterval = Map.groupBy(parts, ({ at }) => at);
    return {
      name,
      runs,
      failed: total(parts, ({ failed }) => failed),
      ...failedRunsOf(parts.map(({ sum }) => sum).toReversed()),
      p95Ms: durations.p95Ms(),
      judged,
      untraced: runs - total(parts, ({ traced }) => traced),
      ...((judged > 0 || runs === 0) && {
        ...readFigures(this.#tally.reads),
        siblings: Math.round(this.#tally.siblings),
        lostUpdates: this.lostUpdates,
      }),
      ...(this.writeSkews > 0 && { writeSkews: this.writeSkews }),
      ...(this.repeatedRequests > 0 && { repeatedRequests: this.repeatedRequests }),
      ...(this.isIncomplete && { incomplete: true }),
      series: Array.from({ length: runs === 0 ? 0 : intervals }, (_, at) => ({
        runs: total(byInterval.get(at) ?? [], (sum) => sum.runs),
        failed: total(byInterval.get(at) ?? [], ({ failed }) => failed),
      })),
    };
  }
}

type Rows = ReadonlyMap<string | undefined, Row>;

type RowsByKind = Readonly<Record<'dag' | 'function' | 'trigger', Rows>>;

/** The rows that count the run. */
const rowsOf = (rows: RowsByKind, run: RunRecord | undefined): readonly Row[] =>
  run === undefined || isTrial(run)
    ? []
    : [rows[run.program.kind].get(run.program.id), rows.trigger.get(run.trigger)].filter(
        (row) => row !== undefined,
      );

const rowsBy = (parts: readonly Part[], nameOf: (sum: TrafficSum) => string | undefined): Rows =>
  new Map(
    Map.groupBy(parts, ({ sum }) => nameOf(sum))
      .entries()
      .flatMap(([name, own]) => (name === undefined ? [] : [[name, new Row(own)] as const])),
  );

/** Yields after each key, the most updated first. A key is judged once for all rows. */
function* countLostUpdates(
  store: BlockStore,
  fromMs: number,
  rows: RowsByKind,
): Generator<undefined> {
  const all = Object.values(rows).flatMap((some) => [...some.values()]);
  const updates = all.flatMap((row) => row.updated.map(([key, puts]) => ({ key, puts, row })));
  const byKey = Map.groupBy(
    updates.toSorted((a, b) => b.puts - a.puts),
    ({ key }) => key,
  );
  const reader = new CommitReader(store);
  const isOver = deadline();
  for (const [keyText, updaters] of byKey) {
    const blocksAppends = searchDeadline();
    const search = { fromMs, isLate: () => isOver() || blocksAppends() };
    const found = isOver() ? undefined : updatesOfKey(store, JSON.parse(keyText), search, reader);
    for (const { row } of updaters) row.isIncomplete ||= found?.incomplete ?? true;
    if (found === undefined) continue;
    for (const { invocation } of found.updates.filter(({ isLost }) => isLost)) {
      for (const row of rowsOf(rows, reader.runOf(invocation)?.run)) {
        row.lostUpdates += 1;
        row.isIncomplete ||= found.incomplete;
      }
    }
    yield;
  }
}

/** Yields after each block that it had to read, the newest first. Returns whether it compared all runs. */
function* countWriteSkews(
  store: BlockStore,
  fromMs: number,
  rows: RowsByKind,
): Generator<undefined, boolean> {
  const finder = new SkewFinder(store);
  const isOver = deadline(COMPARING_MS);
  const marked = new Set<string>();
  let isComplete = true;
  const first = Math.max(store.oldest, store.openAt(fromMs - 1));
  for (let block = store.newest; block >= first; block -= 1) {
    const isKnown = finder.knows(block);
    if (!isKnown && isOver()) isComplete = false;
    else for (const { invocation } of finder.endingIn(block)) marked.add(invocation);
    if (!isKnown && isComplete) yield;
  }
  for (const { run } of store.findAll([...marked]).filter(({ block }) => block >= first))
    for (const row of rowsOf(rows, run)) row.writeSkews += 1;
  return isComplete;
}

/** A function's or DAG's calls and errors inside other runs, by the index of the interval. */
interface Calls {
  readonly calls: Map<string, number>;
  readonly errors: Map<string, number>;
  /** The run of each failed call that was seen, newest first. */
  readonly erringRuns: string[];
  isEstimated: boolean;
}

const noCalls = (): Calls => ({
  calls: new Map(),
  errors: new Map(),
  erringRuns: [],
  isEstimated: false,
});

/** The parts of a program whose calls its tally counts, with the names that the tally has for them. */
function calleesOf(program: Program, kind: DefinitionKind) {
  if (kind === 'dag')
    return program.subDags.map(({ id, name }) => ({ id, name: dagCallName(name) }));
  return program.functions.filter(({ id }) => program.kind === 'dag' || id !== program.id);
}

/** The calls inside the runs of other DAGs and functions, by the callee's id. */
function callsIn(rows: RowsByKind, kind: DefinitionKind): ReadonlyMap<string, Calls> {
  const byFunction = new Map<string, Calls>();
  for (const { parts } of [...rows.dag.values(), ...rows.function.values()]) {
    const weight = weightOf(parts);
    for (const { at, sum } of parts) {
      for (const { id, name } of calleesOf(sum.program, kind)) {
        const found = byFunction.get(id) ?? noCalls();
        byFunction.set(id, found);
        found.isEstimated ||= sum.judged < sum.runs;
        if (sum.judged === 0) continue;
        increase(found.calls, String(at), weight * (sum.tally.calls.get(name) ?? 0));
        // Errors come in bursts, so the seconds that are not judged yet are not taken to have any.
        increase(found.errors, String(at), sum.tally.errors.get(name) ?? 0);
        const room = FAILED_RUNS_MAX - found.erringRuns.length;
        found.erringRuns.push(...(sum.erringRuns.get(name) ?? []).slice(0, room));
      }
    }
  }
  return byFunction;
}

/** A function's row names the run of each of its failed calls in DAGs, or of a sample of those. */
export interface FunctionRow extends TrafficRow {
  readonly erringRuns?: readonly string[] | undefined;
}

function withCalls(row: TrafficRow, intervals: number, inDags = noCalls()): FunctionRow {
  const length = row.runs > 0 || inDags.calls.size > 0 ? intervals : 0;
  const series = Array.from({ length }, (_, at) => {
    const { runs = 0, failed = 0 } = row.series[at] ?? {};
    const calls = runs + Math.round(inDags.calls.get(String(at)) ?? 0);
    return { runs, failed, calls, errors: failed + Math.round(inDags.errors.get(String(at)) ?? 0) };
  });
  return {
    ...row,
    calls: series.reduce((all, { calls }) => all + calls, 0),
    errors: series.reduce((all, { errors }) => all + errors, 0),
    ...(inDags.erringRuns.length > 0 && { erringRuns: inDags.erringRuns }),
    ...(inDags.isEstimated && { estimated: true }),
    series,
  };
}

/** Yields after each piece of work, so that the thread can append blocks in between. */
export function* overviewFigures(
  store: BlockStore,
  query: OverviewQuery,
): Generator<undefined, TrafficOverview> {
  const { seconds, nowMs } = query;
  const intervalSeconds = Math.ceil(seconds / INTERVALS_MAX);
  const intervals = Math.ceil(seconds / intervalSeconds);
  const first = (Math.floor(nowMs / 1_000 / intervalSeconds) - intervals + 1) * intervalSeconds;
  const isLate = deadline();
  const parts: Part[] = [];
  for (let at = intervals - 1; at >= 0; at -= 1) {
    const interval = intervalOf(store, first + at * intervalSeconds, intervalSeconds);
    for (const sum of yield* interval.summarise(store, nowMs, isLate)) parts.push({ at, sum });
  }
  const rows = {
    dag: rowsBy(parts, ({ program }) => (program.kind === 'dag' ? program.id : undefined)),
    function: rowsBy(parts, ({ program }) => (program.kind === 'dag' ? undefined : program.id)),
    trigger: rowsBy(parts, ({ trigger }) => trigger),
  };
  yield* countLostUpdates(store, first * 1_000, rows);
  const areAllCompared = yield* countWriteSkews(store, first * 1_000, rows);
  for (const { run } of repeatersSince(store, first * 1_000))
    for (const row of rowsOf(rows, run)) row.repeatedRequests += 1;
  const [ofFunctions, ofDags] = [callsIn(rows, 'function'), callsIn(rows, 'dag')];
  const figuresOf = (name: string, row = new Row()) => row.figures(name, intervals);
  const forgottenMs = store.database.number('SELECT until_ms FROM dropped');
  return {
    seconds,
    intervalSeconds,
    from: new Date(first * 1_000).toISOString(),
    dags: query.dags.map(({ id, name }) => {
      const [row, inside] = [figuresOf(name, rows.dag.get(id)), ofDags.get(id)];
      return inside === undefined ? row : withCalls(row, intervals, { ...inside, erringRuns: [] });
    }),
    functions: query.functions.map(({ id, name }) =>
      withCalls(figuresOf(name, rows.function.get(id)), intervals, ofFunctions.get(id)),
    ),
    triggers: query.triggers.map((name) => figuresOf(name, rows.trigger.get(name))),
    ...(!areAllCompared && { writeSkewsIncomplete: true }),
    ...(first * 1_000 <= forgottenMs && { incomplete: true }),
  };
}
