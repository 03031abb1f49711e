/**
 * Chooses the nodes for a key's replicas.
 */
import type { MachineId, StorageId } from '@stormglass/core';

/** Where a storage node is, and the share of that machine's time that goes into calls. */
export type HolderOf = (
  node: StorageId,
) => { readonly machine: MachineId; readonly busy: number } | undefined;

/**
 * The other nodes, best first: one of each other machine, the least busy first, before a machine gets a
 * second. Within a machine they follow the owner, so that the keys of different owners go to different nodes.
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
