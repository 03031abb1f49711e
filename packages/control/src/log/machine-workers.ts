/**
 * Tracks a machine's live workers from its events.
 */
import type { LogEntry } from '@stormglass/contract';
import type { WorkerId } from '@stormglass/core';

export class MachineWorkers {
  /** The last change of each worker. */
  readonly changes = new Map<WorkerId, LogEntry>();

  follow(entry: LogEntry): void {
    if (entry.kind !== 'cluster.changed') return;
    const event = entry.event();
    if (event.kind !== 'cluster.changed') return;
    const { change, id } = event;
    if (change === 'worker-joined' || change === 'worker-draining') this.changes.set(id, entry);
    else if (change === 'worker-left' || change === 'worker-crashed') this.changes.delete(id);
  }
}
