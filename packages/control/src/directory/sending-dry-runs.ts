/**
 * For each family, the dry runs that were told to send a request with its keys. The link is saved before such
 * a run begins, so the family's effects and its retry know of every request that may have left.
 */
import { type Failure, type InvocationId, oneAtATime } from '@stormglass/core';
import type { Codec } from '@stormglass/runtime';
import type { ControlCluster } from '../ports/cluster.ts';
import { type SendingDryRun, sendingDryRuns } from '../protocol/accepted-records.ts';
import { StoredIds } from '../runs/stored-ids.ts';
import { RECORDS } from '../tables/all-tables.ts';
import { dailySweep, type KnownRuns } from './run-sweep.ts';

const PREFIX = RECORDS.sendingDryRuns.prefix;
/** The effects of a family are read from the traces of all of them. */
const PER_FAMILY_MAX = 50;

const TOO_MANY: Failure = {
  type: 'invalid-request',
  detail: `${PER_FAMILY_MAX} dry runs have sent a request with the keys of this run, which is the limit. Retry the run, or mock the answer.`,
};

export class SendingDryRuns {
  readonly #cluster: ControlCluster;
  readonly #ids: StoredIds;
  readonly #codec: Codec<SendingDryRun[]>;
  readonly #sweep: () => void;
  readonly #inTurn = oneAtATime();

  constructor(cluster: ControlCluster, known: KnownRuns) {
    this.#cluster = cluster;
    this.#ids = new StoredIds(cluster, PREFIX);
    this.#codec = cluster.ports.codecOf((value) => sendingDryRuns.parse(value));
    this.#sweep = dailySweep(this.#ids, known, cluster);
  }

  /** Oldest first. */
  async of(firstRun: InvocationId): Promise<readonly SendingDryRun[]> {
    const bytes = await this.#ids.load(firstRun);
    return bytes === undefined ? [] : this.#codec.decode(bytes);
  }

  /** Resolves when the link is durable, or with the reason why the run must not begin. */
  add(firstRun: InvocationId, run: SendingDryRun): Promise<Failure | undefined> {
    return this.#inTurn(async () => {
      const before = await this.of(firstRun);
      if (before.length >= PER_FAMILY_MAX) return TOO_MANY;
      await this.#save(firstRun, [...before, run]);
      this.#sweep();
      return undefined;
    });
  }

  /** For a run that has not begun after all. */
  remove(firstRun: InvocationId, id: InvocationId): Promise<void> {
    return this.#inTurn(async () =>
      this.#save(
        firstRun,
        (await this.of(firstRun)).filter((one) => one.id !== id),
      ),
    );
  }

  async #save(firstRun: InvocationId, runs: SendingDryRun[]): Promise<void> {
    await this.#cluster.ownStore.save([
      { key: PREFIX + firstRun, bytes: this.#codec.encode(runs) },
    ]);
  }
}
