/**
 * Repeatable read: one version per key, absence included, along every path of an attempt's DAG, and
 * across the whole attempt if it committed. Attempts are judged separately.
 */
import type { ReadOperation, Version } from './history.ts';
import {
  isBefore,
  type IndexedAttempt,
  type IndexedHistory,
  type Op,
  isAfterOwnWrite,
} from './indexed-history.ts';
import { describeOp, violation, type Violation } from './violation.ts';

export function checkRepeatableRead(
  indexed: IndexedHistory,
  attempt: IndexedAttempt,
): readonly Violation[] {
  const found: Violation[] = [];
  const foreign = new Map<string, Op[]>();
  for (const read of attempt.operations) {
    if (read.isWrite || read.isExcluded || isAfterOwnWrite(indexed, read)) continue;
    const earlier = foreign.get(read.key);
    if (earlier === undefined) {
      foreign.set(read.key, [read]);
      continue;
    }
    const other = earlier.find(
      (one) => !isSameVersion(one, read) && isBound(indexed, attempt, one, read),
    );
    if (other !== undefined) found.push(changed(indexed, other, read));
    earlier.push(read);
  }
  return found;
}

function isBound(indexed: IndexedHistory, { status }: IndexedAttempt, a: Op, b: Op): boolean {
  return status === 'committed' || isBefore(indexed, a, b) || isBefore(indexed, b, a);
}

function changed(indexed: IndexedHistory, a: Op, b: Op): Violation {
  const isJoin = !isBefore(indexed, a, b) && !isBefore(indexed, b, a);
  return violation(
    isJoin ? 'join-conflict' : 'non-repeatable-read',
    `${describeOp(a)} and ${describeOp(b)} in one attempt`,
    [a, b],
  );
}

/** Compares the versions where both are recorded; else the values, which name their writes. */
function isSameVersion({ operation: a }: Op, { operation: b }: Op): boolean {
  if (a.kind === 'write' || b.kind === 'write') return true;
  return a.version === undefined || b.version === undefined
    ? valuesText(a) === valuesText(b)
    : versionText(a.version) === versionText(b.version);
}

const versionText = (version: Version): string =>
  Array.from(version, ([writer, count]) => `${writer} ${count}`)
    .toSorted()
    .join();

const valuesText = ({ values, state }: ReadOperation): string =>
  values?.toSorted().join('\n') ?? `${state}`;
