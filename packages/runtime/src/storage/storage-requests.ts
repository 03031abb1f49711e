/**
 * Merge and prepare requests, which reach a key's owner by message or from its local coordinator.
 */
import {
  type Capsule,
  capsuleOfParts,
  type Failure,
  type InvocationId,
  type Key,
  type VectorClock,
  versionOf,
} from '@stormglass/core';
import type { StoreEntry } from '../ports/store.ts';
import type { Keyspace, KindOffer, WriteCondition } from '../protocol/to-storage.ts';
import type { Writes } from '../turns/write-parts.ts';

export interface MergeRequest {
  readonly keyspace: Keyspace;
  readonly writes: readonly (readonly [Key, Capsule])[];
  readonly conditions?: ReadonlyMap<Key, WriteCondition> | undefined;
  readonly invocation?: InvocationId | undefined;
  /** The id under which the writes were prepared, if they were. */
  readonly commit?: string | undefined;
  readonly trace: boolean;
  /** The write is the tombstone of expired writes. */
  readonly isExpiry?: boolean | undefined;
  /** Evaluated just before the merge; true drops the writes. */
  readonly isVoid?: (() => boolean) | undefined;
  /** Entries that become durable in the same batch. */
  readonly records?: readonly StoreEntry[] | undefined;
}

export type Merge = (
  request: MergeRequest,
  done: (versions: readonly [Key, VectorClock][], failure?: Failure) => void,
) => void;

export interface PrepareRequest {
  /** Unique in the cluster. */
  readonly commit: string;
  /** Identifies a remote request, to detect duplicates. */
  readonly messageId?: string | undefined;
  /** An earlier incarnation has made the promise, so conditions and limits are not checked. */
  readonly isRestored?: boolean | undefined;
  readonly offers: readonly KindOffer[];
}

/** The prepare request for one part of a commit. */
export const prepareRequestOf = (
  { id, writes }: { readonly id: string; readonly writes: Writes },
  conditions?: MergeRequest['conditions'],
): PrepareRequest => ({
  commit: id,
  offers: writes.map(([key, capsule]) => {
    const { kind, tombstones } = capsule;
    const deleted = tombstones && capsuleOfParts(tombstones);
    return {
      key,
      kind,
      version: versionOf(capsule),
      deleted,
      capsule,
      condition: conditions?.get(key),
    };
  }),
});
