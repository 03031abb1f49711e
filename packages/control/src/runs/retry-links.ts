/**
 * The stored link from each retried run to its retry. The history never changes the record of a run that
 * has ended, so the link is a record of its own, which is saved in one write with the retry.
 */
import { utf8ToBytes } from '@noble/hashes/utils.js';
import type { InvocationId } from '@stormglass/core';
import { noteIdOf, type Store, type StoreEntry } from '@stormglass/runtime';
import type { ControlCluster } from '../ports/cluster.ts';
import { RECORDS } from '../tables/all-tables.ts';

const PREFIX = RECORDS.retried.prefix;
const PAGE = 5_000;
/** A longer text is no id, and no key of the store either. */
const ID_LENGTH_MAX = 100;

/** A run can have only this one retry, whoever asks for it and however often. */
export const retryIdOf = (failed: InvocationId): InvocationId => noteIdOf(`retry of ${failed}`);

export class RetryLinks {
  readonly #cluster: ControlCluster;

  constructor(cluster: ControlCluster) {
    this.#cluster = cluster;
  }

  entryOf(failed: InvocationId): StoreEntry {
    return { key: PREFIX + failed, bytes: utf8ToBytes(retryIdOf(failed)) };
  }

  /** `undefined` unless the run has been retried. */
  async retryOf(id: InvocationId): Promise<InvocationId | undefined> {
    const bytes = id.length > ID_LENGTH_MAX ? undefined : await this.#store.load(PREFIX + id);
    return bytes && String.fromCodePoint(...bytes);
  }

  /** The run and the retries that have followed it, the newest first. */
  async familyFrom(id: InvocationId): Promise<readonly [InvocationId, ...InvocationId[]]> {
    const family: [InvocationId, ...InvocationId[]] = [id];
    for (let next = await this.retryOf(id); next !== undefined; next = await this.retryOf(next))
      family.unshift(next);
    return family;
  }

  /** The ids of all retried runs, in pages. */
  async *retried(): AsyncGenerator<readonly InvocationId[]> {
    const { turns } = this.#cluster.ports;
    for (let after: string | undefined; ;) {
      const page = await this.#store.scan({
        prefix: PREFIX,
        after,
        limit: PAGE,
        isKnown: () => true,
      });
      if (page.length === 0) return;
      yield page.map(({ key }) => key.slice(PREFIX.length));
      after = page.at(-1)?.key;
      if (turns.isSliceOver()) await turns.nextTurn();
    }
  }

  remove(ids: readonly InvocationId[]): Promise<void> {
    return this.#store.remove(ids.map((id) => PREFIX + id));
  }

  get #store(): Store {
    return this.#cluster.ownStore;
  }
}
