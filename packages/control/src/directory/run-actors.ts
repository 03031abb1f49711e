/**
 * The named tokens that have retried or cancelled a run. The history never changes the record of a run
 * that has ended, and a call may run on any machine, so each such run has a record of its own.
 */
import type { InvocationStatus } from '@stormglass/contract';
import { type InvocationId, oneAtATime } from '@stormglass/core';
import { type Codec, ignoreRefusal, type StoreEntry } from '@stormglass/runtime';
import type { ControlCluster } from '../ports/cluster.ts';
import type { RunRecord } from '../protocol/run-record.ts';
import { StoredIds } from '../runs/stored-ids.ts';
import { isoTimeOf } from '../service/calendar.ts';
import { RECORDS } from '../tables/all-tables.ts';
import type { RunAction } from '../tables/records.ts';
import { dailySweep, type KnownRuns } from './run-sweep.ts';

const { prefix: PREFIX, schema } = RECORDS.runActions;
const SAVED_AT_ONCE_MAX = 1_000;

export class RunActors {
  readonly ids: StoredIds;
  readonly #cluster: ControlCluster;
  readonly #codec: Codec<RunAction[]>;
  readonly #sweep: () => void;
  readonly #inTurn = oneAtATime();

  constructor(cluster: ControlCluster, known: KnownRuns) {
    this.ids = new StoredIds(cluster, PREFIX);
    this.#cluster = cluster;
    this.#codec = cluster.ports.codecOf((value) => schema.parse(value));
    this.#sweep = dailySweep(this.ids, known, cluster);
  }

  /** The record of a retry, to be saved with it. Call {@link onWritten} afterwards. */
  entryOfRetry(retry: InvocationId, actor: string): StoreEntry {
    return this.#entryOf(retry, [{ action: 'retry', actor, atMs: this.#cluster.ports.nowMs() }]);
  }

  onWritten(id: InvocationId): void {
    this.ids.onWritten(id);
    this.#sweep();
  }

  /** Does nothing without an actor. A full disk must not hinder a cancellation, so it never rejects. */
  async addCancel(ids: readonly InvocationId[], actor: string | undefined): Promise<void> {
    if (actor === undefined) return;
    const { ownStore, ports } = this.#cluster;
    const added = { action: 'cancel', actor, atMs: ports.nowMs() } as const;
    const save = async (part: readonly InvocationId[]): Promise<void> => {
      const entries = part.map(async (id) => {
        const before = await this.#load(id);
        // A run is cancelled once, by whoever has asked first.
        const isRepeated = before.some((one) => one.action === 'cancel');
        return isRepeated ? [] : [this.#entryOf(id, [...before, added])];
      });
      await ownStore.save((await Promise.all(entries)).flat()).finally(() => {
        for (const id of part) this.onWritten(id);
      });
    };
    for (let at = 0; at < ids.length; at += SAVED_AT_ONCE_MAX)
      await this.#inTurn(() => save(ids.slice(at, at + SAVED_AT_ONCE_MAX))).catch(ignoreRefusal);
  }

  /** The fields of the run's status. A run can be shown while the store is out of reach. */
  async of({
    id,
    status,
  }: Pick<RunRecord, 'id' | 'status'>): Promise<Pick<InvocationStatus, 'actor' | 'actions'>> {
    const isCancelled = status === 'cancelled';
    // A cancellation may have come too late.
    const actions = (await this.#load(id).catch(ignoreRefusal))?.filter(
      ({ action }) => action !== 'cancel' || isCancelled,
    );
    if (actions === undefined || actions.length === 0) return {};
    return {
      actor: actions.findLast(({ action }) => (action === 'cancel') === isCancelled)?.actor,
      actions: actions.map(({ action, actor, atMs }) => ({ action, actor, at: isoTimeOf(atMs) })),
    };
  }

  async #load(id: InvocationId): Promise<readonly RunAction[]> {
    const bytes = (await this.ids.all()).has(id) ? await this.ids.load(id) : undefined;
    return bytes === undefined ? [] : this.#codec.decode(bytes);
  }

  #entryOf(id: InvocationId, actions: RunAction[]): StoreEntry {
    return { key: PREFIX + id, bytes: this.#codec.encode(actions) };
  }
}
