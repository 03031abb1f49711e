/**
 * What a storage node is asked to do with the keys it owns, by a message or by its own coordinator.
 */
import type { Capsule, Failure, InvocationId, Key, VectorClock } from '@stormglass/core';
import type { KindOffer, Keyspace, WriteCondition } from '../protocol/to-storage.ts';
import type { StoreEntry } from '../ports/store.ts';

export interface MergeRequest {
  readonly space: Keyspace;
  readonly writes: readonly (readonly [Key, Capsule])[];
  readonly conditions?: ReadonlyMap<Key, WriteCondition> | undefined;
  readonly invocation?: InvocationId | undefined;
  /** For which the kinds of the keys were promised. */
  readonly commit?: string | undefined;
  readonly trace: boolean;
  /** Asked when the writes have their turn: whether they are not to be made any more. */
  readonly isVoid?: (() => boolean) | undefined;
  /** Becomes durable in the same batch. */
  readonly records?: readonly StoreEntry[] | undefined;
}

export type Merge = (
  request: MergeRequest,
  done: (versions: readonly [Key, VectorClock][], failure?: Failure) => void,
) => void;

export interface KindRequest {
  /** Unique in the cluster. */
  readonly commit: string;
  /** Names the message, where one may come twice. */
  readonly asked?: string | undefined;
  /** The commit is decided already, and is not asked whether it fits. */
  readonly isRecorded?: boolean | undefined;
  readonly offers: readonly KindOffer[];
}
