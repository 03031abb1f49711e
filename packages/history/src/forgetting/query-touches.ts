/**
 * Finds the queries and counts that hold values of the keys that are to be forgotten. Such a call need not
 * read any of the keys, but its trace has its `where` and its cursor.
 */
import type { EventRecord, KeyState } from '@stormglass/contract';
import { jsonOrNothing } from '@stormglass/control';
import {
  type Bounds,
  isBounds,
  isInRange,
  type Key,
  type KeyIndex,
  keyIndexOf,
  keyOfPosition,
  parseQuery,
  type Position,
  positionOfCursor,
  positionOfValue,
  type Query,
  rangeOfQuery,
} from '@stormglass/core';

/** The positions that the keys have in an index, as they are stored. */
export interface IndexRows extends KeyIndex {
  readonly positions: readonly Position[];
}

const nameOf = (index: KeyIndex): string => JSON.stringify(keyIndexOf(index));

/** A bound may be the very value, as in a page that begins after it. */
const closed = ({ gt, gte = gt, lt, lte = lt }: Bounds): Bounds => ({
  ...(gte !== undefined && { gte }),
  ...(lte !== undefined && { lte }),
});

const withClosedBounds = (where: Query['where']): Query['where'] =>
  Object.fromEntries(
    Object.entries(where).map(([field, one]) => [field, isBounds(one) ? closed(one) : one]),
  );

function firstFrom(sorted: readonly Position[], from: Position): Position | undefined {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((sorted[middle] ?? '') < from) low = middle + 1;
    else high = middle;
  }
  return sorted[low];
}

/** Note all values of the keys first, and ask about the queries then. */
export class QueryTouches {
  readonly #isChosen: (key: Key) => boolean;
  readonly #stored: readonly IndexRows[];
  /** JSON texts, by key. */
  readonly #values = new Map<Key, Set<string>>();
  /** Sorted, by the definition of an index, which may have been deleted since. */
  readonly #positions = new Map<string, readonly Position[]>();

  constructor(isChosen: (key: Key) => boolean, stored: readonly IndexRows[]) {
    this.#isChosen = isChosen;
    this.#stored = stored;
  }

  /** @param text JSON; a preview that was cut is passed over */
  noteValue(key: Key, text: string | undefined): void {
    if (text === undefined || jsonOrNothing(text) === undefined) return;
    this.#values.set(key, (this.#values.get(key) ?? new Set<string>()).add(text));
  }

  noteState(state: KeyState): void {
    for (const { value } of state.siblings ?? [state])
      this.noteValue(state.key, JSON.stringify(value));
  }

  /** Whether the cursor stands at one of the keys, or a version of one meets all of a `where` on fields. */
  holdsValue({
    index,
    indexed,
    where,
    order,
    cursor,
  }: Extract<EventRecord, { kind: 'keys.queried' }>): boolean {
    const query = parseQuery('query', { index, where, order });
    // Without an index, a query has only names of keys.
    if (indexed === undefined || !query.ok) return false;
    const asked = rangeOfQuery(indexed, query.value);
    const last =
      asked.ok && cursor !== undefined ? positionOfCursor(asked.value, cursor) : undefined;
    if (last !== undefined && this.#isChosen(keyOfPosition(indexed, last))) return true;
    if (Object.keys(where).length === 0) return false;
    const range = rangeOfQuery(indexed, { index, where: withClosedBounds(query.value.where) });
    if (!range.ok) return false;
    const { prefix, from = prefix } = range.value;
    return isInRange(range.value, firstFrom(this.#positionsIn(indexed), from));
  }

  #positionsIn(index: KeyIndex): readonly Position[] {
    const name = nameOf(index);
    const positions =
      this.#positions.get(name) ??
      [
        ...this.#stored.flatMap((one) => (nameOf(one) === name ? one.positions : [])),
        ...[...this.#values].flatMap(([key, texts]) =>
          [...texts].flatMap((text) => positionOfValue(index, key, text) ?? []),
        ),
      ].toSorted();
    this.#positions.set(name, positions);
    return positions;
  }
}
