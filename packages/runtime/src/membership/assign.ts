/**
 * Decides which machine should hold each storage node: even shares, with the fewest moves.
 */
import type { MachineId, StorageId } from '@stormglass/core';

/**
 * Computes the assignment. Carrying out some of the moves does not change the remaining ones, so each holder
 * can hand over its nodes independently.
 * @param holders each node's current holder, which need not be in `machines`
 * @returns each node's next holder, or an empty map if there are no machines
 */
export function assign(
  holders: ReadonlyMap<StorageId, MachineId | undefined>,
  machines: readonly MachineId[],
): Map<StorageId, MachineId> {
  const held = Map.groupBy(holders.keys(), (node) => holders.get(node));
  const share = Math.floor(holders.size / machines.length);
  const hasMore = (machine: MachineId): number => Number((held.get(machine)?.length ?? 0) > share);
  // Prefer to give the larger shares to machines that already hold more than the base share, because only
  // there does it save a move.
  const larger = new Set(
    machines.toSorted((a, b) => hasMore(b) - hasMore(a)).slice(0, holders.size % machines.length),
  );
  const next = new Map<StorageId, MachineId>();
  const places: MachineId[] = [];
  for (const machine of machines) {
    const count = share + Number(larger.has(machine));
    const kept = held.get(machine)?.slice(0, count) ?? [];
    for (const node of kept) next.set(node, machine);
    for (let place = kept.length; place < count; place += 1) places.push(machine);
  }
  for (const node of holders.keys()) {
    const machine = next.has(node) ? undefined : places.shift();
    if (machine !== undefined) next.set(node, machine);
  }
  return next;
}
