/**
 * Maps each key to its storage node, identically for every role. Implemented by the hash ring.
 */
import type { Key, StorageId } from '@stormglass/core';
import type { Keyspace } from '../protocol/to-storage.ts';

export interface Ownership {
  readonly nodes: readonly StorageId[];
  readonly ownerOf: (keyspace: Keyspace, key: Key) => StorageId;
}
