/**
 * The index of a storage node's recorded answers, and the choice of those to evict. `main` has a budget to
 * itself. Each other space has a small one within a shared total, past which the largest space gives way.
 */
import { MAIN_SPACE, type SpaceId, spaceOf } from '@stormglass/core';
import {
  ALL_SPACES_ANSWERS_MAX,
  ANSWER_BYTES_MAX,
  ANSWERS_MAX,
  SPACE_ANSWERS_MAX,
} from '../../limits.ts';

export interface IndexEntry {
  readonly keptAtMs: number;
  readonly bytes: number;
}

interface Budget {
  readonly max: { readonly count: number; readonly bytes: number };
  /** By idempotency key, oldest first. */
  readonly entries: Map<string, IndexEntry>;
  bytes: number;
  /** Entries that were the oldest when they were collected, oldest last. Some may have gone since. */
  oldest: [string, IndexEntry][];
}

const emptyBudget = (max: Budget['max']): Budget => ({
  max,
  entries: new Map(),
  bytes: 0,
  oldest: [],
});

/** Collected in batches, because iterating from the start walks over the holes that evictions leave. */
const OLDEST_COUNT = 256;

function oldestOf(budget: Budget): [string, IndexEntry] | undefined {
  const { entries, oldest } = budget;
  oldest.length = oldest.findLastIndex(([key, entry]) => entries.get(key) === entry) + 1;
  if (oldest.length === 0)
    budget.oldest = entries.entries().take(OLDEST_COUNT).toArray().toReversed();
  return budget.oldest.at(-1);
}

/** Above 1 if the budget is exceeded. */
const usedShareOf = ({ max, entries, bytes }: Budget): number =>
  Math.max(entries.size / max.count, bytes / max.bytes);

export class AnswerIndex {
  readonly #main = emptyBudget({ count: ANSWERS_MAX, bytes: ANSWER_BYTES_MAX });
  readonly #allSpaces = emptyBudget(ALL_SPACES_ANSWERS_MAX);
  readonly #bySpace = new Map<SpaceId, Budget>();

  get(key: string): IndexEntry | undefined {
    return this.#main.entries.get(key) ?? this.#allSpaces.entries.get(key);
  }

  keysOf(space: SpaceId): readonly string[] {
    return [...(this.#bySpace.get(space)?.entries.keys() ?? [])];
  }

  add(key: string, entry: IndexEntry): void {
    this.remove(key);
    for (const budget of this.#budgetsOf(key)) {
      budget.entries.set(key, entry);
      budget.bytes += entry.bytes;
    }
  }

  remove(key: string): void {
    const entry = this.get(key);
    if (entry === undefined) return;
    for (const budget of this.#budgetsOf(key)) {
      budget.entries.delete(key);
      budget.bytes -= entry.bytes;
      if (budget.entries.size === 0) this.#bySpace.delete(spaceOf(key));
    }
  }

  /** Removes the entries that are expired or over a budget, but never `newest`. Returns their keys. */
  evict(newest: string, isExpired: (entry: IndexEntry) => boolean): readonly string[] {
    const evicted: string[] = [];
    const evictWhile = (budget: Budget, mustGo: typeof isExpired): void => {
      for (let oldest = oldestOf(budget); oldest !== undefined; oldest = oldestOf(budget)) {
        const [key, entry] = oldest;
        if (key === newest || !mustGo(entry)) return;
        this.remove(key);
        evicted.push(key);
      }
    };
    const [own] = this.#budgetsOf(newest);
    evictWhile(own, (entry) => usedShareOf(own) > 1 || isExpired(entry));
    evictWhile(this.#allSpaces, isExpired);
    const isOverTotal = (): boolean => usedShareOf(this.#allSpaces) > 1;
    if (!isOverTotal()) return evicted;
    const largestFirst = [...this.#bySpace.values()].toSorted(
      (a, b) => usedShareOf(b) - usedShareOf(a),
    );
    for (const budget of largestFirst) evictWhile(budget, isOverTotal);
    return evicted;
  }

  #budgetsOf(key: string): readonly [own: Budget, ...shared: Budget[]] {
    const space = spaceOf(key);
    if (space === MAIN_SPACE) return [this.#main];
    const own = this.#bySpace.get(space) ?? emptyBudget(SPACE_ANSWERS_MAX);
    this.#bySpace.set(space, own);
    return [own, this.#allSpaces];
  }
}
