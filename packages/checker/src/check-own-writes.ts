/**
 * Read-your-writes within one attempt: a session sees its writes before they commit.
 */
import {
  isBefore,
  type IndexedAttempt,
  type IndexedHistory,
  type Op,
  operationsAt,
} from './indexed-history.ts';
import { canReplace, type Replacement } from './replacement.ts';
import { describeOp, violation, type Violation } from './violation.ts';

export function checkOwnWrites(
  indexed: IndexedHistory,
  replacement: Replacement,
  attempt: IndexedAttempt,
): readonly Violation[] {
  const found: Violation[] = [];
  const writes = attempt.operations.filter(({ isWrite }) => isWrite);
  if (writes.length === 0) return found;
  for (const read of attempt.operations) {
    if (read.operation.kind === 'write' || read.operation.values === undefined || read.isExcluded)
      continue;
    for (const write of lastWrites(indexed, writes, read)) {
      if (isKept({ indexed, replacement, read, write })) continue;
      found.push(
        violation('own-write-lost', `${describeOp(read)} after ${describeOp(write)}`, [
          write,
          read,
        ]),
      );
    }
  }
  return found;
}

/** The attempt's writes before the read, except those that it had already replaced. */
function lastWrites(indexed: IndexedHistory, writes: readonly Op[], read: Op): readonly Op[] {
  const before = writes.filter((write) => write.key === read.key && isBefore(indexed, write, read));
  return before.filter(
    (write) => !before.some((other) => canReplace(other) && isBefore(indexed, write, other)),
  );
}

function isKept(of: {
  readonly indexed: IndexedHistory;
  readonly replacement: Replacement;
  readonly read: Op;
  readonly write: Op;
}): boolean {
  const { indexed, replacement, read, write } = of;
  if (read.sources.includes(write.id)) return true;
  const { operation } = write;
  const isExact = read.operation.kind === 'read' && read.operation.version !== undefined;
  // Without versions, a tombstone shows only through the values that it hides.
  if (operation.kind === 'write' && operation.effect.kind === 'delete' && !isExact) {
    return !read.sources.some((id) => isReplaced(of, indexed.operations[id]));
  }
  const shown = operationsAt(indexed.operations, read.sources);
  if (shown.some((one) => replacement.replaces(one, write))) return true;
  if (read.sources.length === 0 && isHiddenByDelete(indexed, read, write)) return true;
  // The returned value may be a sibling, or a later write in LWW order.
  if (read.isComplete && !shown.some((one) => mayStandAlone(indexed, one, write))) return false;
  return shown.some((one) => !isReplaced(of, one));
}

function isReplaced(
  { replacement, write }: { readonly replacement: Replacement; readonly write: Op },
  op: Op | undefined,
): boolean {
  return op !== undefined && replacement.replaces(write, op);
}

/**
 * Under LWW order a later delete may hide the write: one from a parallel branch or, at lww, from any
 * session.
 */
function isHiddenByDelete(indexed: IndexedHistory, read: Op, write: Op): boolean {
  const level = indexed.sessions[read.session]?.level;
  if (level !== 'lww' && level !== 'repeatable-read') return false;
  return (indexed.writesOfKey.get(read.key) ?? []).some(
    (other) =>
      other.operation.kind === 'write' &&
      other.operation.effect.kind === 'delete' &&
      (level === 'lww' || other.attempt === write.attempt) &&
      !isBefore(indexed, other, write) &&
      !isBefore(indexed, read, other),
  );
}

/** LWW writes have no siblings: the later one wins. At repeatable-read both must be of one attempt. */
function mayStandAlone({ sessions }: IndexedHistory, op: Op, write: Op): boolean {
  const level = sessions[write.session]?.level;
  return level === 'lww' || (level === 'repeatable-read' && op.attempt === write.attempt);
}
