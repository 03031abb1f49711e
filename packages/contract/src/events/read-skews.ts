/**
 * Read skew in a recorded run (docs/studio/history.md#read-skew): it read one write of another run's commit,
 * and missed another write of that commit.
 */
import { compareVersions } from '../values/version-vector.ts';
import type { EventRecord } from './runtime-event.ts';
import { misses } from './write-skews.ts';

type Read = Extract<EventRecord, { kind: 'cache.read' }>;
type Merge = Extract<EventRecord, { kind: 'storage.merged' }>;

/** A preview of this length may have been cut. */
const PREVIEW_LENGTH_MAX = 200;

/** The last read of each key in one attempt. A function that reads a key again acts on the newer value. */
export const lastReadsOf = (events: readonly EventRecord[], attempt: number): Map<string, Read> =>
  new Map(
    events
      .filter((event) => event.kind === 'cache.read')
      .filter((read) => read.attempt === attempt && read.rule !== 'session/own-write')
      .map((read) => [read.key, read]),
  );

/** Whether the read returned this merge's write, and not a later one. */
export const isReadOf = ({ version }: Read, { incoming, after, relation }: Merge): boolean =>
  compareVersions(version, incoming) === 'same' ||
  (relation === 'concurrent' && compareVersions(version, after) === 'same');

const hasSameValue = ({ preview }: Read, merge: Merge): boolean =>
  preview !== undefined && preview.length < PREVIEW_LENGTH_MAX && preview === merge.preview;

/** The first key whose write in this commit the reads have missed, unless it left the value as it was. */
export const missedKeyOf = (
  reads: ReadonlyMap<string, Read>,
  commit: readonly Merge[],
): string | undefined =>
  commit.find((merge) => {
    const read = reads.get(merge.key);
    return read !== undefined && misses(read, merge) && !hasSameValue(read, merge);
  })?.key;
