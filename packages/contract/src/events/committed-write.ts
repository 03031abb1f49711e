/**
 * A write that reached storage, put together from its merge and the events of its run.
 */
import { outerPathsOf } from '@stormglass/core';
import { coversVersion, joinVersions, type VersionVector } from '../values/version-vector.ts';
import { droppedWritesOf } from './dropped-writes.ts';
import type { EventRecord } from './runtime-event.ts';

type Of<Kind> = Extract<EventRecord, { kind: Kind }>;

/** The last read of a key on the path to a write, with the versions of the earlier ones joined in. */
export interface ReadBeforeWrite extends Pick<
  Of<'cache.read'>,
  'seq' | 'node' | 'version' | 'etag' | 'preview' | 'siblings'
> {
  /** The version of the sibling that `cloud.get` returned. */
  readonly returned: VersionVector;
  /** One of the reads was `cloud.siblings`. */
  readonly allSiblings: boolean;
}

export interface CommittedWrite {
  readonly invocation: string | undefined;
  readonly version: VersionVector;
  /** `undefined` if the stored event has none. Such a write changed nothing. */
  readonly etag: string | undefined;
  readonly preview: string | undefined;
  /** `unknown` for an untraced write, which shows only in the state that the next write met. */
  readonly operation: Of<'cache.write'>['operation'] | 'expiry' | 'unknown';
  /** The `cache.write`, if it is among the events. */
  readonly event?: Pick<Of<'cache.write'>, 'seq' | 'node' | 'worker' | 'attempt'> | undefined;
  /** `undefined` for a blind write. */
  readonly read?: ReadBeforeWrite | undefined;
  readonly merge: Pick<
    Of<'storage.merged'>,
    'storage' | 'before' | 'replaces' | 'after' | 'etag' | 'siblings' | 'isReplica'
  > & {
    /** The version of the sibling that `cloud.get` returns after the merge, if there are several. */
    readonly returned?: VersionVector | undefined;
  };
}

/**
 * The earlier events of the write's attempt: at its call, at the calls that it is nested in, and at the
 * nodes upstream of these, with all their nested calls. The other items of its list are not on the path.
 */
export function eventsOnPathTo(
  write: Of<'cache.write'>,
  events: readonly EventRecord[],
): readonly EventRecord[] {
  const earlier = events
    .slice(0, events.indexOf(write))
    .filter((event) => 'attempt' in event && event.attempt === write.attempt);
  const triggers = earlier.filter((one) => one.kind === 'function.triggered');
  const own = new Set([write.node, ...outerPathsOf(write.node ?? '')]);
  const path = new Set(own);
  for (const node of path) for (const { from, to } of triggers) if (to === node) path.add(from);
  const upstream = path.difference(own);
  return earlier.filter((event) => {
    const node = 'node' in event ? event.node : undefined;
    return path.has(node) || outerPathsOf(node ?? '').some((outer) => upstream.has(outer));
  });
}

function readBefore(
  write: Of<'cache.write'>,
  events: readonly EventRecord[],
): ReadBeforeWrite | undefined {
  const reads = eventsOnPathTo(write, events)
    .filter((one) => one.kind === 'cache.read')
    .filter(({ key, rule }) => key === write.key && rule !== 'session/own-write');
  const version = reads.reduce<VersionVector>(
    (all, earlierRead) => joinVersions(all, earlierRead.version),
    {},
  );
  const read =
    reads.findLast((earlierRead) => coversVersion(earlierRead.version, version)) ?? reads.at(-1);
  if (read === undefined) return undefined;
  const { seq, node, etag, preview, siblings, values } = read;
  const returned = values?.[0]?.version ?? read.version;
  const allSiblings = reads.some((earlierRead) => earlierRead.allSiblings === true);
  return { seq, node, version, etag, preview, siblings, returned, allSiblings };
}

function operationOf({ expired, siblings, lattice }: Of<'storage.merged'>) {
  if (expired === true) return 'expiry';
  if (siblings === 0) return 'delete';
  return lattice === undefined ? 'put' : 'merge';
}

/** @param events the reads, writes, drops and triggers of the merge's run, in the order of the log */
export function committedWriteOf(
  merged: Of<'storage.merged'>,
  events: readonly EventRecord[],
): CommittedWrite {
  const { key, invocation, incoming, storage, before, replaces, after, etag, siblings } = merged;
  const dropped = droppedWritesOf([...events, merged]);
  const writes = events
    .filter((event) => event.kind === 'cache.write')
    .filter(
      (event) => event.key === key && coversVersion(incoming, event.version) && !dropped.has(event),
    );
  // Parallel branches commit the join of their writes, which equals none of them.
  const write = writes.findLast(({ version }) => coversVersion(version, incoming)) ?? writes.at(-1);
  const own = merged.values?.find(
    ({ version }) => coversVersion(version, incoming) && coversVersion(incoming, version),
  );
  const isShown = etag !== replaces && merged.values === undefined;
  const { isReplica } = merged;
  const returned = merged.values?.[0]?.version;
  return {
    invocation,
    version: incoming,
    etag: merged.incomingEtag ?? (merged.relation === 'dominated' ? undefined : etag),
    preview: write?.preview ?? (isShown ? merged.preview : own?.preview),
    operation: write?.operation ?? operationOf(merged),
    event: write && {
      seq: write.seq,
      node: write.node,
      worker: write.worker,
      attempt: write.attempt,
    },
    read: write && readBefore(write, events),
    merge: { storage, before, replaces, after, etag, siblings, isReplica, returned },
  };
}

/** Whether the merge repeats an earlier one, whose reply was lost. */
export const isRepeatedMerge = (merged: Of<'storage.merged'>): boolean =>
  merged.relation === 'equal' &&
  merged.etag === merged.replaces &&
  merged.incomingEtag === undefined;

/** The committed writes among the events of any number of runs, by key. */
export function committedWritesOf(
  events: readonly EventRecord[],
): ReadonlyMap<string, readonly CommittedWrite[]> {
  const byRun = Map.groupBy(events, (event) =>
    'invocation' in event ? event.invocation : undefined,
  );
  const merges = events
    .filter((event) => event.kind === 'storage.merged')
    .filter((merged) => !isRepeatedMerge(merged));
  return new Map(
    Array.from(
      Map.groupBy(merges, ({ key }) => key),
      ([key, ofKey]) => [
        key,
        ofKey.map((merged) => committedWriteOf(merged, byRun.get(merged.invocation) ?? [])),
      ],
    ),
  );
}
