/**
 * A writer that has read a version must stamp above it, whatever its wall clock says (S11 in
 * docs/internals/scenarios.md).
 */
import { isBefore, type IndexedAttempt, type IndexedHistory, type Op } from './indexed-history.ts';
import { isLaterStamp } from './replacement.ts';
import { describeOp, violation, type Violation } from './violation.ts';

export function checkStamps(
  indexed: IndexedHistory,
  { operations, level }: IndexedAttempt,
): readonly Violation[] {
  const found: Violation[] = [];
  for (const later of operations) {
    if (!later.isWrite || stampOf(later) === undefined) continue;
    for (const other of operations) {
      if (other.key !== later.key || !isBefore(indexed, other, later)) continue;
      // At lww a session passes on its writes, but not its reads.
      if (level === 'lww' && !other.isWrite && other.session !== later.session) continue;
      for (const id of other.isWrite ? [other.id] : other.sources) {
        const earlier = indexed.operations[id];
        if (earlier === undefined || !isInverted(earlier, later)) continue;
        const sentence = `${describeOp(later)} with a stamp not above that of ${describeOp(earlier)}`;
        found.push(violation('clock-inversion', sentence, [earlier, later]));
      }
    }
  }
  return found;
}

export function isInverted(earlier: Op, later: Op): boolean {
  const before = stampOf(earlier);
  const after = stampOf(later);
  return before !== undefined && after !== undefined && !isLaterStamp(after, before);
}

function stampOf({ operation }: Op) {
  return operation.kind === 'write' ? operation.stamp : undefined;
}
