/**
 * Records the `Idempotency-Key` of a retry request when the retry runs under its endpoint's key. Storage then
 * has no record under the request's own key, so a duplicate request could otherwise retry the retry.
 */
import { fail, type InvocationId, type Result, succeed } from '@stormglass/core';
import {
  ANSWER_TTL_MS,
  differingParts,
  keyReused,
  type RequestIdentity,
  type StoreEntry,
} from '@stormglass/runtime';
import type { ControlPorts } from '../ports/ports.ts';
import type { RetryRequestRecord } from '../protocol/accepted-records.ts';
import type { Retention, RunSideRecords, RunSideStore } from '../runs/run-side-records.ts';
import { RECORDS } from '../tables/all-tables.ts';

export class RetryRequests {
  readonly #ports: ControlPorts;
  readonly #records: RunSideRecords<RetryRequestRecord>;

  constructor(ports: ControlPorts, side: RunSideStore, retention: Retention) {
    const row = RECORDS.retryRequests;
    this.#ports = ports;
    const codec = ports.codecOf((value) => row.schema.parse(value));
    this.#records = side.open(row, codec);
    this.#records.retain(retention);
  }

  /** The record of a retry, to be saved with it. */
  entryOf(retry: InvocationId, identity: RequestIdentity): StoreEntry {
    return this.#records.entryOf(retry, { identity, atMs: this.#ports.nowMs() });
  }

  /** The run that this request already started, if any. Fails if a different request used the same key. */
  async startedBy(
    identity: RequestIdentity,
    family: readonly InvocationId[],
  ): Promise<Result<InvocationId> | undefined> {
    for (const id of family) {
      const record = await this.#records.get(id);
      if (record?.identity.key !== identity.key) continue;
      if (this.#ports.nowMs() - record.atMs > ANSWER_TTL_MS) continue;
      const differs = differingParts(record.identity, identity);
      return differs.length === 0 ? succeed(id) : fail(keyReused(identity.key, differs));
    }
    return undefined;
  }
}
