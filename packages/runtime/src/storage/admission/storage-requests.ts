/**
 * Merge and prepare requests, which reach a key's owner by message or from its local coordinator.
 */
import {
  type Capsule,
  capsuleOfParts,
  type Dependencies,
  type Failure,
  type InvocationId,
  type Key,
  type VectorClock,
  versionOf,
} from '@stormglass/core';
import type { StoreEntry } from '../../ports/store.ts';
import type { Keyspace, KindOffer, Route, WriteCondition } from '../../protocol/to-storage.ts';
import type { Writes } from '../../turns/write-parts.ts';

/**
 * The reply of a node that cannot accept its part of a commit that involves replicas. Clients never see it.
 */
export const ELSEWHERE: Failure = { type: 'unavailable', detail: 'The write needs its owner.' };

export interface MergeRequest {
  readonly keyspace: Keyspace;
  readonly writes: readonly (readonly [Key, Capsule])[];
  readonly conditions?: ReadonlyMap<Key, WriteCondition> | undefined;
  /**
   * The keys that a validated commit read but did not write, if this node is to validate them in the same
   * event-loop turn as the merge.
   */
  readonly reads?: Dependencies | undefined;
  readonly invocation?: InvocationId | undefined;
  /**
   * The name under which a validated commit may hold locks. The locks are released when its writes are
   * joined.
   */
  readonly holder?: string | undefined;
  /** The `depth` of the note that started the invocation. */
  readonly depth?: number | undefined;
  /** The id of the key trigger that started the invocation. */
  readonly watch?: string | undefined;
  /** The id under which the writes were prepared, if they were. */
  readonly commit?: string | undefined;
  /** With `commit`: when this node prepared the writes, if it knows. */
  readonly preparedUs?: number | undefined;
  readonly trace: boolean;
  readonly route?: Route;
  /** The keys whose replicas the owner has collected for this merge. */
  readonly collected?: readonly Key[] | undefined;
  /** The writes load stored data, and start no key trigger. */
  readonly isLoad?: true | undefined;
  /** True if the write is a tombstone that replaces expired writes. */
  readonly isExpiry?: boolean | undefined;
  /** Evaluated just before the merge; true drops the writes. */
  readonly isVoid?: (() => boolean) | undefined;
  /** Entries that become durable in the same batch. */
  readonly records?: readonly StoreEntry[] | undefined;
  /** The size of the notes among `records`. They need disk space even if the write is a delete. */
  readonly noteBytes?: number | undefined;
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
  /**
   * True if an earlier incarnation already accepted this prepare, so conditions and limits are not checked
   * again.
   */
  readonly isRestored?: boolean | undefined;
  readonly offers: readonly KindOffer[];
  readonly route?: Route;
}

/** Whether checking the condition needs the key's whole value, part of which may be at a replica. */
export const needsWholeValue = (condition: WriteCondition | undefined): boolean =>
  condition !== undefined &&
  (condition.validatedBy === undefined ||
    (condition.ifVersion ?? condition.ifMatch ?? condition.ifNoneMatch) !== undefined);

/**
 * The lock holder named in a validated commit's conditions, or `undefined` if the commit keeps its locks
 * during the save.
 */
export function holderOf(conditions: Iterable<WriteCondition | undefined>): string | undefined {
  for (const condition of conditions)
    if (condition?.validatedBy !== undefined)
      return condition.keepsLocks === true ? undefined : condition.validatedBy;
  return undefined;
}

/** The prepare request for one part of a commit. */
export const prepareRequestOf = (
  { id, writes, route }: { readonly id: string; readonly writes: Writes; readonly route?: Route },
  conditions?: MergeRequest['conditions'],
): PrepareRequest => ({
  commit: id,
  route,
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
