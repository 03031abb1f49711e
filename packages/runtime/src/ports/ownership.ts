/**
 * Who owns a key. Every role of a cluster gets the same answer (the hash ring is the usual implementation).
 */
import type { Key, StorageId } from '@stormglass/core';
import type { Keyspace } from '../protocol/to-storage.ts';

export interface Ownership {
  readonly nodes: readonly StorageId[];
  readonly ownerOf: (space: Keyspace, key: Key) => StorageId;
}
