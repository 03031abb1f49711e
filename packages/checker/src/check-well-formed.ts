/**
 * Rules for every level: no thin-air values, no reads of failed or uncommitted writes, and no dangling
 * ids in the record.
 */
import { isBefore, NO_ATTEMPT, type IndexedHistory, type Op } from './indexed-history.ts';
import { canReplace } from './replacement.ts';
import { describeOp, violation, type Violation } from './violation.ts';

export function checkWellFormed(indexed: IndexedHistory): readonly Violation[] {
  const found: Violation[] = [...badNames(indexed)];
  for (const write of indexed.repeated) {
    found.push(
      violation('repeated-value', `${describeOp(write)}, as another write did before`, [write]),
    );
  }
  for (const thinAir of thinAirOf(indexed)) found.push(thinAir);
  for (const read of indexed.operations) {
    for (const source of read.sources) {
      const write = indexed.operations[source];
      if (write !== undefined) found.push(...badSource(indexed, read, write));
    }
  }
  return found;
}

export function cycleViolation(cycle: readonly Op[]): Violation {
  const path = cycle.map(describeOp).join(' → ');
  return violation('cyclic-order', `Operations precede themselves: ${path}`, cycle);
}

function badSource(indexed: IndexedHistory, read: Op, write: Op): readonly Violation[] {
  const both = [write, read];
  if (write.session === read.session && write.index > read.index) {
    return [violation('future-read', `${describeOp(read)} before ${describeOp(write)}`, both)];
  }
  if (write.attempt !== NO_ATTEMPT && write.attempt === read.attempt) {
    return isBefore(indexed, read, write)
      ? [violation('future-read', `${describeOp(read)} before ${describeOp(write)}`, both)]
      : [];
  }
  if (write.status === 'failed') {
    if (hasNoEffect(indexed, read)) return [];
    const name = write.attempt === NO_ATTEMPT ? 'failed-read' : 'dirty-read';
    return [violation(name, `${describeOp(read)}, of a write that did not take effect`, both)];
  }
  const later = replacedBeforeCommit(indexed, write);
  return later === undefined
    ? []
    : [
        violation(
          'intermediate-read',
          `${describeOp(read)}, and ${describeOp(later)} before it committed`,
          both,
        ),
      ];
}

/** Whether the read belongs to an attempt that is not known to have committed. */
export const hasNoEffect = ({ attempts }: IndexedHistory, read: Op): boolean => {
  const attempt = attempts[read.attempt];
  return attempt !== undefined && attempt.status !== 'committed';
};

/** An attempt commits once: of several puts in a row only the last one can be seen from outside. */
function replacedBeforeCommit(indexed: IndexedHistory, write: Op): Op | undefined {
  if (write.attempt === NO_ATTEMPT || write.operation.status !== undefined) return undefined;
  return indexed.attempts[write.attempt]?.operations.find(
    (other) =>
      other.isWrite &&
      other.key === write.key &&
      canReplace(other) &&
      canReplace(write) &&
      isBefore(indexed, write, other),
  );
}

function badNames({ history, sessions, invocations }: IndexedHistory): readonly Violation[] {
  const found: Violation[] = [];
  const seen = new Set<string>();
  for (const { session, attempt } of sessions) {
    if (seen.has(session.id)) {
      found.push(violation('bad-record', `Two sessions are called ${session.id}`));
    }
    seen.add(session.id);
    if (session.kind === 'function' && attempt === NO_ATTEMPT) {
      const { id, invocation, attempt: number } = session;
      const sentence = `${id} belongs to attempt ${number} of ${invocation}, which is not recorded`;
      found.push(violation('bad-record', sentence));
    }
  }
  for (const { id, continues } of history.invocations) {
    if (continues !== undefined && !invocations.has(continues)) {
      found.push(violation('bad-record', `${id} continues ${continues}, which is not recorded`));
    }
  }
  if (invocations.size < history.invocations.length) {
    found.push(violation('bad-record', 'Two invocations have the same id'));
  }
  return found;
}

export function thinAirOf({ thinAir }: IndexedHistory): readonly Violation[] {
  return thinAir.map(({ read, value }) =>
    violation('thin-air', `${describeOp(read)}, and nobody wrote ${value} to ${read.key}`, [read]),
  );
}
