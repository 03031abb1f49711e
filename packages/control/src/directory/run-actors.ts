/**
 * The named tokens that have retried or cancelled a run.
 */
import type { InvocationStatus } from '@stormglass/contract';
import type { InvocationId } from '@stormglass/core';
import { ignoreRefusal, type StoreEntry } from '@stormglass/runtime';
import type { ControlPorts } from '../ports/ports.ts';
import type { RunRecord } from '../protocol/run-record.ts';
import type { Retention, RunSideRecords, RunSideStore } from '../runs/run-side-records.ts';
import { isoTimeOf } from '../service/calendar.ts';
import { RECORDS } from '../tables/all-tables.ts';
import type { RunAction } from '../tables/records.ts';

const SAVED_AT_ONCE_MAX = 1_000;

export class RunActors {
  readonly #ports: ControlPorts;
  readonly #records: RunSideRecords<RunAction[]>;

  constructor(ports: ControlPorts, side: RunSideStore, retention: Retention) {
    const row = RECORDS.runActions;
    this.#ports = ports;
    this.#records = side.open(
      row,
      ports.codecOf((value) => row.schema.parse(value)),
    );
    this.#records.retain(retention);
  }

  /** The record of a retry, to be saved with it. */
  entryOfRetry(retry: InvocationId, actor: string): StoreEntry {
    return this.#records.entryOf(retry, [{ action: 'retry', actor, atMs: this.#ports.nowMs() }]);
  }

  /**
   * Records who cancelled the runs, if there is an actor. Never rejects, so a full disk cannot block a
   * cancellation.
   */
  async addCancel(ids: readonly InvocationId[], actor: string | undefined): Promise<void> {
    if (actor === undefined) return;
    const added = { action: 'cancel', actor, atMs: this.#ports.nowMs() } as const;
    // Only the first cancellation of a run is recorded.
    const add = (before: RunAction[] = []) =>
      before.some(({ action }) => action === 'cancel') ? undefined : [...before, added];
    for (let at = 0; at < ids.length; at += SAVED_AT_ONCE_MAX)
      await this.#records.change(ids.slice(at, at + SAVED_AT_ONCE_MAX), add).catch(ignoreRefusal);
  }

  /**
   * The actor fields of the run's status. Empty if the store is unreachable, so that the run can still be
   * shown.
   */
  async of({
    id,
    status,
  }: Pick<RunRecord, 'id' | 'status'>): Promise<Pick<InvocationStatus, 'actor' | 'actions'>> {
    const isCancelled = status === 'cancelled';
    // Omit a cancellation that came too late to take effect.
    const actions = (await this.#load(id).catch(ignoreRefusal))?.filter(
      ({ action }) => action !== 'cancel' || isCancelled,
    );
    if (actions === undefined || actions.length === 0) return {};
    return {
      actor: actions.findLast(({ action }) => (action === 'cancel') === isCancelled)?.actor,
      actions: actions.map(({ action, actor, atMs }) => ({ action, actor, at: isoTimeOf(atMs) })),
    };
  }

  async #load(id: InvocationId): Promise<readonly RunAction[] | undefined> {
    return (await this.#records.ids()).has(id) ? this.#records.get(id) : undefined;
  }
}
