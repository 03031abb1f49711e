/**
 * Chooses the nodes for a key's replicas.
 */
import type { MachineId, StorageId } from '@stormglass/core';

/** Returns the machine that holds a storage node, and the fraction of that machine's time spent in calls. */
export type HolderOf = (
  node: StorageId,
) => { readonly machine: MachineId; readonly busy: number } | undefined;

/**
 * Returns the other nodes, best first. Each other machine, least busy first, contributes one node before any
 * machine contributes a second. Within a machine, the nodes are taken in list order starting after the owner,
 * so that the keys of different owners go to different nodes.
 */
export function nodesForReplicas(
  owner: StorageId,
  nodes: readonly StorageId[],
  holderOf: HolderOf,
): StorageId[] {
  const index = nodes.indexOf(owner);
  const taken = new Map([[holderOf(owner)?.machine, 1]]);
  return [...nodes.slice(index + 1), ...nodes.slice(0, index)]
    .map((node) => {
      const { machine, busy = 0 } = holderOf(node) ?? {};
      const turn = taken.get(machine) ?? 0;
      taken.set(machine, turn + 1);
      return { node, turn, busy };
    })
    .toSorted((a, b) => a.turn - b.turn || a.busy - b.busy)
    .map(({ node }) => node);
}
