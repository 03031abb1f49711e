/**
 * Merges the replies of all storage nodes to a scan into one ordered page. Both `GET /keys` and `cloud.list`
 * use this.
 */
import { compareTexts, type Key, localName, qualify, type SpaceId } from '@stormglass/core';

export interface KeyRange {
  readonly prefix: string;
  readonly after?: Key | undefined;
  readonly limit: number;
}

export interface ScannedKeys<Value> {
  /** Sorted by key. */
  readonly entries: readonly (readonly [Key, Value])[];
  /** False if more keys may follow; `entries` is not empty then. */
  readonly complete: boolean;
}

export const qualifyRange = (
  space: SpaceId | undefined,
  { prefix, after, limit }: KeyRange,
): KeyRange => ({
  prefix: qualify(space, prefix),
  after: after === undefined ? after : qualify(space, after),
  limit,
});

/**
 * Merges the replies into the reply that a single node with all these keys could have given. All keys must
 * belong to one space.
 */
export function mergeAnswers<Value>(
  answers: readonly ScannedKeys<Value>[],
  limit: number,
): ScannedKeys<Value> {
  // Stop at the earliest key where an incomplete reply ends, because that node's keys would be missing
  // beyond that point.
  const [end] = answers
    .flatMap(({ entries, complete }) => (complete ? [] : entries.slice(-1)))
    .map(([key]) => key)
    .toSorted(compareKeys);
  const entries = answers
    .flatMap((answer) => answer.entries)
    .filter(([key]) => end === undefined || compareKeys(key, end) <= 0)
    .toSorted(([a], [b]) => compareKeys(a, b));
  const complete = entries.length <= limit && end === undefined;
  return { entries: entries.slice(0, limit), complete };
}

const compareKeys = (a: Key, b: Key): number => compareTexts(localName(a), localName(b));

/** Like {@link mergeAnswers}, but returns the keys by their local names. */
export function pageOfAnswers<Value>(
  answers: readonly ScannedKeys<Value>[],
  limit: number,
): ScannedKeys<Value> {
  const { entries, complete } = mergeAnswers(answers, limit);
  return { entries: entries.map(([key, value]) => [localName(key), value]), complete };
}
