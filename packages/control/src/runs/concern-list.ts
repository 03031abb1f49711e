/**
 * Pure, idempotent changes to one run's list of concerns (docs/internals/runs.md#concerns).
 */
import { MARKED_CASES_MAX } from '@stormglass/runtime';
import type { Concern } from '../protocol/accepted-records.ts';

/** The `cause` of a `repeated-request` names its host. */
const isSameEntry = (a: Concern, b: Concern): boolean =>
  a.type === b.type && (a.type !== 'repeated-request' || a.cause === b.cause);

/**
 * @param hasLostCase a case was withdrawn from `before`, so its message may name a request that no longer
 * needs action
 */
function merged(before: Concern, added: Concern, hasLostCase: boolean): Concern {
  if (before.type !== 'repeated-request' || added.type !== 'repeated-request') return before;
  const known = new Set(before.cases);
  const newCases = added.cases.filter((one) => !known.has(one));
  if (newCases.length === 0)
    return hasLostCase
      ? { ...before, message: added.message, isAbandoned: added.isAbandoned }
      : before;
  return {
    ...added,
    // The node is part of the group's id.
    node: before.node,
    cases: [...known, ...newCases].slice(-MARKED_CASES_MAX),
    // If the entry was dismissed, notify again about the new case.
    isTold: before.isDismissed === true ? undefined : before.isTold,
  };
}

/**
 * Merges concerns into a list, which has one entry per type and host. A new case reopens its entry, and an
 * entry with no cases left is removed.
 * @param withdrawn the ids of cases that no longer need action
 */
export function withConcerns(
  before: readonly Concern[],
  added: readonly Concern[],
  withdrawn: readonly string[] = [],
): Concern[] {
  const gone = new Set(withdrawn);
  const list = before.map((concern) =>
    concern.type === 'repeated-request' && concern.cases.some((id) => gone.has(id))
      ? { ...concern, cases: concern.cases.filter((id) => !gone.has(id)) }
      : concern,
  );
  for (const concern of added) {
    const at = list.findIndex((other) => isSameEntry(other, concern));
    const known = list[at];
    if (known === undefined) list.push(concern);
    else list[at] = merged(known, concern, known !== before[at]);
  }
  return list.filter((concern) => concern.type !== 'repeated-request' || concern.cases.length > 0);
}
