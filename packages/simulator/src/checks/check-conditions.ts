/**
 * Checks conditional puts. Their keys are never deleted, so no tag comes twice.
 */
import type { PutEntry, SimHistory } from '../history/history.ts';
import type { Violation } from './violation.ts';

/** Checks that at most one of the puts with one tag succeeds. */
export function checkConditions(history: SimHistory): readonly Violation[] {
  const succeeded = history.filter(
    (entry): entry is PutEntry =>
      entry.kind === 'put' && entry.ifTag !== undefined && entry.failure === undefined,
  );
  const byTag = Map.groupBy(succeeded, ({ key, ifTag }) => `${ifTag} ${key}`);
  return [...byTag.values()].flatMap(([, second]) => {
    if (second === undefined) return [];
    const { key, ifTag } = second;
    return {
      kind: 'two-with-one-tag',
      key,
      sentence: `Two puts of ${key} with the tag "${ifTag}" succeeded`,
    };
  });
}
