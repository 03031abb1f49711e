/**
 * The event of a write that a storage node has joined into a key.
 */
import {
  expiryFactsOf,
  mergeFactsOf,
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
import type { EventSink } from '../../ports/event-sink.ts';

function incomingFactsOf({ incoming, after }: { incoming: Capsule; after: Capsule }) {
  if (incoming === after || incoming.kind !== 'register') return undefined;
  const incomingEtag = etagOf(incoming);
  return incomingEtag === etagOf(after) ? undefined : { incomingEtag };
}

export const mergedEvent = (
  origin: {
    readonly storage: StorageId;
    readonly by: InvocationId | undefined;
    readonly arrival?: number;
    readonly isExpiry?: boolean;
    readonly isReplica?: boolean;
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
  ...incomingFactsOf(merge),
  ...mergeFactsOf(merge.before, merge.after, !omitsPreviews),
  ...expiryFactsOf(merge.after),
  ...(origin.isExpiry === true && { expired: true }),
  ...(origin.isReplica === true && { isReplica: true }),
});
