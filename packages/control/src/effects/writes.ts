/**
 * Sorts the writes of one run into committed and dropped. Storage's merge events show which were committed.
 */
import {
  coversVersion,
  droppedWritesOf,
  isRepeatedMerge,
  type ReadRecord,
  type RecordOf,
  type VersionVector,
  type WriteEffect,
  type WriteRecord,
} from '@stormglass/contract';
import { hasRunFailed } from '../protocol/run-record.ts';
import {
  attemptOf,
  committedSegmentsOf,
  isDrop,
  newestAttemptsOf,
  type TracedRun,
} from './traced-run.ts';

type Merge = RecordOf<'storage.merged'>;
type Preview = WriteEffect['before'];

const isSame = (a: VersionVector, b: VersionVector): boolean =>
  coversVersion(a, b) && coversVersion(b, a);

const stateOf = ({ siblings, preview }: ReadRecord | Merge): Preview =>
  siblings === 0 ? null : preview;

/** The value that a write sets. Unknown for a merge, whose preview shows only the writer's contribution. */
function writtenBy({ operation, preview }: WriteRecord): Preview {
  if (operation === 'delete') return null;
  return operation === 'put' ? preview : undefined;
}

/** Finds the value that a merge has replaced, among all states that the trace has seen. */
function replacedValuesOf({ events, others, before }: TracedRun): (merge: Merge) => Preview {
  const states = new Map<string, Preview>();
  for (const event of [...others, ...events]) {
    if (event.kind !== 'cache.read' && event.kind !== 'storage.merged') continue;
    if (event.etag !== undefined) states.set(`${event.etag} ${event.key}`, stateOf(event));
  }
  const held = Map.groupBy(before, ({ key }) => key);
  return ({ key, relation, replaces, before: version = {}, amountBefore, lattice }) => {
    if (relation === 'new') return null;
    if (amountBefore !== undefined && (lattice === 'counter' || lattice === 'max'))
      return String(amountBefore);
    const state = states.get(`${replaces} ${key}`);
    return state === undefined
      ? held.get(key)?.find((one) => isSame(one.version, version))?.preview
      : state;
  };
}

export function writesOf(traced: TracedRun): { committed: WriteEffect[]; dropped: WriteEffect[] } {
  const { run, events, timeOf } = traced;
  const { id: invocation, isDryRun = false } = run;
  // List the writes of a rolled-back run as if the run had failed.
  const undone = droppedWritesOf(events.filter((event) => !isDrop(event)));
  const isUncommitted = isDryRun || hasRunFailed(run) || events.some(isDrop);
  const writes = events.filter((event) => event.kind === 'cache.write');
  const writesByKey = Map.groupBy(writes, ({ key }) => key);
  const merges = events.filter((event) => event.kind === 'storage.merged');
  const mergesByKey = Map.groupBy(merges, ({ key }) => key);
  const replacedBy = replacedValuesOf(traced);

  // A merge is repeated if its reply was lost, and the first one may then be missing from the trace.
  const isDistinct = (merge: Merge): boolean =>
    !isRepeatedMerge(merge) ||
    mergesByKey.get(merge.key)?.find(({ incoming }) => isSame(incoming, merge.incoming)) === merge;
  const committed = merges.filter(isDistinct).map((merge): WriteEffect => {
    const { key, incoming, relation } = merge;
    const write = writesByKey
      .get(key)
      ?.findLast((one) => coversVersion(incoming, one.version) && !undone.has(one));
    const isSuperseded = relation === 'dominated' && merge.lattice === undefined;
    const isOwnValue = isSuperseded || merge.values !== undefined;
    return {
      ...{ key, invocation, node: write?.node, version: incoming, at: timeOf(merge) },
      before: isSuperseded || isRepeatedMerge(merge) ? undefined : replacedBy(merge),
      after: isOwnValue ? write && writtenBy(write) : stateOf(merge),
      ...(isSuperseded && { isSuperseded }),
    };
  });

  const isNewest = newestAttemptsOf(traced);
  const segments = isDryRun ? 0 : committedSegmentsOf(traced);
  const isMerged = ({ key, version }: WriteRecord): boolean =>
    mergesByKey.get(key)?.some(({ incoming }) => coversVersion(incoming, version)) === true;
  const firstReads = new Map<string, ReadRecord>();
  for (const event of events.toReversed()) {
    if (event.kind === 'cache.read' && event.rule !== 'session/own-write')
      firstReads.set(`${attemptOf(event)} ${event.key}`, event);
  }
  const effectOf = (write: WriteRecord): WriteEffect => {
    const { key, node, version } = write;
    const read = firstReads.get(`${attemptOf(write)} ${key}`);
    // After a flush, the write would replace the flushed value, not the value that the run read.
    const isFlushed = writesByKey
      .get(key)
      ?.some((one) => one !== write && attemptOf(one) === attemptOf(write) && isMerged(one));
    const before = read === undefined || isFlushed === true ? undefined : stateOf(read);
    return { key, invocation, node, before, after: writtenBy(write), version, at: timeOf(write) };
  };

  // If the reply to a commit is lost, the next attempt gets that commit's answer and commits nothing.
  const merged = writes.filter(isMerged);
  const segmentsOf = (some: readonly WriteRecord[]) =>
    new Set(some.map(({ segment = 1 }) => segment));
  const voided = segmentsOf(merged).difference(segmentsOf(merged.filter(isNewest)));

  const dropped: WriteEffect[] = [];
  for (const ofKey of writesByKey.values()) {
    const current = ofKey.filter(isNewest);
    const kept = current.filter((write) => !undone.has(write));
    const unmerged = kept.filter((write) => !isMerged(write));
    // The commit is certain, although the trace lacks its merge.
    const certain = unmerged.findLast(
      ({ segment = 1 }) => segment <= segments && !voided.has(segment),
    );
    if (certain !== undefined && !mergesByKey.has(certain.key))
      committed.push({ ...effectOf(certain), before: undefined });
    const discarded = isUncommitted ? unmerged.filter(({ segment = 1 }) => segment > segments) : [];
    // Omit the write of a failed try if a later try of the same call wrote the key again.
    const lastTries = new Map(current.map((write) => [write.node, write]));
    const last = discarded.at(-1) ?? [...lastTries.values()].findLast((one) => undone.has(one));
    if (last === undefined) continue;
    const amounts = (discarded.length > 0 ? discarded : [last]).flatMap(({ added }) => added ?? []);
    const added = amounts.length === 0 ? undefined : amounts.reduce((sum, amount) => sum + amount);
    dropped.push({ ...effectOf(last), added });
  }
  return { committed, dropped };
}
