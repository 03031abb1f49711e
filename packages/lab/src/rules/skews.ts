/**
 * Finds write skew and read skew: anomalies between the reads of one run and the commit of another.
 * Each function returns the operations involved, or `undefined`.
 */
import { coversVersion } from '@stormglass/contract';
import {
  agreesWith,
  changesRows,
  covers,
  type Operation,
  OUTSIDE,
  reads,
  readsFrom,
  shareSegment,
} from './causal-history.ts';

const hasWritten = (operations: ReadonlySet<Operation>, { run, key }: Operation): boolean =>
  operations
    .values()
    .some((operation) => operation.run === run && operation.key === key && !reads(operation));

/** The lists, and the reads that did not follow their own run's write of the key. */
const foreignReads = (history: readonly Operation[]): Operation[] =>
  history.filter(
    (one) => one.operation === 'list' || (reads(one) && !hasWritten(one.session, one)),
  );

/** The committed writes that no later write of their own session replaced in the same commit. */
function finalWrites(history: readonly Operation[]): Operation[] {
  const writes = history.filter(
    (one) => !reads(one) && one.run !== OUTSIDE && one.committedStep < Infinity,
  );
  return writes.filter(
    (write) =>
      !writes.some(
        ({ run, key, session, committedStep }) =>
          run === write.run &&
          key === write.key &&
          session.has(write) &&
          committedStep === write.committedStep,
      ),
  );
}

function misses(read: Operation, write: Operation): boolean {
  if (!covers(read, write.key) || readsFrom(read, write)) return false;
  // A list asks the store, so it misses only later commits, and of those only inserts and deletes.
  // A query also misses a key that moves into its range, or out of it.
  if (read.operation === 'list')
    return (
      write.committedStep > read.step &&
      (read.query === undefined ? !agreesWith(read, write) : changesRows(read, write)) &&
      !hasWritten(read.session, { ...read, key: write.key })
    );
  if (write.committedStep > read.step) return true;
  // A deleted key may have lost its version.
  if (write.operation === 'delete' && read.siblings.length === 0) return false;
  return !coversVersion(read.version, write.version);
}

/** A run may also write first, then list, and fail if it is not alone. So its commit depends on that list. */
const restsOn = (write: Operation, read: Operation, other: Operation): boolean =>
  write.session.has(read) ||
  (read.operation === 'list' &&
    read.run !== other.run &&
    read.run === write.run &&
    read.step <= write.committedStep);

/** Two writes, each made after a read that missed the other write. On one key this is a lost update. */
export function writeSkewOf(history: readonly Operation[]): Operation[] | undefined {
  const [candidates, writes] = [foreignReads(history), finalWrites(history)];
  const readBefore = (write: Operation, other: Operation) =>
    candidates.findLast(
      (read) =>
        covers(read, other.key) &&
        // A query must not hide the read of a row whose value it has missed.
        (read.query === undefined || changesRows(read, other)) &&
        restsOn(write, read, other) &&
        !other.session.has(read) &&
        // A function that asks for all siblings of the key it writes is built for concurrent writes.
        !(read.operation === 'all' && read.key === write.key),
    );
  const skews = writes.flatMap((first, index) =>
    writes.slice(index + 1).flatMap((second) => {
      const [firstRead, secondRead] = [readBefore(first, second), readBefore(second, first)];
      return firstRead && secondRead && misses(firstRead, second) && misses(secondRead, first)
        ? [[firstRead, first, secondRead, second]]
        : [];
    }),
  );
  return skews.find((skew) => skew.every(({ key }) => key === skew[0]?.key)) ?? skews[0];
}

/** Two reads of a run, of which one returned a write of another run and one missed a write of that commit. */
export function readSkewOf(history: readonly Operation[]): Operation[] | undefined {
  const [candidates, writes] = [foreignReads(history), finalWrites(history)];
  for (const seeing of candidates) {
    for (const seen of writes.filter(
      (write) => write.run !== seeing.run && readsFrom(seeing, write),
    )) {
      const others = writes.filter(
        ({ run, key, committedStep }) =>
          run === seen.run && key !== seen.key && committedStep === seen.committedStep,
      );
      for (const missed of others) {
        const missing = candidates.find(
          (read) => shareSegment(read, seeing) && misses(read, missed),
        );
        if (missing !== undefined) return [seen, missed, seeing, missing];
      }
    }
  }
  return undefined;
}
