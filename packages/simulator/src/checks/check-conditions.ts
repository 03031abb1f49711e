/**
 * Checks conditional puts. A put replaces the value that its tag names, so no tag comes twice. Only absence
 * returns, after a delete or an expiry.
 */
import type { Key } from '@stormglass/core';
import type { PutEntry, SimHistory } from '../history/history.ts';
import { isLasting } from './key-generation.ts';
import type { Violation } from './violation.ts';

/** Checks that at most one of the puts with one tag succeeds. */
export function checkConditions(history: SimHistory): readonly Violation[] {
  const succeeded = history.filter(
    (entry): entry is PutEntry =>
      entry.kind === 'put' && entry.ifTag !== undefined && entry.failure === undefined,
  );
  const byTag = Map.groupBy(succeeded, ({ key, ifTag }) => `${ifTag} ${key}`);
  return [...byTag.values()].flatMap((puts) => {
    const [, second] = puts;
    if (second === undefined) return [];
    const { key, ifTag } = second;
    if (ifTag === '' && puts.length <= 1 + removalsOf(history, key)) return [];
    return {
      kind: 'two-with-one-tag',
      key,
      sentence: `Two puts of ${key} with the tag "${ifTag}" succeeded`,
    };
  });
}

/** The number of the key's deletes and expiring puts. */
const removalsOf = (history: SimHistory, key: Key): number =>
  history.filter((entry) =>
    entry.kind === 'asked'
      ? entry.write?.key === key && entry.write.value === null
      : entry.kind === 'write-result' && entry.key === key && !isLasting(entry.capsule),
  ).length;
