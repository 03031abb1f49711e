/**
 * The seconds of a DAG's traffic, summarised when somebody asks and remembered for all who ask later
 * (ADR 33).
 */
import { TRAFFIC_SECONDS_MAX } from '@stormglass/contract';
import { LRUCache } from 'lru-cache';
import type { BlockStore, EndedRun } from '../store/block-store.ts';
import { CommitReader } from '../marks/key-commits.ts';
import { repeatersSince } from '../marks/repeated-request-marks.ts';
import { codeOf } from '../marks/run-code.ts';
import { searchDeadline } from '../store/stored-events.ts';
import { FAILED_RUNS_MAX, TrafficSecond } from './traffic-second.ts';
import { isSelected, sampleSizeOf, type SelectedRuns, selectionName } from './traffic-selection.ts';
import { UpdateCounts, type UpdateFigures } from './traffic-updates.ts';

/** Rates are of this many whole seconds. */
export const RATE_SECONDS = 5;
const KEYS_REMEMBERED_MAX = 64;
const SELECTIONS_REMEMBERED_MAX = 32;
/** The summaries of a DAG are dropped when nobody has asked for this long. */
export const REMEMBERED_MS = 300_000;

export interface TrafficQuery extends SelectedRuns {
  /** The window's last second, since 1970. It may be the running one. */
  readonly last: number;
  readonly seconds: number;
  /** By the clock that closes blocks. All blocks closed until then have been appended. */
  readonly nowMs: number;
  /** The query comes again in a second, so it judges less, and leaves the rest for then. */
  readonly isRepeated: boolean;
  /** The second of the newest refused call, which is traffic too. */
  readonly lastRefused?: number | undefined;
}

/** The time for judging the events of earlier seconds, and as much again for the updates of keys. */
const JUDGING_MS = { once: 3_000, repeated: 250 };
/** This many of the newest seconds get their first judgement however late it is, or a verdict would lapse. */
const URGENT_SECONDS = 5;

interface Remembered {
  /** By second since 1970. */
  readonly seconds: Map<number, TrafficSecond>;
  /** By the key's JSON text. */
  readonly updates: LRUCache<string, UpdateCounts>;
  /** The second of the newest counted run in the blocks up to `block`, if one was found. */
  lastRun?: { readonly block: number; readonly second: number | undefined };
}
const rememberedByStore = new WeakMap<object, LRUCache<string, Remembered>>();

function rememberedOf(store: BlockStore, name: string): Remembered {
  const all =
    rememberedByStore.get(store.edition) ??
    new LRUCache({ max: SELECTIONS_REMEMBERED_MAX, ttl: REMEMBERED_MS, ttlAutopurge: true });
  rememberedByStore.set(store.edition, all);
  const remembered = all.get(name) ?? {
    seconds: new Map(),
    updates: new LRUCache({ max: KEYS_REMEMBERED_MAX }),
  };
  all.set(name, remembered);
  return remembered;
}

/** The blocks that were closed in this second since 1970. */
export const blocksClosedIn = (store: BlockStore, second: number): readonly number[] =>
  store.database
    .statement('SELECT id FROM blocks WHERE closed_ms >= ? AND closed_ms < ? ORDER BY id')
    .all(second * 1_000, (second + 1) * 1_000)
    .map(({ id }) => Number(id));

const isCounted = ({ run }: EndedRun, selected: SelectedRuns): boolean =>
  run.program.kind === (selected.kind ?? 'dag') &&
  run.program.id === selected.dag &&
  run.isDryRun !== true &&
  isSelected(codeOf(run), selected);

function runsOf(store: BlockStore, selected: SelectedRuns, second: number): readonly EndedRun[] {
  const { dag } = selected;
  const closed = blocksClosedIn(store, second);
  const [first] = closed;
  if (first === undefined) return [];
  const withDag = new Set(store.withTerm(dag, first, closed.at(-1)));
  const blocks = closed.filter((block) => withDag.has(block));
  return blocks
    .flatMap((block) => store.runsOf(block).map((run) => ({ run, block })))
    .filter((ended) => isCounted(ended, selected));
}

/** The first search for the last run opens at most this many blocks of the DAG's other runs. */
const LAST_RUN_BLOCKS_MAX = 2_000;

/** Yields after each block. A later search opens only the blocks that have come since. */
function* lastRunSecondOf(
  store: BlockStore,
  query: TrafficQuery,
): Generator<undefined, number | undefined> {
  const remembered = rememberedOf(store, selectionName(query));
  const { block: searched = 0, second: known } = remembered.lastRun ?? {};
  const { newest } = store;
  const first = Math.max(store.oldest, searched + 1);
  const blocks =
    first > newest ? [] : [...store.withTerm(query.dag, first).take(LAST_RUN_BLOCKS_MAX)];
  let second = known;
  for (const block of blocks) {
    if (block < store.oldest) break;
    if (store.runsOf(block).some((run) => isCounted({ run, block }, query))) {
      second = Math.floor(
        store.database.number('SELECT closed_ms FROM blocks WHERE id = ?', block) / 1_000,
      );
      break;
    }
    yield;
  }
  remembered.lastRun = { block: newest, second };
  return second;
}

/**
 * The query for `lastTraffic`. Its window begins where it did at the last run, so no run leaves it. Its end
 * moves on until the rates are zero, and `stoppedAt` is the last run's second from then on.
 */
export function* atLastTraffic(
  store: BlockStore,
  query: TrafficQuery,
): Generator<undefined, { readonly query: TrafficQuery; readonly stoppedAt?: number }> {
  const lastRun = yield* lastRunSecondOf(store, query);
  const active = Math.max(lastRun ?? Infinity, query.lastRefused ?? 0);
  if (active >= query.last) return { query };
  const last = Math.min(query.last, active + RATE_SECONDS + 1);
  const seconds = Math.min(TRAFFIC_SECONDS_MAX, query.seconds + last - active);
  return { query: { ...query, last, seconds }, ...(last < query.last && { stoppedAt: active }) };
}

/** One query's way through its seconds, in steps, so that blocks are appended in between. */
export class TrafficWindow {
  readonly query: TrafficQuery;
  readonly #store: BlockStore;
  readonly #remembered: Remembered;
  /** Newest first. Reaches back further than a window that is too short for the rates. */
  readonly #seconds: TrafficSecond[] = [];

  constructor(store: BlockStore, query: TrafficQuery) {
    this.query = query;
    this.#store = store;
    this.#remembered = rememberedOf(store, selectionName(query));
    for (const second of this.#remembered.seconds.keys())
      if (second < query.last - TRAFFIC_SECONDS_MAX) this.#remembered.seconds.delete(second);
  }

  /** The window, oldest first. */
  get seconds(): readonly TrafficSecond[] {
    return this.#seconds.slice(0, this.query.seconds).toReversed();
  }

  /** The newest whole seconds. */
  get recent(): readonly TrafficSecond[] {
    return this.#seconds.filter(({ second }) => this.#isOver(second)).slice(0, RATE_SECONDS);
  }

  /**
   * Yields after each piece of work. The records of all seconds are counted. Events are judged from the
   * newest second back, and when the time is up, the older seconds are left for a later query.
   */
  *summarise(): Generator<undefined> {
    const isLate = this.#deadline();
    const { query } = this;
    const { last, seconds, nowMs } = query;
    let failed = 0;
    for (let second = last; second > last - Math.max(seconds, RATE_SECONDS + 1); second -= 1) {
      const known = this.#remembered.seconds.get(second);
      const summary =
        known ?? new TrafficSecond(second, runsOf(this.#store, query, second), sampleSizeOf(query));
      if (this.#isOver(second)) this.#remembered.seconds.set(second, summary);
      this.#seconds.push(summary);
      if (failed >= FAILED_RUNS_MAX) summary.failedRuns = [];
      failed += summary.failed;
      const isUrgent = second > last - (summary.isAwaited ? URGENT_SECONDS : 2);
      const isJudged = summary.needsJudging(nowMs) && (isUrgent || !isLate());
      if (isJudged) summary.judge(this.#store, nowMs);
      if (isJudged || (known === undefined && summary.runs > 0)) yield;
    }
  }

  countRepeatedRequests(): number {
    const { last, seconds } = this.query;
    const marked = repeatersSince(this.#store, (last - seconds + 1) * 1_000);
    return marked.filter((ended) => isCounted(ended, this.query)).length;
  }

  /** Yields after each key. Returns the figures by the key's JSON text. */
  *countUpdates(
    keyTexts: readonly string[],
  ): Generator<undefined, ReadonlyMap<string, UpdateFigures>> {
    const { last, isRepeated } = this.query;
    const isLate = this.#deadline();
    const reader = new CommitReader(this.#store);
    // A key's writes before the first counted run may be many, and bury none of its updates.
    const sinceMs = Math.min(...this.seconds.map((second) => second.sinceMs));
    const window = this.seconds.filter(({ second }) => second >= Math.floor(sinceMs / 1_000) - 1);
    const figures = new Map<string, UpdateFigures>();
    for (const keyText of keyTexts) {
      const counts =
        this.#remembered.updates.get(keyText) ?? new UpdateCounts(this.query, JSON.parse(keyText));
      this.#remembered.updates.set(keyText, counts);
      counts.forgetBefore(last - TRAFFIC_SECONDS_MAX);
      const from = isRepeated ? counts.dueFrom(window) : (window[0]?.second ?? Infinity);
      const blocksAppends = searchDeadline();
      counts.judge(reader, { from, last }, () => isLate() || blocksAppends());
      const overdue = counts.overdueFrom(window.slice(-URGENT_SECONDS));
      counts.judge(reader, { from: overdue, last }, searchDeadline());
      figures.set(keyText, counts.figuresOf(window));
      if (!this.#isOver(last)) counts.forget(last);
      yield;
    }
    return figures;
  }

  #deadline(): () => boolean {
    const untilMs = performance.now() + JUDGING_MS[this.query.isRepeated ? 'repeated' : 'once'];
    return () => performance.now() > untilMs;
  }

  #isOver(second: number): boolean {
    return (second + 1) * 1_000 <= this.query.nowMs;
  }
}
