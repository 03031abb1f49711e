/**
 * Removes function versions from the executors and from the scheduler's knowledge.
 */
import type { Ports } from '../../ports/ports.ts';
import { executorAddress } from '../../protocol/address.ts';
import type { ComputeHistory } from '../placement/compute-history.ts';
import type { Fleet } from '../workers/fleet.ts';
import type { Registries } from '../registry/registry.ts';

export interface EvictionOptions {
  readonly ports: Ports;
  readonly fleet: Fleet;
  readonly registries: Registries;
  readonly computeHistory: ComputeHistory;
}

/** Tells every executor, because after a lost message the fleet does not know which ones hold a version. */
export function evictVersions(
  versionIds: string[],
  { ports, fleet, computeHistory }: EvictionOptions,
): void {
  for (const id of versionIds) {
    computeHistory.forget(id);
    fleet.evict(id);
  }
  for (const { id } of fleet.workers().flatMap(({ executors }) => executors)) {
    ports.transport.send(executorAddress(id), { type: 'executor.evict', versionIds });
  }
}
