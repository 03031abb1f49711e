/**
 * Repairs replica lists that were damaged, or were lost with their store. When all nodes start together, the
 * stored replica values show which nodes hold each key, and the normal recall does the rest.
 */
import { must, type StorageId } from '@stormglass/core';
import type { Ownership } from '../../ports/ownership.ts';
import type { FoundReplicas } from './replica-records.ts';

export interface ReplicasOfNode extends FoundReplicas {
  readonly id: StorageId;
  /** The last cluster start that the node has served; `undefined` for an empty store. */
  readonly start: number | undefined;
}

const LOST_TENURE = 'lost';

/**
 * Returns the records of node `id`, with the lists repaired so that each owner knows every replica of its
 * keys.
 */
export function withRepairedLists(
  id: StorageId,
  all: readonly ReplicasOfNode[],
  ring: Ownership,
): FoundReplicas {
  const byId = new Map(all.map((found) => [found.id, found]));
  const own = must(byId.get(id), 'all nodes start together');
  const lists = new Map(own.lists);
  for (const holder of all) {
    for (const { key, start } of holder.values) {
      const owner = must(byId.get(ring.ownerOf('user', key)), 'all nodes start together');
      const tenure = owner.lists.get(key)?.tenure ?? LOST_TENURE;
      if (holder === owner) continue;
      if (own === owner) {
        const list = lists.get(key);
        const nodes = [...new Set([id, ...(list?.nodes ?? []), holder.id])];
        lists.set(key, { ...list, tenure, nodes });
      } else if (own === holder && lists.get(key)?.tenure !== tenure) {
        // A counter from another cluster start would be counted twice, so drop the list. A value without a
        // list is just removed, not merged.
        if (start !== (owner.start ?? start)) lists.delete(key);
        else lists.set(key, { tenure, nodes: [owner.id, id], isRecalled: true });
      }
    }
  }
  return { lists, values: own.values };
}
