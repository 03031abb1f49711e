/**
 * Records, for each family, the dry runs that may send a request with its idempotency keys. The link is saved
 * before such a run starts, so that the family's effects and its retry include every request that may have
 * been sent.
 */
import type { Failure, InvocationId } from '@stormglass/core';
import type { ControlPorts } from '../ports/ports.ts';
import type { SendingDryRun } from '../protocol/accepted-records.ts';
import type { Retention, RunSideRecords, RunSideStore } from '../runs/run-side-records.ts';
import { RECORDS } from '../tables/all-tables.ts';

/** Limited, because listing a family's effects reads the trace of every such dry run. */
const PER_FAMILY_MAX = 50;

const TOO_MANY: Failure = {
  type: 'invalid-request',
  detail: `${PER_FAMILY_MAX} dry runs have sent a request with the keys of this run, which is the limit. Retry the run, or mock the answer.`,
};

export class SendingDryRuns {
  readonly #records: RunSideRecords<SendingDryRun[]>;

  constructor(ports: ControlPorts, side: RunSideStore, retention: Retention) {
    const row = RECORDS.sendingDryRuns;
    this.#records = side.open(
      row,
      ports.codecOf((value) => row.schema.parse(value)),
    );
    this.#records.retain(retention);
  }

  /** Oldest first. */
  async of(firstRun: InvocationId): Promise<readonly SendingDryRun[]> {
    return (await this.#records.get(firstRun)) ?? [];
  }

  /** Resolves when the link is durable, or with the reason why the run must not begin. */
  async add(firstRun: InvocationId, run: SendingDryRun): Promise<Failure | undefined> {
    let refusal: Failure | undefined;
    await this.#records.change([firstRun], (before = []) => {
      if (before.length >= PER_FAMILY_MAX) refusal = TOO_MANY;
      return refusal === undefined ? [...before, run] : undefined;
    });
    return refusal;
  }

  /** Removes the link of a dry run that did not start after all. */
  remove(firstRun: InvocationId, id: InvocationId): Promise<void> {
    return this.#records.change([firstRun], (before = []) => before.filter((one) => one.id !== id));
  }
}
