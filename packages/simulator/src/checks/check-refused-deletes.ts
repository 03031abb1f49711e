/**
 * Checks that no refused delete of a counter, set, map or maximum takes effect. The checkers cannot see that,
 * since such a delete is not a write in its capsule, and its version still covers the removed merges.
 */
import { type Capsule, epochOf, type Key, partsOf } from '@stormglass/core';
import type { SimHistory } from '../history/history.ts';
import type { Violation } from './violation.ts';

export const epochName = (key: Key, capsule: Capsule): string =>
  `${key} ${capsule.kind} ${epochOf(capsule)}`;

/** @param refused the attempts of which nothing may take effect, as `invocation.attempt` */
export function checkRefusedDeletes(
  history: SimHistory,
  refused: ReadonlySet<string>,
): readonly Violation[] {
  const deletes = history
    .filter((entry) => entry.kind === 'write-result')
    .filter(({ write, capsule }) => write.type === 'delete' && capsule.kind !== 'register');
  // Two deletes can begin the same epoch.
  const byEpoch = Map.groupBy(deletes, ({ key, capsule }) => epochName(key, capsule));
  return history.flatMap((entry) => {
    if (entry.kind !== 'held' || entry.capsule === 'absent') return [];
    const { place, key, capsule } = entry;
    return partsOf(capsule).flatMap((part) => {
      const attempts = byEpoch
        .get(epochName(key, part))
        ?.map((one) => `${one.invocation}.${one.attempt}`);
      if (attempts?.every((attempt) => refused.has(attempt)) !== true) return [];
      const sentence = `In the end ${place} has the delete of ${key} by ${attempts[0]}, which did not commit`;
      return [{ kind: 'resurrected', key, sentence }];
    });
  });
}
