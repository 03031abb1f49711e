/**
 * The failed runs that somebody has dismissed. The history never changes the record of a run that has ended,
 * so each dismissal is a record of its own.
 */
import type { InvocationId } from '@stormglass/core';
import type { ControlCluster } from '../ports/cluster.ts';
import { StoredIds } from '../runs/stored-ids.ts';
import { MARK } from '../runs/suspended-store.ts';
import { RECORDS } from '../tables/all-tables.ts';
import { dailySweep, type KnownRuns } from './run-sweep.ts';

const PREFIX = RECORDS.dismissed.prefix;

export class Dismissals {
  readonly ids: StoredIds;
  readonly #cluster: ControlCluster;
  readonly #sweep: () => void;

  constructor(cluster: ControlCluster, known: KnownRuns) {
    this.ids = new StoredIds(cluster, PREFIX);
    this.#cluster = cluster;
    this.#sweep = dailySweep(this.ids, known, cluster);
  }

  /** Resolves when it is durable. */
  async set(id: InvocationId, isDismissed: boolean): Promise<void> {
    if (!isDismissed) return this.ids.remove([id]);
    const { ownStore: store } = this.#cluster;
    await store.save([{ key: PREFIX + id, bytes: MARK }]).finally(() => this.ids.onWritten(id));
    this.#sweep();
  }
}
