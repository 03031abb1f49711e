/**
 * The one definition of a lost update between runs (docs/studio/history.md#lost-updates). An update is a put
 * that follows its run's read of the key. It is marked if it replaces or stands beside a write which that
 * read did not cover, and it is lost if the key's value does not descend from it.
 */
import { EXPIRY_WRITER, LWW_WRITER } from '@stormglass/core';
import { coversVersion, joinVersions, type VersionVector } from '../values/version-vector.ts';
import type { CommittedWrite, ReadBeforeWrite } from './committed-write.ts';

export const isUpdate = ({ operation, read }: CommittedWrite): boolean =>
  operation === 'put' && read !== undefined;

export interface UpdateVerdicts {
  /** By marked update, the newest write that it missed. */
  readonly missed: ReadonlyMap<CommittedWrite, CommittedWrite>;
  /** By lost update, the write that took its place. */
  readonly lost: ReadonlyMap<CommittedWrite, CommittedWrite>;
}

function isTimestamp(version: VersionVector): boolean {
  for (const writer in version) if (writer !== LWW_WRITER && writer !== EXPIRY_WRITER) return false;
  return LWW_WRITER in version;
}

const isLww = ({ version, operation }: CommittedWrite): boolean =>
  operation !== 'expiry' && isTimestamp(version);

/** Whether the read returned the write or a later one. */
export function hasSeenWrite(
  read: ReadBeforeWrite,
  { version, etag }: Pick<CommittedWrite, 'version' | 'etag'>,
): boolean {
  if (!coversVersion(read.version, version)) return false;
  // Two workers can issue the same timestamp, and then only the tags differ.
  const isTie = isTimestamp(read.version) && read.version[LWW_WRITER] === version[LWW_WRITER];
  return !isTie || read.siblings === 0 || etag === undefined || etag === read.etag;
}

/** Splits the writes where versions begin again: after a compaction, or once a tombstone is dropped. */
function comparableParts(writes: readonly CommittedWrite[]): readonly CommittedWrite[][] {
  const parts: CommittedWrite[][] = [[]];
  const stored = new Map<string, VersionVector>();
  for (const write of writes) {
    const { storage, before = {}, after } = write.merge;
    if (!coversVersion(before, stored.get(storage) ?? {})) {
      parts.push([]);
      stored.clear();
    }
    stored.set(storage, after);
    parts.at(-1)?.push(write);
  }
  return parts;
}

/** Adds a write for each state that a merge met and that the writes before it do not explain. */
function withUntraced(writes: readonly CommittedWrite[]): readonly CommittedWrite[] {
  const all: CommittedWrite[] = [];
  const etags = new Set<string | undefined>();
  let known: VersionVector = {};
  for (const write of writes) {
    const { storage, before, replaces: etag, isReplica } = write.merge;
    if (before !== undefined && isReplica !== true && !etags.has(etag)) {
      const merge = { storage, after: before, etag };
      const untraced = { invocation: undefined, version: before, etag, preview: undefined, merge };
      if (isTimestamp(before) || !coversVersion(known, before))
        all.push({ ...untraced, operation: 'unknown' });
    }
    all.push(write);
    etags.add(etag).add(write.etag).add(write.merge.etag);
    known = joinVersions(known, write.merge.after);
  }
  return all;
}

const wasStored = ({ merge }: CommittedWrite): number => Number(merge.etag !== merge.replaces);

/** The order of the commits, except that last-writer-wins orders its writes by their timestamps. */
function inEffectiveOrder(writes: readonly CommittedWrite[]): readonly CommittedWrite[] {
  const stretches: CommittedWrite[][] = [];
  for (const write of writes) {
    const stretch = stretches.at(-1);
    if (stretch?.[0] !== undefined && isLww(stretch[0]) && isLww(write)) stretch.push(write);
    else stretches.push([write]);
  }
  return stretches.flatMap((stretch) =>
    stretch.toSorted(
      (a, b) =>
        (a.version[LWW_WRITER] ?? 0) - (b.version[LWW_WRITER] ?? 0) || wasStored(a) - wasStored(b),
    ),
  );
}

function misses(put: CommittedWrite, read: ReadBeforeWrite, other: CommittedWrite): boolean {
  const { operation } = other;
  if (other.invocation === put.invocation || operation === 'expiry') return false;
  if (hasSeenWrite(read, other)) return false;
  // A lagging clock can order a write before one that it has read.
  if (other.read !== undefined && hasSeenWrite(other.read, put)) return false;
  // A deleted key may have lost its version, and an untraced write may have been a delete.
  const mayBeDelete = operation === 'unknown' && (put.merge.siblings ?? 0) < 2;
  if (read.siblings === 0 && (operation === 'delete' || mayBeDelete)) return false;
  // A vector that this storage node has not met may be from before a compaction.
  return isLww(other) || coversVersion(put.merge.before ?? {}, other.version);
}

const isRelated = (a: VersionVector, b: VersionVector): boolean =>
  coversVersion(a, b) || coversVersion(b, a);

/** The head whose value `cloud.get` returns after the last one's merge. */
function returnedOf(heads: readonly CommittedWrite[]): CommittedWrite | undefined {
  const last = heads.at(-1);
  const returned = last?.merge.returned;
  if (returned !== undefined)
    return heads.findLast(({ version }) => coversVersion(version, returned)) ?? last;
  return (
    heads.findLast(({ operation }) => operation !== 'delete' && operation !== 'expiry') ?? last
  );
}

/** The writes that a write builds on. A write that read nothing counts as made after the current value. */
function parentsOf(
  write: CommittedWrite,
  earlier: readonly CommittedWrite[],
  heads: readonly CommittedWrite[],
): readonly (CommittedWrite | undefined)[] {
  const { read, invocation } = write;
  if (read === undefined || !isUpdate(write)) return [returnedOf(heads)];
  if (read.allSiblings) return heads;
  const isSource = (candidate: CommittedWrite): boolean =>
    candidate.invocation === invocation ||
    (read.siblings === 0 && candidate.operation === 'delete' && heads.includes(candidate)) ||
    (hasSeenWrite(read, candidate) && isRelated(candidate.version, read.returned));
  return [earlier.findLast(isSource)];
}

function judgePart(
  writes: readonly CommittedWrite[],
  missed: Map<CommittedWrite, CommittedWrite>,
  lost: Map<CommittedWrite, CommittedWrite>,
): void {
  const earlier: CommittedWrite[] = [];
  const parents = new Map<CommittedWrite | undefined, readonly (CommittedWrite | undefined)[]>();
  /** The writes that no later one has replaced. */
  let heads: readonly CommittedWrite[] = [];
  for (const write of writes) {
    const { read } = write;
    if (read !== undefined && isUpdate(write) && !read.allSiblings) {
      const other = heads.findLast((head) => misses(write, read, head));
      if (other !== undefined) missed.set(write, other);
    }
    parents.set(write, parentsOf(write, earlier, heads));
    earlier.push(write);
    const isReplaced = (head: CommittedWrite): boolean =>
      coversVersion(write.version, head.version) ||
      (isLww(write) && isLww(head)) ||
      (write.operation === 'merge' && head.operation === 'merge');
    heads = [...heads.filter((head) => !isReplaced(head)), write];
  }
  let successor = returnedOf(heads);
  // A program that asks for all siblings will find those that it wrote.
  const kept = new Set([successor, ...heads.filter(({ read }) => read?.allSiblings === true)]);
  for (const write of writes.toReversed()) {
    if (kept.has(write)) {
      for (const parent of parents.get(write) ?? []) kept.add(parent);
      successor = write;
    } else if (isUpdate(write) && successor !== undefined) lost.set(write, successor);
  }
}

/** @param writes those of one key within one start of the server, in the order of their merges */
export function judgeUpdates(writes: readonly CommittedWrite[]): UpdateVerdicts {
  const missed = new Map<CommittedWrite, CommittedWrite>();
  const lost = new Map<CommittedWrite, CommittedWrite>();
  for (const part of comparableParts(writes))
    if (part.some(isUpdate)) judgePart(inEffectiveOrder(withUntraced(part)), missed, lost);
  return { missed, lost };
}
