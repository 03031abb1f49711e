/**
 * Decides which machine should hold each storage node: even shares, with the fewest moves.
 */
import type { MachineId, StorageId } from '@stormglass/core';

/**
 * Making some of the moves does not change the others, so each holder can hand over on its own.
 * @param holders each node's holder, which need not be one of `machines`
 * @returns each node's next holder; nothing without machines
 */
export function assign(
  holders: ReadonlyMap<StorageId, MachineId | undefined>,
  machines: readonly MachineId[],
): Map<StorageId, MachineId> {
  const held = Map.groupBy(holders.keys(), (node) => holders.get(node));
  const share = Math.floor(holders.size / machines.length);
  const hasMore = (machine: MachineId): number => Number((held.get(machine)?.length ?? 0) > share);
  // A larger share saves a move only at a machine that has more than the smaller one.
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
