/**
 * The seconds of a DAG's traffic, summarised when somebody asks and remembered for all who ask later
 * (ADR 33).
 */
import { TRAFFIC_SECONDS_MAX } from '@stormglass/contract';
import { LRUCache } from 'lru-cache';
import type { BlockStore } from './block-store.ts';
import { TrafficSecond } from './traffic-second.ts';

/** Rates are of this many whole seconds. */
export const RATE_SECONDS = 5;
const DAGS_REMEMBERED_MAX = 16;
/** The summaries of a DAG are dropped when nobody has asked for this long. */
const REMEMBERED_MS = 300_000;

export interface TrafficQuery {
  /** The DAG's id. */
  readonly dag: string;
  /** The window's last second, since 1970. It may be the running one. */
  readonly last: number;
  readonly seconds: number;
  /** By the clock that closes blocks. All blocks closed until then have been appended. */
  readonly nowMs: number;
}

type Seconds = Map<number, TrafficSecond>;
const rememberedByStore = new WeakMap<BlockStore, LRUCache<string, Seconds>>();

function rememberedOf(store: BlockStore, dag: string): Seconds {
  const dags =
    rememberedByStore.get(store) ??
    new LRUCache({ max: DAGS_REMEMBERED_MAX, ttl: REMEMBERED_MS, ttlAutopurge: true });
  rememberedByStore.set(store, dags);
  const seconds = dags.get(dag) ?? new Map();
  dags.set(dag, seconds);
  return seconds;
}

function blocksOf(store: BlockStore, dag: string, second: number): readonly number[] {
  const closed = store.database
    .statement('SELECT id FROM blocks WHERE closed_ms >= ? AND closed_ms < ? ORDER BY id')
    .all(second * 1_000, (second + 1) * 1_000)
    .map(({ id }) => Number(id));
  const [first] = closed;
  if (first === undefined) return [];
  const withDag = new Set(store.withTerm(dag, first, closed.at(-1)));
  return closed.filter((block) => withDag.has(block));
}

/** One query's way through its seconds, in steps, so that blocks are appended in between. */
export class TrafficWindow {
  readonly query: TrafficQuery;
  readonly #store: BlockStore;
  readonly #remembered: Seconds;
  /** Newest first. Reaches back further than a window that is too short for the rates. */
  readonly #seconds: TrafficSecond[] = [];

  constructor(store: BlockStore, query: TrafficQuery) {
    this.query = query;
    this.#store = store;
    this.#remembered = rememberedOf(store, query.dag);
    for (const second of this.#remembered.keys())
      if (second < query.last - TRAFFIC_SECONDS_MAX) this.#remembered.delete(second);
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
   * newest second back, and once `isLate`, the older seconds are left for a later query.
   */
  *summarise(isLate: () => boolean): Generator<undefined> {
    const { dag, last, seconds, nowMs } = this.query;
    for (let second = last; second > last - Math.max(seconds, RATE_SECONDS + 1); second -= 1) {
      const known = this.#remembered.get(second);
      const summary =
        known ?? new TrafficSecond(this.#store, dag, second, blocksOf(this.#store, dag, second));
      if (this.#isOver(second)) this.#remembered.set(second, summary);
      this.#seconds.push(summary);
      const isJudged = summary.needsJudging(nowMs) && (second > last - 2 || !isLate());
      if (isJudged) summary.judge(this.#store, nowMs);
      if (isJudged || (known === undefined && summary.runs > 0)) yield;
    }
  }

  #isOver(second: number): boolean {
    return (second + 1) * 1_000 <= this.query.nowMs;
  }
}
