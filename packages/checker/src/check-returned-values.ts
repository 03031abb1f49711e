/**
 * Checks the values returned to user code (`given`) against the versions read. A plain get returns one
 * sibling, preferring the session's own; a get of siblings returns all. The result is empty only if
 * deletes hide every value.
 */
import { checkMergedValue } from './check-merged-value.ts';
import { hasNoEffect } from './check-well-formed.ts';
import type { ReadOperation } from './history.ts';
import {
  isBefore,
  NO_ATTEMPT,
  type IndexedHistory,
  type Op,
  operationsAt,
} from './indexed-history.ts';
import { isDelete, isLaterStamp } from './replacement.ts';
import { describeOp, violation, type Violation } from './violation.ts';

export function checkReturnedValues(indexed: IndexedHistory): readonly Violation[] {
  const found: Violation[] = [];
  for (const read of indexed.operations) {
    const { operation } = read;
    if (operation.kind === 'write' || operation.given === undefined || read.isExcluded) continue;
    const shown = checkReturnedValue(indexed, read, operation);
    if (shown !== undefined) found.push(shown);
  }
  return found;
}

type ReturnedValue = NonNullable<ReadOperation['given']> | null;

function checkReturnedValue(
  indexed: IndexedHistory,
  read: Op,
  operation: ReadOperation,
): Violation | undefined {
  const given = operation.given ?? null;
  if (operation.values === undefined) return checkMergedValue(indexed, read, given);
  if (operation.isPick) return checkOrigin(indexed, read, given);
  const shown = operationsAt(indexed.operations, read.sources);
  if (typeof given !== 'string' && given !== null) {
    const all = shown.filter((one) => !isDelete(one)).map(textOf);
    if (isSameList(all, given)) return undefined;
    return wrong(indexed, read, given, `all of ${describeSiblings(all)}`);
  }
  const allowed = allowedOf(indexed, read, shown, operation).map(textOf);
  if (given === null ? allowed.length === 0 : allowed.includes(given)) return undefined;
  return wrong(indexed, read, given, allowed.length === 0 ? 'nothing' : describeSiblings(allowed));
}

/** The writes whose value a plain get may return: at most one if their ranks are known. */
function allowedOf(
  indexed: IndexedHistory,
  read: Op,
  shown: readonly Op[],
  { isBesideOwnDelete }: ReadOperation,
): readonly Op[] {
  const own = shown.filter((one) => isOwn(indexed, one, read));
  const isOwnFirst = isBesideOwnDelete ?? own.length > 0;
  const there = (isOwnFirst ? own : shown).filter((one) => !isDelete(one));
  const [first] = there;
  if (first === undefined || there.length === 1) return there;
  let best = first;
  for (const candidate of there) {
    const [rank, bestRank] = [rankOf(candidate), rankOf(best)];
    if (rank === undefined || bestRank === undefined) return there;
    if (isLaterStamp(rank, bestRank)) best = candidate;
  }
  return [best];
}

/** Whether the reader's attempt made the write earlier, in the same function or upstream. */
const isOwn = (indexed: IndexedHistory, write: Op, read: Op): boolean =>
  read.attempt !== NO_ATTEMPT && write.attempt === read.attempt && isBefore(indexed, write, read);

const rankOf = ({ operation }: Op) => (operation.kind === 'write' ? operation.rank : undefined);

/** The text that a get returns for this write. */
const textOf = ({ operation }: Op): string =>
  operation.kind === 'write' ? (operation.text ?? operation.value) : '';

function isSameList(some: readonly string[], others: readonly string[]): boolean {
  if (some.length !== others.length) return false;
  const sorted = others.toSorted();
  return some.toSorted().every((one, index) => one === sorted[index]);
}

const describeSiblings = (texts: readonly string[]): string => texts.join(' | ') || 'no siblings';

const describeReturned = (given: ReturnedValue): string =>
  given === null ? 'nothing' : typeof given === 'string' ? given : describeSiblings(given);

function wrong(
  indexed: IndexedHistory,
  read: Op,
  given: ReturnedValue,
  expected: string,
): Violation {
  const sentence = `${describeOp(read)} and was given ${describeReturned(given)}, where it is ${expected}`;
  return checkOrigin(indexed, read, given) ?? violation('wrong-value', sentence, [read]);
}

/** Reports a value that was never written to this key, or only by attempts without effect. */
function checkOrigin(
  indexed: IndexedHistory,
  read: Op,
  given: ReturnedValue,
): Violation | undefined {
  for (const text of given === null ? [] : typeof given === 'string' ? [given] : given) {
    const writers = (indexed.writesOfKey.get(read.key) ?? []).filter((one) => textOf(one) === text);
    if (writers.length === 0) {
      const sentence = `${describeOp(read)} and was given ${text}, which nobody wrote to ${read.key}`;
      return violation('thin-air', sentence, [read]);
    }
    const [first] = writers;
    if (first === undefined || hasNoEffect(indexed, read)) continue;
    if (writers.some((writer) => mayBeSeen(writer, read))) continue;
    const sentence = `${describeOp(read)} and was given ${text}, which never took effect: ${describeOp(first)}`;
    return violation('dirty-read', sentence, [first, read]);
  }
  return undefined;
}

const mayBeSeen = (write: Op, read: Op): boolean =>
  write.status !== 'failed' || (read.attempt !== NO_ATTEMPT && write.attempt === read.attempt);
