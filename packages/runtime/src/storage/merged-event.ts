/**
 * What a storage node tells of a merge.
 */
import {
  type RuntimeEvent,
  siblingCountOf,
  siblingPreviewsOf,
  toVersionVector,
  valuePreviewOf,
} from '@stormglass/contract';
import {
  type Capsule,
  etagOf,
  type InvocationId,
  type Key,
  relationOf,
  type StorageId,
  versionOf,
} from '@stormglass/core';
import type { EventSink } from '../ports/event-sink.ts';

export const mergedEvent = (
  origin: {
    readonly storage: StorageId;
    readonly by: InvocationId | undefined;
    readonly arrival: number;
  },
  merge: {
    readonly key: Key;
    readonly before: Capsule | undefined;
    readonly incoming: Capsule;
    readonly after: Capsule;
  },
  { omitsPreviews = false }: EventSink,
): RuntimeEvent => ({
  kind: 'storage.merged',
  storage: origin.storage,
  key: merge.key,
  before: merge.before === undefined ? undefined : toVersionVector(versionOf(merge.before)),
  incoming: toVersionVector(versionOf(merge.incoming)),
  after: toVersionVector(versionOf(merge.after)),
  relation: relationOf(merge.before, merge.incoming),
  invocation: origin.by,
  arrival: origin.arrival,
  etag: etagOf(merge.after),
  siblings: siblingCountOf(merge.after),
  preview: omitsPreviews ? undefined : valuePreviewOf(merge.after),
  values: siblingPreviewsOf(merge.after, !omitsPreviews),
  replaces: merge.before && etagOf(merge.before),
});
