/**
 * Replicas as the Lab and the lessons have them: on known nodes, each with its own workers, and with gossip
 * that leaves immediately and then waits for its step.
 */
import {
  type Capsule,
  isDeleted,
  joinCopies,
  type Key,
  must,
  type StorageId,
  type WorkerId,
  writerPartsOf,
} from '@stormglass/core';
import type { SimCluster } from './sim-cluster.ts';
import type { Steering } from './sim-environment.ts';

/** The first worker writes to the first node, the second to the second, and so on in turn. */
export const replicaOfWorker = (
  worker: WorkerId,
  workers: readonly WorkerId[],
  nodes: readonly StorageId[],
): StorageId => must(nodes[Math.max(0, workers.indexOf(worker)) % nodes.length], 'a replica');

export const replicaSteering = (workers: readonly WorkerId[]): Steering => ({
  gossipMs: 0,
  replicaFor: (_key, writer, nodes) =>
    replicaOfWorker(writerPartsOf(writer)?.worker ?? writer, workers, nodes),
});

/** Only a key with a value can get replicas, and a delete takes them away. */
export function lacksReplicas(cluster: SimCluster, key: Key): boolean {
  const value = cluster.replicated(key).size === 0 ? cluster.stored().get(key) : undefined;
  return value !== undefined && !isDeleted(value);
}

/** The owners' values, with what a read of `keys` would collect from their replicas. */
export function withCollected(
  cluster: SimCluster,
  owned: ReadonlyMap<Key, Capsule>,
  keys: Iterable<Key>,
): ReadonlyMap<Key, Capsule> {
  const joined = new Map(owned);
  for (const key of keys)
    for (const value of cluster.replicated(key).values())
      joined.set(key, joinCopies(joined.get(key) ?? value, value));
  return joined;
}
