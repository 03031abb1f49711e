/**
 * The failed runs that somebody has dismissed. The history never changes the record of a run that has ended,
 * so each dismissal is a record of its own.
 */
import type { InvocationId } from '@stormglass/core';
import { ignoreRefusal } from '@stormglass/runtime';
import type { ControlCluster } from '../ports/cluster.ts';
import type { RunRecorder } from '../ports/run-history.ts';
import { StoredIds } from '../runs/stored-ids.ts';
import { MARK } from '../runs/suspended-store.ts';
import { RECORDS } from '../tables/all-tables.ts';

const PREFIX = RECORDS.dismissed.prefix;
const DAY_MS = 24 * 3_600_000;

export class Dismissals {
  readonly ids: StoredIds;
  readonly #cluster: ControlCluster;
  readonly #history: RunRecorder;
  readonly #isKnown: (id: InvocationId) => Promise<boolean>;
  #sweptDay = 0;

  /** @param isKnown whether the run can be found anywhere */
  constructor(
    cluster: ControlCluster,
    history: RunRecorder,
    isKnown: (id: InvocationId) => Promise<boolean>,
  ) {
    this.ids = new StoredIds(cluster, PREFIX);
    this.#cluster = cluster;
    this.#history = history;
    this.#isKnown = isKnown;
  }

  /** Resolves when it is durable. */
  async set(id: InvocationId, isDismissed: boolean): Promise<void> {
    if (!isDismissed) return this.ids.remove([id]);
    const { ownStore: store, ports } = this.#cluster;
    await store.save([{ key: PREFIX + id, bytes: MARK }]).finally(() => this.ids.onWritten(id));
    const day = Math.floor(ports.nowMs() / DAY_MS);
    if (day === this.#sweptDay) return;
    this.#sweptDay = day;
    this.#sweep().catch(ignoreRefusal).catch(ports.onBug);
  }

  /** A dismissal goes once its run is forgotten. */
  async #sweep(): Promise<void> {
    for await (const page of this.ids.pages()) {
      const reader = this.#history.reader();
      if (reader === undefined) return;
      const recorded = new Set(await reader.known(page));
      const unused: InvocationId[] = [];
      // `known` leaves out pinned runs, and some that a new controller has not loaded yet.
      for (const id of page) if (!recorded.has(id) && !(await this.#isKnown(id))) unused.push(id);
      // A history that has closed meanwhile finds no run.
      if (unused.length > 0 && this.#history.isRecording) await this.ids.remove(unused);
    }
  }
}
