/**
 * The stored link from each retried run to its retry. The history never changes the record of a run that
 * has ended, so the link is a record of its own, which is saved in one write with the retry.
 */
import { utf8ToBytes } from '@noble/hashes/utils.js';
import type { InvocationId } from '@stormglass/core';
import { noteIdOf, type StoreEntry } from '@stormglass/runtime';
import type { ControlCluster } from '../ports/cluster.ts';
import { RECORDS } from '../tables/all-tables.ts';
import { StoredIds } from './stored-ids.ts';

const PREFIX = RECORDS.retried.prefix;

/** A run can have only this one retry, whoever asks for it and however often. */
export const retryIdOf = (failed: InvocationId): InvocationId => noteIdOf(`retry of ${failed}`);

export class RetryLinks {
  /** The retried runs. */
  readonly ids: StoredIds;

  constructor(cluster: ControlCluster) {
    this.ids = new StoredIds(cluster, PREFIX);
  }

  entryOf(failed: InvocationId): StoreEntry {
    return { key: PREFIX + failed, bytes: utf8ToBytes(retryIdOf(failed)) };
  }

  /** `undefined` unless the run has been retried. */
  async retryOf(id: InvocationId): Promise<InvocationId | undefined> {
    const bytes = await this.ids.load(id);
    return bytes && String.fromCodePoint(...bytes);
  }

  /** The run and the retries that have followed it, the newest first. */
  async familyFrom(id: InvocationId): Promise<readonly [InvocationId, ...InvocationId[]]> {
    const family: [InvocationId, ...InvocationId[]] = [id];
    for (let next = await this.retryOf(id); next !== undefined; next = await this.retryOf(next))
      family.unshift(next);
    return family;
  }

  /** Call when a write of these entries has ended. */
  onWritten(entries: readonly StoreEntry[]): void {
    for (const { key } of entries)
      if (key.startsWith(PREFIX)) this.ids.onWritten(key.slice(PREFIX.length));
  }
}
